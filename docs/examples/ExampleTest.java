// SPDX-License-Identifier: GPL-3.0-or-later
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that use ZabServer with ZooKeeper's own Java client. */
class ExampleTest {
    @RegisterExtension
    final ZabServer zab = new ZabServer();

    private final BlockingQueue<KeeperState> states = new LinkedBlockingQueue<>();
    private ZooKeeper client;

    @BeforeEach
    void connect() throws Exception {
        client = new ZooKeeper(zab.hosts(), 30_000, event -> states.add(event.getState()));
        expectStates(KeeperState.SyncConnected);
    }

    @AfterEach
    void close() throws Exception {
        client.close();
    }

    @Test
    void aCreateCanSucceedAlthoughItThrows() throws Exception {
        zab.command("on create /job lose reply");
        assertThrows(KeeperException.ConnectionLossException.class, () -> create("/job", CreateMode.PERSISTENT));
        expectStates(KeeperState.Disconnected, KeeperState.SyncConnected);
        assertNotNull(client.exists("/job", false));
    }

    @Test
    void anExpiredSessionLosesItsEphemeralZnode() throws Exception {
        create("/worker", CreateMode.EPHEMERAL);
        zab.expire(client.getSessionId());
        zab.await("no znode /worker", Duration.ofSeconds(30));
        expectStates(KeeperState.Disconnected, KeeperState.Expired);
    }

    @Test
    void aSessionSurvivesABrokenConnection() throws Exception {
        create("/worker", CreateMode.EPHEMERAL);
        zab.disconnect(client.getSessionId());
        expectStates(KeeperState.Disconnected, KeeperState.SyncConnected);
        assertNotNull(client.exists("/worker", false));
    }

    @Test
    void anotherServerReplacesACrashedLeader() throws Exception {
        String oldLeader = zab.leader().orElseThrow();
        zab.command("crash leader");
        zab.await("serving", Duration.ofSeconds(30));
        assertNotEquals(oldLeader, zab.leader().orElseThrow());
    }

    private void create(String path, CreateMode mode) throws Exception {
        client.create(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, mode);
    }

    private void expectStates(KeeperState... expected) throws InterruptedException {
        for (KeeperState state : expected) {
            assertEquals(state, states.poll(30, TimeUnit.SECONDS));
        }
    }
}
