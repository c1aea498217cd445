# SPDX-License-Identifier: GPL-3.0-or-later
"""Three tests that use the fixture with kazoo. Run them with: pytest test_example.py"""
from typing import Iterator

import pytest
from kazoo.client import KazooClient
from kazoo.exceptions import ConnectionLoss

from zab_fixture import Zab, zab  # noqa: F401 (pytest finds the fixture by its name)


@pytest.fixture
def client(zab: Zab) -> Iterator[KazooClient]:
    client = KazooClient(zab.hosts)
    client.start()
    yield client
    client.stop()
    client.close()


def test_a_create_can_succeed_although_it_raises(zab: Zab, client: KazooClient) -> None:
    zab.command("on create /job lose reply")
    with pytest.raises(ConnectionLoss):
        client.create("/job")
    assert client.retry(client.exists, "/job")


def test_an_expired_session_loses_its_ephemeral_znode(zab: Zab, client: KazooClient) -> None:
    client.create("/worker", ephemeral=True)
    assert zab.clients()[0]["ephemerals"] == ["/worker"]
    zab.expire(client.client_id[0])
    zab.wait("no znode /worker")


def test_a_session_survives_a_crashed_leader(zab: Zab, client: KazooClient) -> None:
    client.create("/worker", ephemeral=True)
    old_leader = zab.status()["leader"]
    zab.command("crash leader")
    zab.wait("serving")
    assert zab.status()["leader"] != old_leader
    assert client.retry(client.exists, "/worker")
