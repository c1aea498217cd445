"""A leader election. Read task.md first, and check your work with: zab assignment grade"""
from typing import Callable

from kazoo.client import KazooClient


def run_election(zk: KazooClient, path: str,
                 start_leading: Callable[[], None], stop_leading: Callable[[], None]) -> None:
    """Takes part in the election until the process ends. It may loop forever, or set up callbacks and return.

    zk is a KazooClient that is already connected, and the znode at path exists.
    Call start_leading() when this client becomes the leader, and stop_leading() when it can no longer be sure.
    """
    zk.create(path + "/latch-", ephemeral=True, sequence=True)
    # Your code goes here: lead only while no znode is ahead of this one, and only while connected.
    start_leading()
