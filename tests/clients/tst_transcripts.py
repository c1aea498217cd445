# SPDX-License-Identifier: GPL-3.0-or-later
"""`zab serve` answers every script of transcripts/ as the real ZooKeeper has. ZAB_SCRIPT=NAME plays one."""
import difflib
import os
from concurrent.futures import ThreadPoolExecutor

from serving import ROOT, SUPER, WINE, Case, Serving, main
from zkdiff.runner import Runner

SETTINGS = ("tickTime=200 initLimit=50 syncLimit=25 minSessionTimeout=400 maxSessionTimeout=10000 maxClientCnxns=0 4lw.commands.whitelist=* "
            "zookeeper.extendedTypesEnabled=true zookeeper.enforceQuota=true znode.container.checkIntervalMs=300 " + SUPER).split()
# The transcripts are of 3.8.0. In these, later releases reply in another way, which tst_as_in checks.
CHANGED_SINCE = ("acl-none-at-all", "acl-world", "multi-error-kinds")


def difference(script):
    with Serving(*SETTINGS, *(("--as-in", "3.8.0") if script.stem in CHANGED_SINCE else ())) as ensemble:
        got = Runner(ensemble.addresses).run(script.read_text(encoding="utf-8"))
    want = script.with_suffix(".golden").read_text(encoding="utf-8")
    if WINE:  # ZooKeeper, too, counts them only on Unix
        want = "".join(line for line in want.splitlines(True) if "file_descriptor_count" not in line)
    return "".join(difflib.unified_diff(want.splitlines(True), got.splitlines(True), "ZooKeeper", f"ZAB_SCRIPT={script.stem}"))


class Transcripts(Case):
    def test_each_is_that_of_zookeeper(self):
        scripts = sorted((ROOT / "tests/clients/transcripts").glob(os.environ.get("ZAB_SCRIPT", "*") + ".zks"))
        self.assertTrue(scripts)
        with ThreadPoolExecutor(4) as pool:  # they mostly wait
            differences = "".join(pool.map(difference, scripts))
        self.assertFalse(differences, "\n" + differences)


main()
