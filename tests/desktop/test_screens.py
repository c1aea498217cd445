# SPDX-License-Identifier: GPL-3.0-or-later
"""The real program on a laptop with a projector, judged only by what each screen shows. Run `./lab test desktop`."""
import os
import shutil
import unittest
from pathlib import Path

from desktops import X11, Mutter, until

ZABLAB = Path(os.environ["ZABLAB"])

LESSON = """title "Three servers"
servers 3
ask "Which server takes over?"
option "The first" holds leader S1
option "The second" holds leader S2
note "Mention the pineapple."
start S1
start S2
run until leader
reveal "The larger number wins."
"""
QUESTION, NOTE, ANSWER = "takes over", "pineapple", "larger number"
MENUS, STRIP = "Lessons", "Hold for answer"
PRIVATE = (NOTE, ANSWER, "Correct answer")


class OnEachDesktop:
    @classmethod
    def setUpClass(cls):
        cls.desktop = cls.make_desktop()
        cls.addClassCleanup(cls.desktop.close)
        cls.desktop.open()
        cls.laptop, cls.projector = cls.desktop.laptop, cls.desktop.projector
        (cls.desktop.folder / "quiz.lab").write_text(LESSON)

    def setUp(self):
        for folder in (".config", ".local"):
            shutil.rmtree(self.desktop.folder / folder, ignore_errors=True)

    def start(self, layout, *arguments):
        self.desktop.arrange(layout)
        # Mutter shows the last program's window for a while. If that passed for the new one, keys would be lost.
        for screen in (self.laptop, self.projector) if layout == "extend" else (self.laptop,):
            screen.expect(hidden=(QUESTION,))
        # The question is step 1.
        self.app = self.desktop.start(ZABLAB, "-platform", self.desktop.platform, "--at", "1", *arguments, "quiz.lab")
        self.addCleanup(self.stop, self.app)
        self.laptop.expect(QUESTION)

    def stop(self, app):
        app.kill()
        app.wait()

    def expect_class_on(self, wall, desk, has_notes):
        wall.expect(QUESTION, "The second", hidden=(MENUS, STRIP, *PRIVATE))
        if has_notes:
            desk.expect(MENUS, NOTE, hidden=(STRIP,))
        else:
            desk.expect(MENUS, QUESTION, hidden=(STRIP, *PRIVATE))

    def expect_strip(self):
        self.laptop.expect(QUESTION, STRIP, hidden=PRIVATE)

    def test_present_fills_the_projector_and_the_presenter_view_adds_notes(self):
        self.start("extend")
        self.desktop.press("F5")
        self.expect_class_on(self.projector, self.laptop, has_notes=False)
        self.desktop.press("F7")
        self.expect_class_on(self.projector, self.laptop, has_notes=True)
        self.desktop.press("Next")
        self.projector.expect(ANSWER, hidden=(NOTE,))
        self.desktop.press("Escape")
        self.projector.expect(hidden=("The second",))
        self.laptop.expect(MENUS, "Present")

    def test_the_keys_work_in_the_other_order(self):
        self.start("extend")
        self.desktop.press("F7")
        self.expect_class_on(self.projector, self.laptop, has_notes=True)
        self.desktop.press("F5", "b")
        self.laptop.expect("blank screen", NOTE)
        until("the projector is black", self.projector.is_black)

    def test_swapping_is_remembered_and_can_be_undone(self):
        self.start("extend")
        self.desktop.press("F7")
        self.expect_class_on(self.projector, self.laptop, has_notes=True)
        self.desktop.press("shift+F7")
        self.expect_class_on(self.laptop, self.projector, has_notes=True)
        until("the choice is stored", lambda: any("classScreen" in file.read_text()
                                                  for file in (self.desktop.folder / ".config").rglob("*.conf")))
        self.stop(self.app)
        shutil.rmtree(self.desktop.folder / ".local", ignore_errors=True)
        self.start("extend")
        self.desktop.press("F7")
        self.expect_class_on(self.laptop, self.projector, has_notes=True)
        self.desktop.press("shift+F7")
        self.expect_class_on(self.projector, self.laptop, has_notes=True)

    def test_plugging_and_unplugging_keep_the_place_and_the_votes(self):
        self.start("one")
        self.desktop.press("F5", "F7", "Return", "4", "7", "Escape")
        self.laptop.expect(QUESTION, STRIP, hidden=(MENUS, *PRIVATE))
        for _ in range(2):
            self.desktop.arrange("extend")
            self.expect_class_on(self.projector, self.laptop, has_notes=True)
            self.laptop.expect("Votes: 47")
            self.desktop.arrange("one")
            self.laptop.expect(QUESTION, STRIP, hidden=(MENUS, *PRIVATE))

    def test_a_mirrored_projector_gets_the_strip(self):
        self.start("mirror")
        self.desktop.press("F7")
        self.expect_strip()
        for _ in range(2):
            self.desktop.arrange("extend")
            self.expect_class_on(self.projector, self.laptop, has_notes=True)
            self.desktop.arrange("mirror")
            self.expect_strip()

    def test_the_projector_flag_fills_the_screen_of_the_main_window(self):
        self.start("extend", "--projector")
        self.laptop.expect(QUESTION, hidden=(MENUS,))
        self.projector.expect(hidden=(QUESTION,))


class OnMutter(OnEachDesktop, unittest.TestCase):
    make_desktop = Mutter


class OnX11(OnEachDesktop, unittest.TestCase):
    make_desktop = X11

    def present(self):
        self.start("extend")
        self.desktop.press("F7")
        self.expect_class_on(self.projector, self.laptop, has_notes=True)

    def test_clicks_on_the_laptop_act_on_the_picture(self):
        self.present()
        self.laptop.click("DOWN", button=3)
        self.laptop.expect("Inspect")
        self.projector.expect("DOWN", hidden=("Inspect",))
        self.laptop.click("Restart")
        self.projector.expect("LOOKING")

    def test_a_click_on_the_projector_leaves_the_keys_working(self):
        self.present()
        self.projector.click("second")
        self.laptop.expect("Votes: 1")
        self.desktop.press("Next")
        self.projector.expect(ANSWER)

    def test_typing_reaches_the_field(self):
        self.present()
        self.desktop.press("F4")
        self.laptop.expect("Study guide")
        self.desktop.type("Why do we need an odd number of servers? banana")
        self.laptop.expect("banana")
        self.projector.expect(QUESTION, hidden=("banana", "odd number"))
        self.desktop.press("ctrl+a", "BackSpace", "Escape", "alt+c")
        self.laptop.expect("Enter a command")
        self.desktop.type("create /banana")
        self.projector.expect("create /banana")

    def test_dialogs_stay_on_the_laptop(self):
        self.present()
        self.desktop.press("ctrl+o")
        self.laptop.expect("quiz.lab", "Cancel")
        self.projector.expect(QUESTION, hidden=("quiz", "Cancel"))
        self.desktop.press("Escape")
        self.laptop.expect(NOTE, hidden=("Cancel",))
        self.desktop.press("alt+Home")
        self.laptop.expect("Take the tour")
        self.projector.expect(QUESTION, hidden=("Take the tour",))

    def test_the_class_window_plays_on_while_the_main_window_is_minimized(self):
        self.present()
        self.desktop.run("xdotool", "getactivewindow", "windowminimize")
        self.laptop.expect(hidden=(QUESTION,))
        self.projector.click("first")
        self.desktop.press("Next")
        self.projector.expect(ANSWER)
        self.laptop.expect(hidden=(MENUS,))


if __name__ == "__main__":
    unittest.main()
