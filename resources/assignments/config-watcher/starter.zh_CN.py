"""配置监听。先阅读 task.md，再用这条命令检查：zab assignment grade"""
from typing import Callable, Optional

from kazoo.client import KazooClient


def watch_config(zk: KazooClient, path: str, apply: Callable[[Optional[bytes]], None]) -> None:
    """跟踪 path 处的 znode，直到进程结束。可以一直循环，也可以设置好回调后返回。

    zk 是已经连接好的 KazooClient。
    用 znode 的数据（bytes）调用 apply(data)；znode 不存在时调用 apply(None)。
    """
    data, stat = zk.get(path)
    apply(data)
    # 在这里写你的代码：znode 变化之后再次调用 apply()。
