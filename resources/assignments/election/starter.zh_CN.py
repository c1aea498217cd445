"""leader 选举。先阅读 task.md，再用这条命令检查：zab assignment grade"""
from typing import Callable

from kazoo.client import KazooClient


def run_election(zk: KazooClient, path: str,
                 start_leading: Callable[[], None], stop_leading: Callable[[], None]) -> None:
    """参加选举，直到进程结束。可以一直循环，也可以设置好回调后返回。

    zk 是已经连接好的 KazooClient，path 处的 znode 已经存在。
    本客户端成为 leader 时调用 start_leading()，无法再确定自己是 leader 时调用 stop_leading()。
    """
    zk.create(path + "/latch-", ephemeral=True, sequence=True)
    # 在这里写你的代码：只有前面没有别的 znode 并且连接正常时，才能当 leader。
    start_leading()
