// SPDX-License-Identifier: GPL-3.0-or-later
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryForever;

/** Two clients take Curator's lock in turn. For tst_zab_test_faults.py. */
public class CuratorLock {
    private static final AtomicInteger holders = new AtomicInteger();

    private static void takeTurn() {
        try (CuratorFramework client = CuratorFrameworkFactory.newClient(System.getenv("ZK_HOSTS"), new RetryForever(20))) {
            client.start();
            InterProcessMutex lock = new InterProcessMutex(client, "/lock");
            lock.acquire();
            if (holders.incrementAndGet() != 1) throw new AssertionError("two holders");
            Thread.sleep(50);
            holders.decrementAndGet();
            lock.release();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    public static void main(String[] args) {
        CompletableFuture<Void> other = CompletableFuture.runAsync(CuratorLock::takeTurn, turn -> new Thread(turn).start());
        takeTurn();
        other.join();
    }
}
