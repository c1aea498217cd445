# SPDX-License-Identifier: GPL-3.0-or-later
"""Three candidates elect a leader. Sessions expire, a connection breaks, and then the leaders crash one by one."""
from __future__ import annotations

from typing import NoReturn

from zab_grading import Contender, Grader, User, run

PATH = "/election"


class Story:
    def __init__(self, grader: Grader) -> None:
        self.grader = grader
        self.cut_off: User | None = None
        self.has_follower_just_expired = False
        self.clients = grader.contenders(3)

    def play(self) -> None:
        self.grader.create(PATH)
        for client in self.clients:
            self.join(client)
            leader = self.leader("at the start", "开始时")

        self.grader.reject_polling(*(client for client in self.clients if client is not leader))
        follower = next(client for client in self.clients if client is not leader)
        self.has_follower_just_expired = True
        follower.expire()
        follower.reconnect()
        leader = self.leader("after a waiting candidate's session has expired", "一个等待中的候选者会话过期后")
        self.has_follower_just_expired = False

        self.cut_off = leader
        leader.cut_off()
        self.wait_for_step_down(leader)
        leader.expire()
        self.leader("after the leader's session has expired", "leader 的会话过期后")
        self.cut_off = None
        leader.reconnect()
        leader = self.leader("after the old leader has come back", "原来的 leader 重新连接后")

        leader.cut_off()
        self.wait_for_step_down(leader)
        leader.reconnect()
        leader = self.leader("after the leader has reconnected with the same session", "leader 以原会话重新连接后")

        for _ in range(2):
            leader.crash()
            leader = self.leader("after the leader has crashed", "leader 崩溃后")

    def join(self, client: Contender) -> None:
        def start_leading() -> None:
            if other := self.grader.claim(client, PATH):
                self.fail_with_two_leaders(client, other)

        def stop_leading() -> None:
            self.grader.give_up(client, PATH)

        # A real session expires seconds after its connection breaks. The sweep's fault must leave that time too.
        client.before_connect = lambda: client is self.cut_off or self.wait_for_step_down(client)
        client.start(client.spelled("run_election()"),
                     lambda: client.call("run_election", PATH, start_leading, stop_leading))

    def wait_for_step_down(self, client: User) -> bool:
        """A leader that does not step down is not wrong yet. It is wrong once there is a second leader."""
        return self.grader.wait(lambda: self.grader.holder(PATH) is not client)

    def leader(self, english: str, chinese: str) -> User:
        """The one leader, once the clients have settled. The arguments say when there should be one."""
        self.grader.settle()
        found: list[User] = []

        def has_leader() -> bool:
            if (holder := self.grader.holder(PATH)) and holder is not self.cut_off:
                found.append(holder)
            return bool(found)

        if not self.grader.wait(has_leader):
            self.check_znodes()
            self.grader.fail(f"nobody leads {english}", f"{chinese}，没有客户端成为 leader")
        return found[0]

    def fail_with_two_leaders(self, client: Contender, other: Contender) -> NoReturn:
        english, chinese = f"{other.name} and {client.name} both lead", f"{other.name} 和 {client.name} 同时是 leader"
        if other is self.cut_off:
            self.grader.fail(f"{english}. {other.name} kept leading without a connection, "
                             "so it could not know that its session had expired",
                             f"{chinese}。{other.name} 在连接断开后没有退位，而它此时无法得知会话已经过期")
        for one in client, other:
            if one.expiries and not one.count_in(self.grader.owners(PATH)):
                self.grader.fail(f"{english}. {one.name}'s znode was deleted when its session expired",
                                 f"{chinese}。{one.name} 的 znode 已在会话过期时被删除")
        if self.has_follower_just_expired:
            self.grader.fail(f"{english}. The candidate whose session expired was only waiting, not leading",
                             f"{chinese}。会话过期的那个候选者只是在等待，并不是 leader")
        if client.orders_by_name or other.orders_by_name:
            self.grader.fail(f"{english}. The candidates seem to order the queue by whole names, "
                             "but only the number at the end gives the order",
                             f"{chinese}。候选者似乎按完整的名字给队列排序，但只有末尾的编号才表示先后顺序")
        self.grader.fail(english, chinese)

    def check_znodes(self) -> None:
        """Fails if the znodes explain why nobody leads."""
        owners = self.grader.owners(PATH)
        alive = [client for client in self.clients if not client.has_crashed and client is not self.cut_off]
        if 0 in owners:
            self.grader.fail("nobody leads, because a znode that is not ephemeral outlives its session",
                             "没有 leader：有一个 znode 不是临时节点，会话结束后它仍然存在")
        for client in alive:
            if client.count_in(owners) > 1:
                self.grader.fail(f"nobody leads, because {client.name} has two znodes, and waits behind its older one",
                                 f"没有 leader：{client.name} 有两个 znode，它排在自己较早的那个后面等待")
            if len(owners) == client.count_in(owners) == 1 and len(alive) > 1 and not self.cut_off:
                self.grader.fail(f"nobody leads, although {client.name} owns the only znode",
                                 f"没有 leader，尽管唯一的 znode 属于 {client.name}")
        if not owners and all(client.expiries for client in alive):
            self.grader.fail(f"nobody leads, because {alive[0].name} did not join again after its session expired",
                             f"没有 leader：{alive[0].name} 在会话过期后没有重新参加选举")


run(lambda grader: Story(grader).play())
