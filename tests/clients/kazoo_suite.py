# SPDX-License-Identifier: GPL-3.0-or-later
"""kazoo's own tests, against `zab serve` in the place of the JVMs that they would start. By hand; it needs pytest and mock.

    python3 tests/clients/kazoo_suite.py [PYTEST ARGUMENTS]
"""
import os
import sys

import kazoo.testing.harness
import pytest

from serving import SUPER, Serving, until, word


class Server:
    def __init__(self, ensemble, number):
        self.ensemble, self.number, self.running, self.address = ensemble, number, True, ensemble.host(number)
        self.host, self.client_port = ensemble.addresses[number - 1]

    def run(self):
        if not self.running:
            self.ensemble.tell(f"start {self.number}")
        self.running = True

    def stop(self):
        if self.running:
            self.ensemble.tell(f"crash {self.number}")
        self.running = False


class Cluster(list):
    def __init__(self, size=3, **_):
        self.ensemble = Serving("--servers", size, "initLimit=4", "syncLimit=2", "readonlymode.enabled=true", "reconfigEnabled=true", SUPER)
        super().__init__(Server(self.ensemble, i + 1) for i in range(size))

    def start(self):
        for server in self:
            server.run()
        until(lambda: all(word(address, "isro") == "rw" for address in self.ensemble.addresses))

    def terminate(self):
        self.ensemble.kill()


os.environ["ZOOKEEPER_VERSION"] = "3.8.0"
kazoo.testing.harness.ZookeeperCluster = Cluster
sys.exit(pytest.main(["-p", "no:cacheprovider", "--pyargs", "kazoo.tests", "-k", "not sasl and not ssl", "-rfEs", *sys.argv[1:]]))
