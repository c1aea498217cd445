# SPDX-License-Identifier: GPL-3.0-or-later
"""One client follows a znode, which changes at the worst moments. Only the last value of each burst must arrive."""
from __future__ import annotations

import threading

from zab_grading import Grader, Remote, run

PATH = "/config"


class Story:
    def __init__(self, grader: Grader) -> None:
        self.grader = grader
        self.writing = threading.RLock()
        self.count = 1
        self.value: bytes | None = b"v1"
        self.applied: list[bytes | None] = []
        self.is_first_call = True
        self.first_call_ended = threading.Event()
        self.watcher = grader.contenders(1)[0]
        grader.create(PATH, b"v1")

    def play(self) -> None:
        watcher = self.watcher
        requests_with_watch: list[bool] = []
        watcher.before_request = requests_with_watch.append
        watcher.start(watcher.spelled("watch_config()"), lambda: watcher.call("watch_config", PATH, self.apply))
        if not self.grader.wait(self.first_call_ended.is_set):
            self.grader.fail("apply() is not called with the first value", "没有用初始值调用 apply()")
        if not self.grader.wait(lambda: any(requests_with_watch)):
            self.grader.fail("it sets no watch, so nothing tells it when the znode changes",
                             "程序没有设置监听，znode 变化时不会收到通知")
        self.expect("the change that was made while apply() was running", "apply() 运行期间发生的修改")
        if not self.grader.wait(lambda: watcher.has_watch):
            self.grader.fail("no watch is set after a change. A watch fires only once, and polling is not allowed",
                             "修改之后没有设置监听。监听只触发一次，而作业不允许轮询")

        self.grader.reject_polling(watcher)
        self.change_before_each_request()
        self.expect("a change that was made between two of its requests", "在它的两个请求之间发生的修改")

        watcher.cut_off()
        self.change()
        watcher.reconnect()
        self.expect("the change that was made while it was disconnected", "连接断开期间发生的修改")

        watcher.expire()
        self.change()
        watcher.reconnect()
        self.expect("the change that was made after its session expired", "会话过期后发生的修改")

        self.value = None
        self.grader.delete(PATH)
        self.expect("the deletion of the znode", "znode 的删除")
        self.value = b"v100"
        self.grader.create(PATH, self.value)
        self.expect("the znode that was created again", "重新创建的 znode")

    def apply(self, value: bytes | None) -> None:
        if value is not None and not isinstance(value, bytes):
            kind = value.kind if isinstance(value, Remote) else type(value).__name__
            self.grader.fail(f"apply() takes bytes or None, not {kind}", f"apply() 的参数应是 bytes 或 None，而不是 {kind}")
        is_first, self.is_first_call = self.is_first_call, False
        if is_first:  # it is slow, so a call from another thread can overtake it
            self.change()
            self.grader.settle()
        self.applied.append(value)
        if is_first:
            self.first_call_ended.set()

    def change(self) -> None:
        with self.writing:
            self.count += 1
            self.value = b"v%d" % self.count
            self.grader.write(PATH, self.value)

    def change_before_each_request(self) -> None:
        """A solution that reads first and sets its watch afterward misses the change in between."""
        last = self.count + 4

        def before_request(sets_watch: bool) -> None:
            with self.writing:
                if self.count < last:
                    self.change()

        with self.writing:
            self.watcher.before_request = before_request
            self.change()
        first = len(self.applied)
        self.grader.wait(lambda: self.is_current() or len(self.applied) > first)
        self.grader.settle()
        with self.writing:
            last = 0

    def is_current(self) -> bool:
        return self.applied[-1] == self.value

    def shown(self, value: bytes | None) -> str:
        if not self.grader.is_java:
            return repr(value)
        return "null" if value is None else '"' + value.decode("utf-8", "replace") + '"'

    def expect(self, english: str, chinese: str) -> None:
        """The arguments name the change that must arrive."""
        if self.grader.wait(self.is_current):
            self.grader.settle()
            if self.grader.wait(self.is_current):
                return
        has, wanted = (self.shown(value)[:40] for value in (self.applied[-1], self.value))
        if self.value is not None and self.value in self.applied:
            self.grader.fail(f"apply({has}) finishes after apply({wanted}), so the older value stays in use",
                             f"apply({has}) 在 apply({wanted}) 之后才结束，程序最终用的是旧值")
        self.grader.fail(f"it misses {english}: the last call is apply({has}), not apply({wanted})",
                         f"程序漏掉了{chinese}：最后一次调用是 apply({has})，而不是 apply({wanted})")


run(lambda grader: Story(grader).play())
