"""A configuration watcher. Read task.md first, and check your work with: zab assignment grade"""
from typing import Callable, Optional

from kazoo.client import KazooClient


def watch_config(zk: KazooClient, path: str, apply: Callable[[Optional[bytes]], None]) -> None:
    """Follows the znode at path until the process ends. It may loop forever, or set up callbacks and return.

    zk is a KazooClient that is already connected.
    Call apply(data) with the znode's data as bytes, or apply(None) if the znode does not exist.
    """
    data, stat = zk.get(path)
    apply(data)
    # Your code goes here: call apply() again after the znode changes.
