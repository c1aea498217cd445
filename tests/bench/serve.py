# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures `zab serve`; run by hand.

    python3 tests/bench/serve.py load [SECONDS]   beside Debian's ZooKeeper, three servers each, a C client at a follower
    python3 tests/bench/serve.py start            until "serving"
    python3 tests/bench/serve.py idle             the processor's share with 1,000 sessions
    python3 tests/bench/serve.py failover         from the leader's crash to the first write
    python3 tests/bench/serve.py soak [SECONDS]   writes and reads that are checked, and a crash every ten seconds
"""
import os
import pathlib
import random
import resource
import statistics
import subprocess
import sys
import tempfile
import threading
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "clients"))
from serving import ROOT, Raw, RealZooKeeper, Serving, connected, frame, proto, until, word  # noqa: E402

CASES = [(operation, outstanding) for operation in ("get", "set", "create") for outstanding in (1, 8, 64)]


def load(seconds=2.0):
    def measure(ensemble, cases, warming):
        host, port = until(lambda: next((address for address in ensemble.addresses if "Mode: follower" in word(address, "srvr")), None), 60)

        def once(operation, outstanding, length):
            return subprocess.check_output([program, f"{host}:{port}", operation, str(outstanding), str(length)], text=True).split()

        for operation in "get", "set", "create":
            once(operation, 64, warming)
        return [once(*case, seconds) for case in cases]

    with tempfile.TemporaryDirectory(dir=ROOT / "build") as folder:  # on a disk
        program = f"{folder}/load"
        subprocess.check_call(["cc", "-O2", "-DTHREADED", ROOT / "tests/bench/load.c", "-lzookeeper_mt", "-o", program])
        print("forceSync call outstanding | lab: a second, p50 us, p99 us | ZooKeeper | ratio")
        for sync, cases in ("no", CASES), ("yes", CASES[3:]):
            with Serving(*(["--data-dir", f"{folder}/lab"] if sync == "yes" else [])) as lab:
                own = measure(lab, cases, 0.1)
            with RealZooKeeper(f"{folder}/{sync}", 3, [f"forceSync={sync}"]) as real:
                theirs = measure(real, cases, 3 * seconds)  # for the JIT
            for case, a, b in zip(cases, own, theirs):
                print(sync, *case, "|", *a, "|", *b, "|", f"{float(a[0]) / float(b[0]):.1f}", flush=True)


def start():
    def once():
        begin = time.monotonic()
        with Serving():
            return (time.monotonic() - begin) * 1000

    print(f"{statistics.median(once() for _ in range(20)):.0f} ms, the median of 20")


def idle(seconds=10.0):
    resource.setrlimit(resource.RLIMIT_NOFILE, (4096, 4096))
    with Serving() as lab:

        def used():
            return sum(map(int, pathlib.Path(f"/proc/{lab.process.pid}/stat").read_text().split()[13:15])) / os.sysconf("SC_CLK_TCK")

        clients = [Raw(lab.addresses[i % 3], timeout=10000) for i in range(1000)]
        before, begin, pings = used(), time.monotonic(), 0
        while time.monotonic() < begin + seconds:  # each after a third of its timeout, as the libraries do
            clients[pings % 1000].socket.sendall(frame(proto.request(proto.XID_PING, proto.OPS["ping"])))
            clients[pings % 1000].frame()
            pings += 1
            time.sleep(max(0, begin + pings / 300 - time.monotonic()))
        print(f"{100 * (used() - before) / seconds:.1f} % of a core, {lab.megabytes():.0f} MB")


def failover():
    times = []
    with Serving("tickTime=200") as lab:
        for _ in range(20):
            leader = lab.leader()
            begin = time.monotonic()
            lab.tell(f"crash {leader}")
            while True:
                try:
                    with Raw(lab.addresses[leader % 3]) as client:
                        assert client.create("/n-", flags=2)[0] == "Ok"
                    break
                except OSError:
                    time.sleep(0.001)
            times.append((time.monotonic() - begin) * 1000)
            lab.tell(f"start {leader}")
            connected(lab.addresses[leader - 1]).close()
    print(f"median {statistics.median(times):.0f} ms, worst {max(times):.0f} ms of 20")


def soak(seconds=1800.0):
    """Each client counts in a znode of its own, and reads after a sync from any server: never less than was acknowledged, never more than was sent."""
    end, counts, wrong = time.monotonic() + seconds, [0] * 4, []

    def work(i):
        dice, acknowledged, sent = random.Random(i), 0, 0
        while time.monotonic() < end:
            try:
                with Raw(dice.choice(lab.addresses), timeout=2000) as client:
                    client.create(f"/{i}", b"0")
                    client.create("/here-", flags=3)
                    for _ in range(500):
                        client.sync()
                        if not acknowledged <= (seen := int(client.read("get", f"/{i}")[1][0])) <= sent:
                            wrong.append((i, acknowledged, seen, sent))
                        time.sleep(0.004)  # it has the machine for half an hour
                        sent += 1
                        if client.set(f"/{i}", b"%d" % sent)[0] == "Ok":
                            acknowledged, counts[i] = sent, counts[i] + 1
            except OSError:
                time.sleep(0.01)

    # The logs of three snapshots stay in memory. With the usual snapCount they take ten minutes to fill, and would hide a leak.
    with Serving("tickTime=200", "snapCount=10000") as lab:
        workers, sizes, dice = [threading.Thread(target=work, args=(i,)) for i in range(len(counts))], [], random.Random(1)
        for worker in workers:
            worker.start()
        while time.monotonic() < end:
            time.sleep(9)
            sizes.append(round(lab.megabytes()))
            lab.tell(f"crash {(victim := dice.choice([lab.leader(), dice.randint(1, 3)]))}")
            time.sleep(1)
            lab.tell(f"start {victim}")
        for worker in workers:
            worker.join()
    print(f"{sum(counts)} writes, {len(sizes)} crashes, {len(wrong)} wrong reads {wrong[:5]}; MB: {sizes[::max(1, len(sizes) // 20)]}")


if len(sys.argv) < 2 or sys.argv[1] not in ("load", "start", "idle", "failover", "soak"):
    sys.exit(__doc__)
globals()[sys.argv[1]](*map(float, sys.argv[2:]))
