# SPDX-License-Identifier: GPL-3.0-or-later
"""The reference solution of the assignment `config-watcher`."""
import threading

from kazoo.exceptions import NoNodeError


def watch_config(zk, path, apply):
    changed = threading.Event()

    def wake(event):
        changed.set()

    def read():
        while True:
            try:
                return zk.get(path, watch=wake)[0]
            except NoNodeError:
                if not zk.exists(path, watch=wake):
                    return None

    while True:
        changed.clear()
        apply(zk.retry(read))
        changed.wait()
