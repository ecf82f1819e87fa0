package io.zookit.assembly.procedures;

import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Waiting;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.KeeperState;

/**
 * A client that keeps writing to any server. Like an application with a session, it does not use a server that lacks its last
 * write, such as a new one that has formed an ensemble with other empty servers. It also avoids a member that runs without server lines.
 */
final class BackgroundWriter {
    private static final int PAUSE_MILLIS = 100;

    private final Application application;
    private final List<Host> hosts;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final AtomicInteger writes = new AtomicInteger();
    private final FutureTask<Void> task = new FutureTask<>(this::run);

    BackgroundWriter(Application application, List<Host> hosts) {
        this.application = application;
        this.hosts = hosts;
        new Thread(task, "background writer").start();
    }

    /** Returns a condition that holds once a write that was sent after this call is acknowledged. */
    Waiting.Condition progress() {
        int required = writes.get() + 2;
        return () -> writes.get() >= required;
    }

    void stop() throws InterruptedException, ExecutionException {
        stopped.countDown();
        task.get();
    }

    private Void run() throws IOException, InterruptedException {
        do {
            for (Host host : hosts) {
                if (stopped.getCount() > 0 && !host.member().mode().isEmpty() && host.hasServerLines()) {
                    writeUntilDisconnected(host);
                }
            }
        } while (!stopped.await(3 * PAUSE_MILLIS, TimeUnit.MILLISECONDS));
        return null;
    }

    private void writeUntilDisconnected(Host host) throws IOException, InterruptedException {
        Member member = host.member();
        try {
            Application.inSession(member, session -> {
                // The client would spend seconds on reconnecting to this one server, also to close its session.
                session.register(event -> {
                    if (event.getState() == KeeperState.Disconnected) {
                        session.getTestable().injectSessionExpiration();
                    }
                });
                if (application.findsLastWrite(session)) {
                    do {
                        host.addKnownWrites(Set.of(application.writeOne(session)));
                        writes.incrementAndGet();
                    } while (!stopped.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS));
                }
            });
        } catch (KeeperException.ConnectionLossException | KeeperException.SessionExpiredException disconnected) {
            // The caller continues with another server.
        } catch (KeeperException failure) {
            throw new AssertionError("A write failed on server " + member.id(), failure);
        }
    }
}
