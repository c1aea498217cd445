# SPDX-License-Identifier: GPL-3.0-or-later
"""./lab on each system: a copy of it runs with a made-up os-release, and with tools that only note how they were called."""
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
DEBIAN_12 = 'ID=debian\nVERSION_ID="12"\n'
DEBIAN_13 = 'ID=debian\nVERSION_ID="13"\n'
UBUNTU = 'ID=ubuntu\nID_LIKE=debian\nVERSION_ID="24.04"\n'
MINT = 'ID=linuxmint\nID_LIKE="ubuntu debian"\nVERSION_ID="22"\n'
FEDORA = "ID=fedora\nVERSION_ID=42\n"
MANJARO = "ID='manjaro'\nID_LIKE='arch'\n"
MACOS = None
GB = 2**30
HARMLESS_TOOLS = "awk bash cat chmod cp dirname env find fold grep ln mkdir mktemp mv nice rm sed sleep sort tail tee touch tr xargs".split()
CONFIGURES = '[ "$1" = --build ] || { touch build/build.ninja build/edited-sources; printf "CMAKE_HOME_DIRECTORY:INTERNAL=%s\\nCMAKE_CXX_COMPILER:FILEPATH=%s\\n" "$PWD" "${CXX:-clang++}" >build/CMakeCache.txt; }'


class Clone:
    """Nothing else is on its PATH, so it cannot reach a real package manager."""

    def __init__(self, case, release):
        folder = tempfile.TemporaryDirectory(prefix="my clone ")
        case.addCleanup(folder.cleanup)
        self.top = pathlib.Path(folder.name).resolve()
        for name in ("lab", "CMakeLists.txt", "tests/skipped_cases.sh", "app/build/jobs.sh",
                     "tests/slow_tests.txt", ".ci/run", ".ci/install", ".ci/test-packages"):
            (self.top / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(ROOT / name, self.top / name)
        self.fake("build/Testing/Temporary/LastTest.log")
        if release:
            (self.top / "os-release").write_text(release)
        (self.top / "bin").mkdir()
        for name in HARMLESS_TOOLS:
            # macOS's own bash is the old one that ./lab has to run on.
            (self.top / "bin" / name).symlink_to(shutil.which(name, path="/bin:/usr/bin") or shutil.which(name))
        for name in "dpkg-query", "dnf", "pacman", "brew":
            self.fake(f"bin/{name}")
        self.fake("bin/sudo", '"$@"')
        self.apt()
        for name in "windows/package.sh", "windows/test.sh", "macos/package.sh":
            self.fake(f"app/package/{name}")
        self.fake("build/zablab")
        self.fake("bin/id", "echo 0")
        self.fake("bin/nproc", "echo 16")
        self.fake("bin/uname", f'[ "$1" = -m ] && echo arm64 || echo {"Linux" if release else "Darwin"}')
        self.fake("bin/cmake", CONFIGURES)
        self.fake("bin/ctest", "echo This plugin does not support raise; echo 100% tests passed")

    def fake(self, name, then=""):
        path = self.top / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(f'#!/bin/sh\necho "{name.removeprefix("bin/")} $*" >>"{self.top}/calls"\n{then}\n')
        path.chmod(0o755)

    def apt(self, qt="6.4.2+dfsg-10", has_lists=True, update_code=0, install_code=0):
        """Makes up an apt that knows no package until it has lists, and that speaks the user's language."""
        lists = self.top / "lists"
        lists.write_text(qt if has_lists else "")
        self.fake("bin/apt-get", f"""[ "$1" != update ] || {{ printf '{qt}' >"{lists}"; exit {update_code}; }}
            [ -s "{lists}" ] && exit {install_code} || exit 100""")
        self.fake("bin/apt-cache", f"""[ "$LC_ALL" = C ] && label=Candidate: || label=候选：
            [ ! -s "{lists}" ] || printf '%s\\n' "$2:" "  Installed: (none)" "  $label $(cat "{lists}")" """)

    def system(self, files):
        """Makes up files of /proc and /sys."""
        for name, text in files.items():
            (self.top / "system" / name).parent.mkdir(parents=True, exist_ok=True)
            (self.top / "system" / name).write_text(f"{text}\n")

    def builds_by(self, script):
        self.fake("bin/cmake", f'{CONFIGURES}\n[ "$1" != --build ] || {{ {script}; }}')

    def lab(self, *words, script="lab", **more):
        (self.top / "calls").write_text("")
        variables = {"PATH": str(self.top / "bin"), "ZAB_OS_RELEASE": str(self.top / "os-release"),
                     "ZAB_SYSTEM_ROOT": str(self.top / "system"), **more}
        done = subprocess.run([self.top / script, *words], env=variables, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, text=True, timeout=60, check=False)
        self.said = done.stdout
        return done.returncode

    def calls(self, *starts):
        return [line for line in (self.top / "calls").read_text().splitlines() if line.startswith(starts)]

    def installed(self):
        return {word for line in self.calls("apt-get install") for word in line.split()[2:] if word[0] != "-"}

    def installers(self):
        return self.calls("apt-get", "dnf", "pacman", "brew", "sudo")


class Lab(unittest.TestCase):
    def test_debian_and_its_relatives_install_what_is_missing(self):
        for release in DEBIAN_12, DEBIAN_13, UBUNTU, MINT:
            with self.subTest(release):
                clone = Clone(self, release)
                clone.fake("bin/dpkg-query", "printf 'cmake=installed git=not-installed '; exit 1")
                self.assertEqual(clone.lab("test"), 0, clone.said)
                self.assertLessEqual({"git", "qt6-base-dev", "python3-kazoo"}, clone.installed())
                self.assertNotIn("cmake", clone.installed())

    def test_skipped_cases_are_listed_with_their_reasons(self):
        for code in 0, 1:
            clone = Clone(self, DEBIAN_12)
            log = "1/2 Test: tst_a\nPASS   : A::one()\n2/2 Test: tst_b\nSKIP   : B::two() needs Java"
            clone.fake("bin/ctest", f"echo '{log}' >Testing/Temporary/LastTest.log; echo done; exit {code}")
            self.assertEqual(bool(clone.lab("test")), bool(code), clone.said)
            self.assertEqual([line for line in clone.said.splitlines() if "skipped" in line], ["lab: skipped tst_b, B::two() needs Java"])

    def test_nothing_is_installed_twice(self):
        clone = Clone(self, DEBIAN_12)
        clone.fake("bin/dpkg-query", "shift 2; printf '%s=installed ' \"$@\"")
        self.assertEqual((clone.lab("test"), clone.installers()), (0, []))

    def test_other_systems_are_told_the_command_only_when_something_is_missing(self):
        for release, command in (FEDORA, "sudo dnf install gcc-c++"), (MANJARO, "sudo pacman -S --needed gcc"), \
                (MACOS, "brew install cmake"), ("ID=gentoo\n", "docs/install.md"):
            with self.subTest(command):
                clone = Clone(self, release)
                (clone.top / "bin/cmake").unlink()
                self.assertEqual((clone.lab("run"), clone.installers()), (1, []))
                self.assertIn(command, clone.said)
                self.assertEqual("ZAB_QCUSTOMPLOT_SOURCE" in clone.said, release in (MANJARO, MACOS))
                clone.fake("bin/cmake", "echo Could not find Qt6; exit 1")
                self.assertEqual((clone.lab("test"), clone.installers()), (1, []))
                self.assertIn("Could not find Qt6", clone.said)
                self.assertIn(command, clone.said)
                clone.fake("bin/cmake", CONFIGURES)
                self.assertEqual((clone.lab("test"), clone.installers()), (0, []))
                self.assertNotIn("install", clone.said)

    def test_the_workflow_installs_what_a_mac_user_is_told(self):
        clone = Clone(self, MACOS)
        clone.fake("bin/cmake", "exit 1")
        clone.lab("run")
        command = next(line for line in clone.said.splitlines() if "brew" in line).split("run:  ")[1]
        self.assertIn(command, " ".join((ROOT / ".github/workflows/build.yml").read_text().split()))

    def test_a_workflow_leaves_the_compiler_on_ubuntu_to_the_script(self):
        commands = re.findall(r"name: ubuntu.* test: (.*) }", (ROOT / ".github/workflows/build.yml").read_text())
        self.assertIn("env -u CI ./lab test all", commands)

    def test_a_moved_clone_is_configured_anew_with_the_oldest_cmake(self):
        clone = Clone(self, FEDORA)
        clone.lab("test")
        (clone.top / "build/CMakeCache.txt").write_text("CMAKE_HOME_DIRECTORY:INTERNAL=/elsewhere\n")
        clone.fake("bin/cmake", f'[ "$1" = --build ] || [ ! -e build/CMakeCache.txt ] || exit 1\n{CONFIGURES}')
        self.assertEqual(clone.lab("test"), 0, clone.said)
        self.assertEqual(clone.calls("cmake")[0], "cmake --preset release")
        clone.lab("test")
        self.assertEqual(clone.calls("cmake --preset"), [])

    def test_the_result_of_the_tests_comes_through(self):
        clone = Clone(self, FEDORA)
        self.assertEqual(clone.lab("test", "tst_a", "tst_b"), 0)
        self.assertTrue(clone.calls("ctest")[0].endswith("--tests-regex ^(tst_a|tst_b)$"))
        self.assertNotIn("plugin", clone.said)
        clone.fake("bin/ctest", "echo 3:tst_a >Testing/Temporary/LastTestsFailed.log; echo 1 tests failed; exit 8")
        self.assertEqual(clone.lab("test"), 1)
        self.assertIn(f"ZAB_SAMPLE=0 {clone.top}/lab test tst_a", clone.said)
        clone.lab("test", ZAB_SAMPLE="7")
        self.assertIn(f"ZAB_SAMPLE=7 {clone.top}/lab test tst_a", clone.said)

    def test_quick_runs_only_the_tests_with_that_label(self):
        clone = Clone(self, FEDORA)
        self.assertEqual(clone.lab("test", "quick"), 0, clone.said)
        self.assertTrue(clone.calls("ctest")[0].endswith("--label-regex quick"))
        self.assertNotIn("quick", clone.calls("cmake --build")[0])

    def test_the_slow_tests_are_left_out_and_named_unless_they_are_asked_for(self):
        clone = Clone(self, FEDORA)
        (clone.top / "tests/slow_tests.txt").write_text("# The window\ntst_a\n\ntst_b\n")
        self.assertEqual(clone.lab("test"), 0, clone.said)
        self.assertTrue(clone.calls("ctest")[0].endswith("--label-exclude slow"))
        self.assertEqual([line.strip() for line in clone.said.splitlines()[-2:]],
                         ["lab: left out 2 slow tests, which ./lab test all runs too:", "tst_a tst_b"])
        for word, labels in ("all", []), ("slow", ["--label-regex slow"]), ("tst_a", []):
            self.assertEqual(clone.lab("test", word), 0, clone.said)
            self.assertEqual(re.findall(r"--label\S+ \w+", " ".join(clone.calls("ctest"))), labels)
            self.assertNotIn("left out", clone.said)

    def test_every_slow_test_exists_and_none_is_a_stored_set(self):
        names = {line for line in (ROOT / "tests/slow_tests.txt").read_text().splitlines() if not line.startswith("#")}
        self.assertEqual(names - {path.stem for path in (ROOT / "tests").rglob("tst_*")}, set())

    def test_a_command_says_that_it_waits_for_the_optimizer(self):
        clone = Clone(self, FEDORA)
        for is_locked in False, True:
            clone.fake("bin/flock", f'[ "$1" != --nonblock ] || exit {int(is_locked)}')
            self.assertEqual(clone.lab("test"), 0, clone.said)
            self.assertEqual("still optimizing" in clone.said, is_locked)
            self.assertEqual("flock 9" in clone.calls("flock"), is_locked)

    def test_a_full_run_ends_with_the_five_slowest_tests(self):
        clone = Clone(self, FEDORA)
        log = "\n".join(f"{n}/6 Test: tst_{n}\nTest time =   {n * 4}.10 sec" for n in range(1, 7))
        clone.fake("bin/ctest", f"echo '{log}' >Testing/Temporary/LastTest.log; echo done")
        self.assertEqual(clone.lab("test", "all"), 0, clone.said)
        self.assertEqual([line.split() for line in clone.said.splitlines()[-5:]],
                         [[str(n * 4), "s", f"tst_{n}"] for n in range(6, 1, -1)])

    def test_only_the_windows_commands_pay_for_windows(self):
        clone = Clone(self, DEBIAN_12)
        for words, wanted in (("run",), set()), (("test",), set()), (("package", "windows"), {"nsis"}), \
                (("test", "windows"), {"nsis", "wine"}):
            self.assertEqual(clone.lab(*words), 0, clone.said)
            self.assertEqual(clone.installed() & {"nsis", "wine"}, wanted)
            self.assertIn("qt6-base-dev", clone.installed())

    def test_the_windows_commands_hand_over(self):
        clone = Clone(self, DEBIAN_12)
        clone.lab("package", "windows")
        self.assertEqual(clone.calls("app/", "cmake"), ["app/package/windows/package.sh "])
        clone.fake("app/package/windows/test.sh", "exit 7")
        self.assertEqual(clone.lab("test", "windows", "tst_a", "tst_b"), 7)
        self.assertEqual(clone.calls("app/", "cmake"), ["app/package/windows/test.sh tst_a tst_b"])

    def test_the_cross_build_needs_debian_12(self):
        for release in DEBIAN_13, UBUNTU, FEDORA, MACOS:
            for command in "package", "test":
                clone = Clone(self, release)
                self.assertEqual((clone.lab(command, "windows"), clone.installers(), clone.calls("app/")), (1, [], []))
                self.assertEqual(clone.said, "lab: the cross-build for Windows needs Debian 12.\n")

    def test_macos_runs_the_bundle_and_packages_a_disk_image(self):
        clone = Clone(self, MACOS)
        self.assertEqual(clone.lab("package"), 0, clone.said)
        self.assertRegex(clone.calls("app/package/macos/package.sh")[0], r"/build/packages/zablab-[0-9.]+-macos-arm64\.dmg$")
        clone.fake("build/zablab.app/Contents/MacOS/zablab")
        self.assertEqual(clone.lab("run", "my.lab"), 0, clone.said)
        self.assertEqual(clone.calls("build/"), ["build/zablab.app/Contents/MacOS/zablab my.lab"])

    def test_what_cannot_be_packaged_is_refused(self):
        clone = Clone(self, FEDORA)
        self.assertEqual((clone.lab("package"), clone.calls("cmake")), (1, []))
        self.assertEqual(clone.lab("package", "widnows"), 2)
        self.assertIn('unknown command "package widnows"', clone.said)


class Install(unittest.TestCase):
    def clone(self, user=1000, **apt):
        clone = Clone(self, UBUNTU)
        clone.fake("bin/id", f"echo {user}")
        clone.apt(**apt)
        return clone

    def test_an_old_qt_is_refused_without_asking_for_a_password(self):
        for command in "run", "test", "docs", "package":
            clone = self.clone(qt="6.2.4+dfsg-2ubuntu1.1")
            self.assertEqual((clone.lab(command), clone.installers(), clone.calls("cmake")), (1, [], []))
            self.assertRegex(clone.said, r"(?s)Qt 6\.4 .*Qt 6\.2\..*Debian 12, Ubuntu 24\.04")

    def test_empty_lists_are_updated_before_qt_is_compared_with_what_cmake_needs(self):
        minor = int(re.search(r"find_package\(Qt6 6\.(\d+)", (ROOT / "CMakeLists.txt").read_text())[1])
        for qt, is_enough in (f"6.{minor - 1}.9-1", False), (f"6.{minor}.0-1", True), ("6.10.2+dfsg-7", True), \
                ("4:6.8.2-0neon", True), ("7:6.2.4-1", False):
            with self.subTest(qt):
                clone = self.clone(qt=qt, has_lists=False)
                self.assertEqual(clone.lab("run") == 0, is_enough, clone.said)
                self.assertEqual(bool(clone.installed()), is_enough)

    def test_nothing_is_installed_if_apt_has_no_qt(self):
        for qt, update_code in ("", 0), ("(none)", 0), ("", 100):
            clone = self.clone(qt=qt, update_code=update_code)
            self.assertEqual((clone.lab("run"), clone.installed()), (1, set()))
            self.assertRegex(clone.said, r"(?s)network.*universe.*Ubuntu 24\.04")

    def test_a_failed_update_is_only_a_warning(self):
        clone = self.clone(update_code=100)
        self.assertEqual(clone.lab("run"), 0, clone.said)
        self.assertIn("apt-get update failed", clone.said)
        self.assertIn("qt6-base-dev", clone.installed())

    def test_apt_may_remove_nothing_and_its_refusal_gets_advice(self):
        clone = self.clone(install_code=100)
        self.assertEqual((clone.lab("run"), clone.calls("cmake")), (100, []))
        self.assertEqual(["--no-remove" in call.split() for call in clone.calls("apt-get install")], [True])
        self.assertIn("sudo apt-get install --no-install-recommends git ", clone.said)

    def test_without_sudo_the_command_for_root_also_fills_the_lists(self):
        clone = self.clone(has_lists=False)
        (clone.top / "bin/sudo").unlink()
        self.assertEqual((clone.lab("run"), clone.installers()), (1, []))
        self.assertIn("apt-get update; apt-get install git ", clone.said)

    def test_ci_runs_on_a_new_machine_with_empty_lists(self):
        for user, update_code in (0, 0), (1000, 0), (0, 100):
            with self.subTest(user=user, update_code=update_code):
                clone = self.clone(user, has_lists=False, update_code=update_code)
                clone.fake(".ci/check-skips")
                clone.fake(".ci/lint")
                clone.fake("bin/ctest", "echo 100% tests passed out of 3")
                self.assertEqual(clone.lab(script=".ci/run"), 0, clone.said)
                self.assertEqual(clone.said.splitlines()[-1], "9 passed, 0 failed")
                self.assertLessEqual({"zookeeper", "cmake", "qt6-base-dev"}, clone.installed())
                self.assertEqual(bool(clone.calls("sudo")), user != 0)
                for call in clone.calls("apt-get install"):
                    self.assertIn("--no-remove", call.split())

    def test_ci_runs_every_test_once_with_the_sample_of_its_commit(self):
        clone = self.clone(0)
        clone.fake(".ci/check-skips")
        clone.fake(".ci/lint", 'echo "lint has sample $ZAB_SAMPLE"')
        clone.fake("bin/git", '[ "$1" != log ] || echo 65791')
        clone.fake("bin/ctest", """case $* in *exclude*) echo 100% tests passed out of 3 ;;
            *) echo 50% tests passed, 1 tests failed out of 2; exit 8 ;; esac""")
        self.assertEqual(clone.lab(script=".ci/run"), 1, clone.said)
        self.assertEqual([call.split("--label-")[-1] for call in clone.calls("ctest", ".ci/lint")],
                         ["exclude slow", "regex slow", ".ci/lint "])
        self.assertEqual(clone.said.splitlines()[-2:], ["lint has sample 255", "7 passed, 1 failed"])


def available(gigabytes):
    return {"proc/meminfo": f"MemTotal: 99999999 kB\nMemAvailable: {int(gigabytes * 2**20)} kB"}


class Build(unittest.TestCase):
    def jobs(self, files, **variables):
        """Of the compilers, and of the tests."""
        clone = Clone(self, FEDORA)
        clone.system(files)
        self.assertEqual(clone.lab("test", **variables), 0, clone.said)
        return [int(re.search(r"--parallel (\d+)", call)[1]) for call in clone.calls("cmake --build", "ctest")]

    def test_the_jobs_follow_the_available_memory(self):
        for gigabytes, wanted in (64, [16, 32]), (7, [7, 10]), (2.5, [2, 3]), (0.2, [1, 1]):
            self.assertEqual(self.jobs(available(gigabytes)), wanted)
        self.assertEqual(self.jobs({}), [16, 32])
        self.assertEqual(self.jobs(available(7), CXX="g++"), [4, 10])
        self.assertEqual(self.jobs(available(0.2), CMAKE_BUILD_PARALLEL_LEVEL="5"), [5, 1])

    def test_gcc_gets_a_large_heap_only_if_that_costs_no_job(self):
        for gigabytes, options in (64, " -DZAB_LARGE_HEAP=ON"), (40, ""):
            clone = Clone(self, FEDORA)
            clone.system(available(gigabytes))
            clone.lab("test", CXX="g++")
            self.assertEqual(clone.calls("cmake --preset"), ["cmake --preset release" + options])
        with (clone.top / "build/CMakeCache.txt").open("a") as cache:
            cache.write("ZAB_LARGE_HEAP:BOOL=ON\n")
        clone.lab("test", CXX="g++")
        self.assertIn("--parallel 13", clone.calls("cmake --build")[0])

    def test_a_container_limits_the_jobs(self):
        group = "sys/fs/cgroup/"
        for name, files, wanted in [
            ("version 2", {"proc/self/cgroup": "0::/", group + "memory.max": 4 * GB,
                           group + "memory.stat": f"anon {GB}\nfile {3 * GB}\nshmem 0"}, 3),
            ("a parent's limit", {"proc/self/cgroup": "0::/user/me", group + "user/me/memory.max": "max",
                                  group + "user/memory.high": 2 * GB}, 2),
            ("version 1", {"proc/self/cgroup": "4:memory:/docker/abc\n0::/", group + "memory/memory.limit_in_bytes": 6 * GB,
                           group + "memory/memory.stat": f"shmem 0\ntotal_rss {GB}\ntotal_shmem {GB}"}, 4),
            ("no limit", {"proc/self/cgroup": "4:memory:/\n3:cpu,cpuacct:/", group + "cpu/cpu.cfs_quota_us": -1,
                          group + "cpu/cpu.cfs_period_us": 100000,
                          group + "memory/memory.limit_in_bytes": 9223372036854771712}, 16),
            ("a quota of processors", {"proc/self/cgroup": "0::/", group + "cpu.max": "250000 100000"}, 3),
        ]:
            with self.subTest(name):
                self.assertEqual(self.jobs(available(64) | files)[0], wanted)

    def test_a_failed_build_shows_its_error_and_runs_no_test(self):
        clone = Clone(self, FEDORA)
        clone.builds_by("echo 'a.cpp:3:5: error'; exit 1")
        self.assertEqual((clone.lab("test"), clone.calls("ctest")), (1, []))
        self.assertIn("a.cpp:3:5: error", clone.said)

    def test_a_folder_of_an_older_cmake_is_configured_again(self):
        clone = Clone(self, FEDORA)
        clone.lab("test")
        with (clone.top / "build/CMakeCache.txt").open("a") as cache:
            cache.write("CMAKE_CACHE_MAJOR_VERSION:INTERNAL=3\n")
        clone.lab("test")
        self.assertEqual(clone.calls("cmake --preset"), ["cmake --preset release"])

    def test_a_few_edited_sources_are_compiled_alone(self):
        clone = Clone(self, FEDORA)
        listed = clone.top / "build/edited-sources"
        clone.fake("bin/git", '[ "$1" = diff ] && echo ui/b.cpp || echo ui/a.cpp')
        clone.lab("test")
        self.assertEqual(listed.read_text().split(), ["ui/a.cpp", "ui/b.cpp"])
        os.utime(listed, (0, 0))
        clone.lab("test")
        self.assertEqual(listed.stat().st_mtime, 0, "writing it again would make CMake run again")
        clone.fake("bin/git", "; ".join(f"echo ui/$1{n}.cpp" for n in range(30)))
        clone.lab("test")
        self.assertEqual(listed.read_text().split(), [])


class FirstWindow(unittest.TestCase):
    """The made-up build writes programs that say which pass they are from. Its optimizer waits for the file `go`."""

    def setUp(self):
        self.clone = clone = Clone(self, FEDORA)
        (clone.top / "build/zablab").unlink()
        clone.fake("bin/clang++", "cat >/dev/null")
        clone.fake("program", f'cd "{clone.top}"; echo "$* from PASS" >>shown; [ ! -f window ] || [ -n "$*" ] || . ./window')
        clone.fake("bin/cmake", f"""case $* in
            --build*) [ "$2" = build ] && pass=optimized || pass=first
                [ $pass = first ] || {{ echo "$$ $(nice)" >optimizer; until [ -f go ]; do sleep 0.05; done; }}
                for name in zablab zab; do sed s/PASS/$pass/ program >"$2/new"; chmod +x "$2/new"; mv "$2/new" "$2/$name"; done ;;
            *FIRST_PASS=ON*) mkdir -p "$4"; touch "$4/build.ninja"; echo "$CXX" >first-compiler
                echo "CMAKE_HOME_DIRECTORY:INTERNAL=$PWD" >"$4/CMakeCache.txt" ;;
            *) echo "$CXX" >compiler; {CONFIGURES} ;;
            esac""")

    def start(self, window="", **variables):
        """Returns the pass that the window's program is from."""
        (self.clone.top / "window").write_text(window)
        self.assertEqual(self.clone.lab("run", DISPLAY=":1", **variables), 0, self.clone.said)
        return (self.clone.top / "shown").read_text().split()[-1]

    def test_the_window_opens_first_and_the_optimizer_ends_with_it(self):
        for _ in range(2):
            (self.clone.top / "optimizer").write_text("")
            self.assertEqual(self.start("until [ -s optimizer ]; do sleep 0.05; done"), "first")
            self.assertIn("optimizing while the window is open", self.clone.said)
            process, niceness = map(int, (self.clone.top / "optimizer").read_text().split())
            self.assertEqual(niceness, 19)
            self.assertIn("from first", (self.clone.top / "build/zab").read_text())
            self.assertRaises(ProcessLookupError, os.kill, process, 0)
        self.assertEqual(self.clone.calls("cmake --preset"), [], "the second start configured a build again")

    def test_later_starts_are_optimized(self):
        self.start("touch go; until grep -q optimized build/zab; do sleep 0.05; done")
        self.assertEqual(self.start(), "optimized")
        self.assertNotIn("optimizing", self.clone.said)
        self.assertFalse((self.clone.top / "build/first-pass").exists())

    def test_only_the_first_pass_gets_clang(self):
        (self.clone.top / "bin/clang++").rename(self.clone.top / "bin/clang++-22")
        self.assertEqual(self.start("until [ -s optimizer ]; do sleep 0.05; done"), "first")
        self.assertEqual((self.clone.top / "first-compiler").read_text(), "clang++-22\n")
        self.assertEqual((self.clone.top / "compiler").read_text(), "\n")

    def test_debian_installs_clang_for_the_first_pass_and_can_do_without(self):
        (self.clone.top / "os-release").write_text(DEBIAN_12)
        (self.clone.top / "bin/clang++").unlink()
        (self.clone.top / "go").touch()
        self.clone.fake("bin/apt-get", 'case $* in *clang-22*) exit 100; esac')
        self.assertEqual(self.start(), "optimized")
        self.assertIn("clang-22", self.clone.installed())

    def test_tests_get_the_optimized_programs(self):
        self.start()
        (self.clone.top / "go").touch()
        self.assertEqual(self.clone.lab("test"), 0, self.clone.said)
        self.assertIn("from optimized", (self.clone.top / "build/zab").read_text())
        self.assertEqual(self.start(), "optimized")

    def test_an_old_clang_makes_no_first_pass(self):
        self.clone.fake("bin/clang++", "cat >/dev/null; exit 1")
        (self.clone.top / "go").touch()
        self.assertEqual(self.start(), "optimized")

    def test_the_exit_code_is_that_of_the_window(self):
        (self.clone.top / "window").write_text("exit 2")
        self.assertEqual(self.clone.lab("run", DISPLAY=":1"), 2)


unittest.main(verbosity=2)
