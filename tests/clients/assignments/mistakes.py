# SPDX-License-Identifier: GPL-3.0-or-later
"""Typical wrong solutions, and right ones that differ from the reference. Each is a reference with a few changes."""
import pathlib
from typing import NamedTuple

FILES = {"lock": "lock.py", "election": "election.py", "config-watcher": "config_watcher.py"}
JAVA_FILES = {"lock": "Lock.java", "election": "Election.java", "config-watcher": "ConfigWatcher.java"}


class Solution(NamedTuple):
    assignment: str
    name: str
    changes: dict = {}
    explanation: str = ""  # a regular expression
    fault: str = ""  # one that exposes it; empty if it fails the basic test

    def text(self, files=FILES):
        text = pathlib.Path(__file__).with_name(files[self.assignment]).read_text()
        for old, new in self.changes.items():
            assert text.count(old) == 1, f"{self.name}: {old}"
            text = text.replace(old, new)
        return text


WAIT = 'if self.zk.exists(f"{self.path}/{ahead[-1]}", watch=lambda event, woken=woken: woken.set()):'
READ = "return zk.get(path, watch=wake)[0]"
LOOP = """    while True:
        changed.clear()
        apply(zk.retry(read))
        changed.wait()
"""
ONE_ZNODE = """    def look():
        changed.clear()
        stat = zk.exists(path + "/leader", watch=wake)
        if not stat:
            try:
                zk.create(path + "/leader", ephemeral=True)
            except NodeExistsError:
                pass
            return
        if (zk.client_id or [0])[0] == stat.ephemeralOwner:
            start_leading()
        changed.wait()
        time.sleep(0.02)
        stop_leading()

"""


def named_in_order(*letters):
    """The prefix of each new znode is the next letter, so that an order by name is the same in every run."""
    return {'uuid.uuid4().hex + "-lock-"': f'{letters}[self.zk.retry(self.zk.exists, self.path).numChildren] + "-"',
            ", key=lambda name: name[-10:])": ")", "name[-10:] < self.znode[-10:]": "name < self.znode"}


WRONG = [
    Solution("lock", "does not sort",
             {'uuid.uuid4().hex + "-lock-"': '"lock-"', "return sorted(self.zk.get_children(self.path), key=lambda name: name[-10:])":
              "return self.zk.get_children(self.path)",
              "[name for name in queue if name[-10:] < self.znode[-10:]]": "queue[:queue.index(self.znode)]"},
             "both hold the lock"),
    Solution("lock", "sorts by name, and overtakes", named_in_order(*"dcba"),
             "C201 and C202 both hold the lock. The clients seem to order the queue by whole names"),
    Solution("lock", "sorts by name, and makes a herd", named_in_order(*"adcb"),
             r"\(the herd effect\). The clients seem to order the queue by whole names"),
    Solution("lock", "watches the holder", {"ahead[-1]": "ahead[0]"},
             r"one release wakes all 2 waiting clients, but only one can get the lock \(the herd effect\)"),
    Solution("lock", "watches all children",
             {WAIT: "if ahead[-1] in self.zk.get_children(self.path, watch=lambda event, woken=woken: woken.set()):"},
             "the herd effect"),
    Solution("lock", "takes a notification for its turn", {"woken.wait()": "return woken.wait()"},
             "C201 and C203 both hold the lock. The client ahead of C203 crashed while it was still waiting"),
    Solution("lock", "ignores the result of exists", {WAIT: WAIT[:-1] + " or True:"},
             "released just before C201 sets its watch, and it waits forever for a znode that is already deleted"),
    Solution("lock", "not ephemeral", {"ephemeral=True, ": ""}, "a znode that is not ephemeral outlives"),
    Solution("lock", "polls", {WAIT: "if False:"},
             "C202 sends requests again and again instead of waiting for a watch"),
    Solution("lock", "sets a watch, but polls", {"woken.wait()": "woken.wait(0.5)"},
             "C202 sends requests again and again instead of waiting for a watch"),
    Solution("lock", "uses the recipe", {"self.zk.retry(self.wait_for_turn)": "self.zk.Lock(self.path).acquire()"},
             "ready-made recipes, but the task is to write your own"),
    Solution("lock", "does not retry", {"self.zk.retry(self.wait_for_turn)": "self.wait_for_turn()"},
             r"acquire\(\) raises ConnectionLoss \(lock.py, line 32\)", "on create /lock/* lose request"),
    Solution("lock", "creates again", {"self.find_own_znode() if self.has_tried else None": "None"},
             "C201 has two znodes in the queue", "on create /lock/* lose reply"),
    Solution("lock", "keeps its place after an expiry",
             {"self.find_own_znode() if self.has_tried else None":
              "(self.znode or self.find_own_znode()) if self.has_tried else None",
              "self.has_tried = False": "self.has_tried, self.znode = False, None",
              "if self.znode not in queue:": "if False:"},
             r"both hold the lock. C20\d's znode was deleted when its session expired",
             "on getChildren /lock expire session"),
    Solution("lock", "gives up a release",
             {"suppress(NoNodeError)": "suppress(Exception)", "self.zk.retry(self.zk.delete, ": "self.zk.delete("},
             r"C201 still has a znode after release\(\)", "on delete /lock/* lose request"),

    Solution("election", "sorts by name",
             {"uuid.uuid4().hex": '"cba"[zk.retry(zk.exists, path).numChildren]', ", key=lambda name: name[-10:]": ""},
             "C201 and C202 both lead. The candidates seem to order the queue by whole names"),
    Solution("election", "steps down only after the expiry", {'state != "CONNECTED"': 'state == "LOST"'},
             r"C201 and C20\d both lead. C201 kept leading without a connection"),
    Solution("election", "does not join again",
             {"        if not own:\n":
              "        if not own and joined:\n            return changed.wait()\n        if not own:\n",
              "        place = ": "        joined.append(True)\n        place = ",
              "    def look():": "    joined = []\n\n    def look():"},
             r"nobody leads, because C20\d did not join again after its session expired"),
    Solution("election", "takes a deletion for its turn",
             {"    def wake(event):\n":
              "    def wake(event):\n        if event.type == 'DELETED':\n            start_leading()\n"},
             "C201 and C203 both lead. The candidate whose session expired was only waiting"),
    Solution("election", "does not resume",
             {"            if state != ": "            lost.append(state == 'SUSPENDED')\n            if state != ",
              "if not changed.is_set():": "if not changed.is_set() and lost[-2:] != [True, False]:",
              "    def on_state": "    lost = []\n\n    def on_state"},
             r"nobody leads after the leader has reconnected with the same session"),
    Solution("election", "not ephemeral", {"ephemeral=True, ": ""}, "a znode that is not ephemeral outlives"),
    Solution("election", "waits in a listener",
             {"    def on_state(state):\n":
              "    def on_state(state):\n        if state == 'CONNECTED':\n            zk.exists(path)\n"},
             "A state listener is blocked"),
    Solution("election", "creates again",
             {'zk.create(f"{path}/{prefix}", ': 'zk.retry(zk.create, f"{path}/{prefix}", '},
             "C201 has two znodes, and waits behind its older one", "on create /election/* lose reply"),
    Solution("election", "does not retry", {"zk.retry(look)": "look()"},
             r"run_election\(\) raises (ConnectionLoss|SessionExpiredError) \(election.py, line \d+\)"),

    Solution("config-watcher", "watches once",
             {LOOP: "    apply(zk.retry(read))\n    changed.wait()\n    apply(zk.get(path)[0])\n"},
             "A watch fires only once"),
    Solution("config-watcher", "reads and then watches",
             {READ: "data = zk.get(path)[0]\n                zk.exists(path, watch=wake)\n                return data"},
             "it misses a change that was made between two of its requests"),
    Solution("config-watcher", "clears the flag too late",
             {LOOP: "    while True:\n"
                    "        apply(zk.retry(read))\n        changed.clear()\n        changed.wait()\n"},
             r"it misses the change that was made while apply\(\) was running"),
    Solution("config-watcher", "applies from two threads",
             {"        changed.set()\n": "        apply(zk.retry(read))\n", LOOP: "    wake(None)\n"},
             r"apply\(b'v1'\) finishes after apply\(b'v2'\), so the older value stays in use"),
    Solution("config-watcher", "ignores a broken connection",
             {"        changed.set()\n": "        if event.type != 'NONE':\n            changed.set()\n"},
             "it misses the change that was made while it was disconnected"),
    Solution("config-watcher", "sets no watch on a missing znode", {"zk.exists(path, watch=wake)": "zk.exists(path)"},
             r"it misses the znode that was created again: the last call is apply\(None\)"),
    Solution("config-watcher", "does not retry its first read",
             {LOOP: "    apply(read())\n    changed.wait()\n" + LOOP},
             r"watch_config\(\) raises ConnectionLoss", "on getData /config lose reply"),
]

ALSO_RIGHT = [
    Solution("lock", "is named after its process",
             {"import uuid": "import os", "uuid.uuid4().hex": "str(os.getpid())",
              "self.has_tried = False": "self.has_tried = True"}),
    Solution("lock", "sleeps before it looks again",
             {"import uuid": "import time\nimport uuid",
              "woken.wait()": "woken.wait()\n                time.sleep(0.9)"}),
    Solution("election", "has one znode, and steps down from its loop",
             {"import uuid": "import time\n\nfrom kazoo.exceptions import NodeExistsError",
              '    prefix = uuid.uuid4().hex + "-latch-"\n': "",
              "    zk.add_listener(on_state)\n": ONE_ZNODE}),
    Solution("config-watcher", "uses only callbacks",
             {"        changed.set()\n": "        with applying:\n            apply(zk.retry(read))\n",
              LOOP: "    applying = threading.Lock()\n    wake(None)\n"}),
]

WRONG_JAVA = [
    Solution("lock", "takes a notification for its turn", {"changed.acquire();": "changed.acquire();\nreturn;"},
             r"both hold the lock. The client ahead of C20\d crashed while it was still waiting"),
    Solution("lock", "creates again", {"isUnsure = true;": ""},
             r"C20\d has two znodes in the queue", "on create /lock/* lose reply"),
    Solution("lock", "does not retry", {"isUnsure = true;": "throw e;"},
             r"acquire\(\) raises ConnectionLossException \(Lock.java, line 62\)", "on create /lock/* lose reply"),
    Solution("election", "steps down only after the expiry",
             {"!= Watcher.Event.KeeperState.SyncConnected": "== Watcher.Event.KeeperState.Expired"},
             r"both lead. C20\d kept leading without a connection"),
    Solution("config-watcher", "keeps its expired client",
             {"                zk = new ZooKeeper(hosts, 30000, wake);": "Thread.sleep(10);"},
             r'after its session expired: the last call is apply\("v\d+"\).*C20\d has not opened a new session'),
    Solution("config-watcher", "throws in its watcher", {"changed.release()": "Integer.parseInt(event.getPath())"},
             r"Earlier, a callback or a thread ended with NumberFormatException.*\(ConfigWatcher.java, line 12\)"),
    Solution("config-watcher", "waits in its watcher", {"changed.release()": "changed.acquireUninterruptibly()"},
             "A watcher or a callback is blocked"),
]
