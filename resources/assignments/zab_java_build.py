# SPDX-License-Identifier: GPL-3.0-or-later
"""Compiles a Java solution for `zab assignment grade`. Its argument is a file from zab_java_sources.staged().

It prints JSON with one of these: the "command" that starts a contender, the student's "failure" with the compiler's
"output", or a "problem" that is not the student's fault.
"""
from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
import sys
import zipfile
from pathlib import Path

from zab_java_sources import SOURCE_FOLDER
from zab_verdicts import say

DEBIAN_JAR = Path("/usr/share/java/zookeeper.jar")  # its manifest names the others

_HERE = Path(__file__).resolve().parent
_MAIN_JAR = re.compile(r"zookeeper(-\d.*)?(?<!-tests)(?<!-sources)(?<!-javadoc)\.jar")
# This leaves out logging backends, which are slow to start, and ready-made recipes.
_OTHER_JARS = re.compile(r"(zookeeper-jute|slf4j-api|netty|metrics-core|snappy|commons-io|audience-annotations).*\.jar")
_SHORT_LIVED = ["-XX:+IgnoreUnrecognizedVMOptions", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData",
                "-Xshare:auto", "-Dfile.encoding=UTF-8", "-Dstdout.encoding=UTF-8", "-Dstderr.encoding=UTF-8"]
_CLIENT = ["-Xmx256m", "-Dzookeeper.sasl.client=false", "-Dzookeeper.clientCnxnSocket=org.apache.zookeeper.ZabSocket"]
_PROVIDER = "ZabLoggerProvider"
_PATIENCE = 120  # seconds


class Problem(Exception):
    """Why Java cannot be graded on this computer."""


def find_jdk() -> tuple[str, str]:
    """javac, and the java that belongs to it."""
    home = os.environ.get("JAVA_HOME")
    for path in [os.path.join(home, "bin"), None] if home else [None]:
        if (javac := shutil.which("javac", path=path)) and (
                java := shutil.which("java", path=os.path.dirname(os.path.realpath(javac)))):
            return os.path.abspath(javac), os.path.abspath(java)
    raise Problem(say("Grading Java needs a JDK, version 8 or later: run 'sudo apt install default-jdk-headless' on "
                      "Debian and Ubuntu, or install a JDK and set JAVA_HOME.",
                      "给 Java 评分需要 JDK 8 或更高版本：在 Debian 和 Ubuntu 上运行 "
                      "'sudo apt install default-jdk-headless'，或者安装 JDK 并设置 JAVA_HOME。"))


def find_jars() -> list[str]:
    listed = [Path(one) for one in os.environ.get("CLASSPATH", "").split(os.pathsep) if one]
    home = os.environ.get("ZOOKEEPER_HOME")
    for place in listed, [Path(home, "lib", "*"), Path(home, "*")] if home else [], [DEBIAN_JAR]:
        jars = [jar for one in place for jar in (sorted(one.parent.glob("*.jar")) if one.name == "*" else [one])
                if jar.is_file()]
        if main := [jar for jar in jars if _MAIN_JAR.fullmatch(jar.name)]:
            return [os.path.abspath(jar) for jar in jars if jar == main[0] or _OTHER_JARS.fullmatch(jar.name)]
    raise Problem(say("Grading Java needs ZooKeeper's jars: run 'sudo apt install libzookeeper-java' on Debian and "
                      "Ubuntu, or unpack ZooKeeper's binary release and set ZOOKEEPER_HOME, or add them to CLASSPATH.",
                      "给 Java 评分需要 ZooKeeper 的 jar 包：在 Debian 和 Ubuntu 上运行 'sudo apt install libzookeeper-java'，"
                      "或者解压 ZooKeeper 的二进制发行包并设置 ZOOKEEPER_HOME，或者把它们加入 CLASSPATH。"))


def run(command: list[str], folder: Path) -> tuple[int, str]:
    try:
        done = subprocess.run(command, cwd=folder, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=_PATIENCE)
    except (OSError, subprocess.TimeoutExpired) as error:
        reason = getattr(error, "strerror", None) or say("it did not finish in time", "没有按时结束")
        raise Problem(say(f"Cannot run '{command[0]}': {reason}.", f"无法运行“{command[0]}”：{reason}。")) from error
    return done.returncode, re.sub(r"(?m)^(Picked up |SLF4J).*\n", "", done.stdout.decode("utf-8", "replace"))


def compile_in(folder: Path, files: list[str], classes: Path, javac: str, jars: list[str]) -> tuple[int, str]:
    """Other files in the folder are compiled only if these use them, so a student's tests need no JUnit."""
    classes.mkdir(exist_ok=True)
    locale = ["-Duser.language=" + say("en", "zh"), "-Duser.country=" + say("US", "CN")]
    return run([javac, *("-J" + one for one in _SHORT_LIVED + locale), "-encoding", "UTF-8", "-proc:none", "-nowarn",
                "-Xmaxerrs", "4", "-XDstringConcat=inline", "-cp", os.pathsep.join(jars), "-sourcepath", ".",
                "-d", str(classes), *files], folder)


def first_error(output: str) -> str:
    """With the line that names a missing symbol."""
    lines = [one.strip() for one in output.splitlines() if one.strip()]
    at = next((i for i, one in enumerate(lines) if re.search(r"\.java:\d+: (?!warning|警告)", one)), 0)
    symbol = [one for one in lines[at + 3:at + 4] if one.startswith(("symbol:", "符号:"))]
    return " ".join("; ".join(lines[at:at + 1] + symbol).split())[:300]


def build_contender(javac: str, java: str, jars: list[str]) -> list[str]:
    """The start of a command line that ends in the class path. The result is kept for the next submission."""
    note, jar, archive, classes = (_HERE / ("contender" + end) for end in (".json", ".jar", ".jsa", "-classes"))
    if note.exists():
        return list(json.loads(note.read_text()))
    start, path = [java, *_SHORT_LIVED, *_CLIENT], ["-cp", os.pathsep.join([str(jar), *jars])]
    sources = [one.name for one in _HERE.glob("*.java")]
    code, output = compile_in(_HERE, sources, classes, javac, jars)
    has_provider = not code
    if not has_provider:  # SLF4J 1.7 lacks the provider's interface
        code, output = compile_in(_HERE, [one for one in sources if one != _PROVIDER + ".java"], classes, javac, jars)
    if not code:
        with zipfile.ZipFile(jar, "w") as packed:  # Java archives only the classes that come from jars
            for file in classes.rglob("*.class"):
                packed.write(file, file.relative_to(classes).as_posix())
            if has_provider:
                packed.writestr("META-INF/services/org.slf4j.spi.SLF4JServiceProvider", "zablab." + _PROVIDER)
        # From Java 13 on, an archive of the loaded classes halves the time that each contender takes to start.
        code, output = run([*start, f"-XX:ArchiveClassesAtExit={archive}", *path, "zablab.ZabWarmUp"], _HERE)
        if code:
            code, output = run([*start, *path, "zablab.ZabWarmUp"], _HERE)
        elif archive.exists():
            start += [f"-XX:SharedArchiveFile={archive}", "-Xlog:disable"]
    if code:
        raise Problem(say("Grading Java needs a JDK, version 8 or later, and all jars of ZooKeeper 3.5 or later, but "
                          f"'{javac}' and '{jars[0]}' give: {first_error(output)}",
                          "给 Java 评分需要 JDK 8 或更高版本，以及 ZooKeeper 3.5 或更高版本的全部 jar 包，"
                          f"但“{javac}”和“{jars[0]}”给出了错误：{first_error(output)}"))
    note.write_text(json.dumps(start + path))
    return start + path


def build(file: Path) -> dict[str, object]:
    (javac, java), jars = find_jdk(), find_jars()
    *start, path = build_contender(javac, java, jars)
    sources = next(one for one in file.parents if one.name == SOURCE_FOLDER)
    classes, source = sources.with_name("classes"), file.relative_to(sources)
    code, output = compile_in(sources, [str(source)], classes, javac, jars)
    if code == 1 and re.search(r"\.java:\d+: ", output):
        return {"failure": say("Does not compile: ", "无法编译：") + first_error(output), "output": output}
    if code:
        raise Problem(say("The compiler stopped with: ", "编译器意外停止：") + first_error(output))
    name = ".".join(source.with_suffix("").parts)
    return {"command": [*start, path + os.pathsep + str(classes), "zablab.ZabContender", name]}


def main() -> None:
    try:
        json.dump(build(Path(sys.argv[1])), sys.stdout)
    except Problem as problem:
        json.dump({"problem": str(problem)}, sys.stdout)


if __name__ == "__main__":
    main()
