# SPDX-License-Identifier: GPL-3.0-or-later
"""`zab incident` takes no change of role for health, and marks as logged only what a line says."""
from tst_known_problems import Logs, at, main, server

FOLLOWS = at(0, "FOLLOWING - LEADER ELECTION TOOK - 180 MS")
LEADS = at(0, "LEADING - LEADER ELECTION TOOK - 210 MS",
           "Have quorum of supporters, sids: [[1, 3]]; starting up and setting last processed zxid: 0x500000000", myid=3)


def shutdown(reason):
    trace = f"java.lang.Exception: shutdown Leader! reason: {reason}\n" if reason else ""
    return server("Shutdown called", 5, "INFO", myid=3) + trace


def failure(exception):
    return FOLLOWS + server("Exception when following the leader", 1) + exception


class ChangesOfRole(Logs):
    def cause(self, log):
        return self.summary(log).split("Likely cause")[1].split("Result")[0]

    def test_a_step_down_is_the_cause_even_without_an_outage(self):
        too_few = shutdown("Not sufficient followers synced, only synced with sids: [ [3] ]")
        for log, cause in ((too_few, "S3, lost contact with too many followers"),
                           (too_few + at(2, "Notification time out: 60000", myid=1), "S3 stepped down"),
                           (shutdown("Forcing shutdown"), "S3, stepped down on its own"),
                           (shutdown(""), "S3, stepped down, and its log gives no reason")):
            with self.subTest(cause):
                self.assertIn(cause, self.cause(log))
                self.assertNotIn("no fault", self.summary(log).lower())

    def test_a_followers_own_exception_is_no_lost_connection(self):
        for exception in "java.lang.IllegalStateException", "java.io.IOException: Missing signature":
            summary = self.summary(failure(exception + "\n"))
            self.assertIn(f'S2 stopped following the leader, with this exception: "{exception}"', summary)
            self.assertNotRegex(summary, "lost (its|the) connection")

    def test_a_lost_connection_is_logged_only_with_its_exception(self):
        for exception, certainty in ("java.io.EOFException\n", "logged"), ("", "inferred"):
            self.assertIn(f"[{certainty}] 10:00:01.100 S2 lost the connection", self.summary(failure(exception)))

    def test_a_long_search_beside_a_leader_is_reported(self):
        joins = at(1, "LOOKING") + server("FOLLOWING", 40, "INFO").replace("10:00:", "10:01:")
        stays = at(2, "Follower sid: 2 : info : zk2:2888:3888:participant", myid=3)
        self.assertRegex(self.summary(LEADS + joins + stays), r"S2 spent (about )?40.0 s looking for a leader")

    def test_a_snap_across_epochs_has_its_own_lesson(self):
        compares = ("Synchronizing with Learner sid: 2 maxCommittedLog=0x500000004 minCommittedLog=0x400000001 "
                    "lastProcessedZxid=0x500000004 peerLastZxid=0x400000009")
        refuses = "Cannot send TRUNC to peer sid: 2 peer zxid is from different epoch"
        sends = "Sending snapshot last zxid of peer is 0x400000009, zxid of leader is 0x500000004, send zxid of db as 0x500000004"
        self.assertIn("scenarios/old-leader-snapshot", self.summary(LEADS + at(1, compares, refuses, sends, myid=3)))
        self.assertIn("scenarios/far-behind-snapshot", self.summary(LEADS + at(1, compares, sends, myid=3)))


if __name__ == "__main__":
    main()
