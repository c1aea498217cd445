# SPDX-License-Identifier: GPL-3.0-or-later
"""The reference solution of the assignment `election`."""
import threading
import uuid


def run_election(zk, path, start_leading, stop_leading):
    prefix = uuid.uuid4().hex + "-latch-"
    changed = threading.Event()
    deciding = threading.Lock()  # keeps start_leading() from overtaking the listener

    def wake(event):
        changed.set()

    def on_state(state):
        with deciding:
            if state != "CONNECTED":
                stop_leading()
            changed.set()

    def look():
        changed.clear()
        queue = sorted(zk.get_children(path), key=lambda name: name[-10:])
        own = [name for name in queue if name.startswith(prefix)]
        if not own:
            zk.create(f"{path}/{prefix}", ephemeral=True, sequence=True)
            return
        place = queue.index(own[-1])
        if place == 0:
            with deciding:
                if not changed.is_set():
                    start_leading()
            changed.wait()
        elif zk.exists(f"{path}/{queue[place - 1]}", watch=wake):
            changed.wait()

    zk.add_listener(on_state)
    while True:
        zk.retry(look)
