# SPDX-License-Identifier: GPL-3.0-or-later
"""Private desktops with a laptop's screen and a projector, and the eyes and hands of the person in front of them."""
import atexit
import os
import re
import shutil
import subprocess
import tempfile
import time
from pathlib import Path

HANG_SECONDS = 90

XORG_CONF = """
Section "ServerFlags"
  Option "AutoAddDevices" "false"
  Option "AutoAddGPU" "false"
EndSection
Section "Device"
  Identifier "dummy"
  Driver "dummy"
  VideoRam 64000
EndSection
Section "Screen"
  Identifier "screen"
  Device "dummy"
  DefaultDepth 24
EndSection
"""

# Mutter runs in a window, which must have no frame and get every key.
BARE_OPENBOX = """<openbox_config xmlns="http://openbox.org/3.4/rc"><keyboard/>
<applications><application class="*"><decor>no</decor></application></applications></openbox_config>"""


def until(what, condition):
    """Returns the first true result. The exception names what never happened."""
    deadline = time.monotonic() + HANG_SECONDS
    while not (result := condition()):
        if time.monotonic() > deadline:
            raise AssertionError(f"waited without success until {what}")
        time.sleep(0.2)
    return result


class Screen:
    def __init__(self, desktop, name, left, width, height):
        self.desktop, self.name, self.left, self.width, self.height = desktop, name, left, width, height

    def capture(self, *arguments):
        area = f"{self.width}x{self.height}+{self.left}+0"
        return self.desktop.run("import", "-silent", "-window", "root", "-crop", area, "+repage", *arguments)

    def is_black(self):
        """The pointer may still be there."""
        pixels = self.capture("-depth", "8", "gray:-")
        return pixels.count(0) > 0.99 * len(pixels)

    def words(self):
        """Reads the screen. Returns each word with the position of its middle."""
        image = self.capture("-colorspace", "gray", "-depth", "8", "pgm:-")
        table = self.desktop.run("tesseract", "-", "-", "--psm", "11", "--dpi", "96", "-c", "tessedit_do_invert=0",
                                 "tsv", given=image).decode()
        found = []
        for row in table.splitlines()[1:]:
            *_, left, top, width, height, _, word = row.split("\t")
            if word.strip():
                found.append((word, self.left + int(left) + int(width) // 2, int(top) + int(height) // 2))
        return found

    def expect(self, *shown, hidden=()):
        """Waits until one look finds all of the `shown` phrases, and none of the `hidden` ones, in any case."""
        text = ""

        def matches():
            nonlocal text
            text = " ".join(word for word, _, _ in self.words()).lower()
            return all(one.lower() in text for one in shown) and not any(one.lower() in text for one in hidden)

        try:
            until(f"the {self.name} shows {shown} without {hidden}", matches)
        except AssertionError as error:
            raise AssertionError(f"{error}. It reads: {text}") from None

    def click(self, wanted, button=1):
        _, x, y = until(f"the {self.name} shows {wanted}",
                        lambda: next((word for word in self.words() if word[0].lower() == wanted.lower()), None))
        self.desktop.run("xdotool", "mousemove", str(x), str(y), "click", str(button))


class Desktop:
    """Everything runs in a folder of its own, on a display and a bus of its own."""

    def __init__(self):
        self.folder = Path(tempfile.mkdtemp(prefix="zablab-desktop-"))
        self.processes = []
        atexit.register(self.close)  # Ctrl+C skips the cleanup of a test.
        bus = f"unix:path={self.folder}/bus"
        self.environment = {"PATH": os.environ["PATH"], "HOME": str(self.folder), "XDG_RUNTIME_DIR": str(self.folder),
                            "LANG": "C.UTF-8", "DBUS_SESSION_BUS_ADDRESS": bus, "DBUS_SYSTEM_BUS_ADDRESS": bus,
                            "OMP_THREAD_LIMIT": "1", "NO_AT_BRIDGE": "1"}

    def start(self, *command, more_environment=None, **options):
        with open(self.folder / f"{Path(command[0]).name}.log", "ab") as log:
            process = subprocess.Popen(command, env=self.environment | (more_environment or {}), cwd=self.folder,
                                       stdin=subprocess.DEVNULL, stdout=log, stderr=log, **options)
        self.processes.append(process)
        return process

    def run(self, *command, given=None, check=True):
        return subprocess.run(command, env=self.environment, input=given, capture_output=True, check=check,
                              timeout=HANG_SECONDS).stdout

    def start_x_server(self, *command):
        reader, writer = os.pipe()
        self.start(*command, "-displayfd", str(writer), "-nolisten", "tcp", "-noreset", pass_fds=[writer])
        os.close(writer)
        with open(reader) as pipe:
            number = pipe.readline().strip()
        assert number, (self.folder / f"{Path(command[0]).name}.log").read_text()
        self.environment["DISPLAY"] = f":{number}"
        self.start("dbus-daemon", "--session", "--address", self.environment["DBUS_SESSION_BUS_ADDRESS"])
        until("the bus listens", (self.folder / "bus").exists)

    def start_openbox(self, *options):
        self.start("openbox", *options, "--startup", "touch openbox-ready")
        until("Openbox has started", (self.folder / "openbox-ready").exists)

    def press(self, *keys):
        self.run("xdotool", "key", "--delay", "100", *keys)

    def type(self, text):
        self.run("xdotool", "type", "--delay", "40", text)

    def close(self):
        atexit.unregister(self.close)
        for process in reversed(self.processes):
            process.terminate()
            try:
                process.wait(10)
            except subprocess.TimeoutExpired:
                process.kill()
                process.wait()
        shutil.rmtree(self.folder)


class X11(Desktop):
    platform = "xcb"

    def open(self):
        self.laptop = Screen(self, "laptop", 0, 1366, 768)
        self.projector = Screen(self, "projector", 1366, 1024, 768)
        (self.folder / "xorg.conf").write_text(XORG_CONF)
        self.start_x_server("/usr/lib/xorg/Xorg", "-config", "xorg.conf", "-logfile", str(self.folder / "xorg.log"),
                            "-novtswitch", "-sharevts")
        for output, width in (("DUMMY0", 1366), ("DUMMY1", 1024)):
            timings = [width, width + 10, width + 20, width + 30, 768, 778, 788, 798]
            self.run("xrandr", "--newmode", f"w{width}", "60", *map(str, timings))
            self.run("xrandr", "--addmode", output, f"w{width}")
        self.run("xrandr", "--addmode", "DUMMY1", "w1366")
        self.run("xrandr", "--output", "DUMMY0", "--primary", "--mode", "w1366", "--pos", "0x0", "--dpi", "96")
        self.start_openbox()

    def arrange(self, layout):
        how = {"one": ["--off"], "extend": ["--mode", "w1024", "--right-of", "DUMMY0"],
               "mirror": ["--mode", "w1366", "--same-as", "DUMMY0"]}
        self.run("xrandr", "--output", "DUMMY1", *how[layout])


class Mutter(Desktop):
    """GNOME's compositor runs inside Xvfb, with its two screens side by side."""
    platform = "wayland"

    def open(self):
        self.laptop = Screen(self, "laptop", 0, 1280, 720)
        self.projector = Screen(self, "projector", 1280, 1280, 720)
        self.start_x_server("Xvfb", "-screen", "0", "2560x720x24")
        (self.folder / "openbox.xml").write_text(BARE_OPENBOX)
        self.start_openbox("--config-file", "openbox.xml")
        self.start("mutter", "--nested", "--wayland", "--no-x11", "--sm-disable", "--wayland-display=wayland",
                   more_environment={"MUTTER_DEBUG_NUM_DUMMY_MONITORS": "2", "MUTTER_DEBUG_DUMMY_MODE_SPECS": "1280x720"})
        until("Mutter listens", (self.folder / "wayland").exists)
        self.environment["WAYLAND_DISPLAY"] = "wayland"

    def configure(self, method, *arguments):
        name = "org.gnome.Mutter.DisplayConfig"
        return self.run("gdbus", "call", "--session", "--dest", name, "--object-path", "/" + name.replace(".", "/"),
                        "--method", f"{name}.{method}", *arguments, check=method != "GetCurrentState").decode()

    def arrange(self, layout):
        state = until("Mutter answers", lambda: self.configure("GetCurrentState"))
        serial = re.match(r"\(uint32 (\d+)", state)[1]
        monitors = re.findall(r"\(\('([^']+)', '[^']*', '[^']*', '[^']*'\), \[\('([^']+)'", state)
        laptop, projector = (f"('{connector}', '{mode}', {{}})" for connector, mode in monitors)
        screens = {"one": f"(0, 0, 1.0, 0, true, [{laptop}])",
                   "mirror": f"(0, 0, 1.0, 0, true, [{laptop}, {projector}])",
                   "extend": f"(0, 0, 1.0, 0, true, [{laptop}]), (1280, 0, 1.0, 0, false, [{projector}])"}
        self.configure("ApplyMonitorsConfig", serial, "1", f"[{screens[layout]}]", "{}")
