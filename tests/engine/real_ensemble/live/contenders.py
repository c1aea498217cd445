# SPDX-License-Identifier: GPL-3.0-or-later
"""Three kazoo clients contend for a lock. Each holder prints its session id, and releases at the next line of input."""
import sys
import threading

from kazoo.client import KazooClient
from kazoo.retry import KazooRetry
from kazoo.security import make_digest_acl

turns = threading.Semaphore(0)


def connect():
    retry = KazooRetry(max_tries=-1, max_delay=0.5)
    client = KazooClient(sys.argv[1], timeout=40, connection_retry=retry, command_retry=retry)
    client.start(120)
    return client


def contend(client, name):
    while True:
        with client.Lock("/app/jobs/nightly", name):
            print(sessions[name], flush=True)
            turns.acquire()


clients = {name: connect() for name in ("anna", "ben", "cleo")}
sessions = {name: client.client_id[0] for name, client in clients.items()}
anna = clients["anna"]
anna.retry(anna.ensure_path, "/private", [make_digest_acl("anna", "secret", all=True)])
for name, client in clients.items():
    threading.Thread(target=contend, args=(client, name), daemon=True).start()
for _ in sys.stdin:
    turns.release()
