package io.zookit.recipes;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.Data;
import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.ErrorCode;
import io.zookit.model.ZnodePath;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A double barrier, which lets several clients start and finish together. A client creates one ephemeral znode on
 * entering and another when it is done; both disappear if its session ends. A barrier's path cannot be reused, and
 * applications must not write data to that znode.
 *
 * <p>Once a client has entered, an expiry fails its calls, even if it is long-lived. The others may have counted it, so a second entry could open
 * the barrier early, or wait for clients that have left.
 */
public final class Barrier implements AutoCloseable {
    private static final String ENTERED = "in-";
    private static final String DONE = "out-";
    private static final String SEPARATOR = ",";

    private final Client client;
    private final String path;
    private final String entered;
    private final Requests entryRequests;
    private final Set<ChangeSignal> waiting = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    private Barrier(Requests entryRequests, String path, String entered) {
        this.entryRequests = entryRequests;
        this.client = entryRequests.client();
        this.path = path;
        this.entered = entered;
    }

    /** Enters the barrier and waits until the given number of clients have entered. */
    public static Barrier enter(Client client, String path, int clients) throws InterruptedException {
        return enter(client, path, clients, null);
    }

    /** Like {@link #enter(Client, String, int)}, with the ACL of the znodes that it creates; null derives it from their parents. */
    public static Barrier enter(Client client, String path, int clients, @Nullable List<Acl> acl)
            throws InterruptedException {
        try {
            return Requests.waiting(client, Deadline.NO_LIMIT)
                    .withAcl(acl == null ? null : List.copyOf(acl))
                    .inSessionOfCreate(requests -> enterAndWait(requests, path, clients));
        } catch (ClientException failure) {
            Requests.throwIfInterrupt(failure);
            throw failure;
        }
    }

    private static Barrier enterAndWait(Requests requests, String path, int clients) throws InterruptedException {
        requests.ensure(path, InheritedAcl.Use.STATE);
        String entered = requests.createOnce(path, ENTERED, List.of(""), null).get(0);
        Barrier barrier = new Barrier(requests, path, ZnodePath.name(entered));
        boolean all = false;
        try {
            barrier.awaitAll(clients, requests);
            all = true;
            return barrier;
        } finally {
            if (!all) {
                barrier.close();
            }
        }
    }

    /**
     * Waits for the other clients. A client that sees all clients present writes their names into the barrier's znode
     * before it returns. Without that record, the client could leave before the others have listed the children, and
     * the others would wait forever. The last client to enter sees all of them, so the others watch only that record.
     */
    private void awaitAll(int clients, Requests requests) throws InterruptedException {
        RetryLimit writeLimit = requests.retryLimit();
        try (ChangeSignal signal = new ChangeSignal(client, requests.deadline(), waiting)) {
            while (true) {
                Data complete = requests.retry(() -> client.get(path, signal.watcher(path)));
                if (names(complete).contains(entered)) {
                    return;
                }
                List<String> there = requests.retry(() -> client.children(path, null)).names().stream()
                        .filter(name -> name.startsWith(ENTERED))
                        .toList();
                if (there.size() < clients) {
                    signal.await();
                } else if (write(there, complete.stat().version(), requests, writeLimit)) {
                    return;
                }
            }
        }
    }

    private static List<String> names(Data complete) {
        byte[] names = complete.bytes();
        return names == null ? List.of() : List.of(new String(names, StandardCharsets.UTF_8).split(SEPARATOR, -1));
    }

    /**
     * Writes the names of the clients into the barrier's znode. Returns false if another client wrote first or the
     * response was lost.
     */
    private boolean write(List<String> there, int version, Requests requests, RetryLimit limit) {
        try {
            requests.await(client.set(path, String.join(SEPARATOR, there).getBytes(StandardCharsets.UTF_8), version));
            return true;
        } catch (ClientException failure) {
            if (failure.code() != ErrorCode.BAD_VERSION) {
                limit.check(failure);
            }
            return false;
        }
    }

    /**
     * Marks this client as done, and waits until every client that entered is done or gone.
     *
     * @throws IllegalStateException if the barrier is closed during the wait
     */
    public void leave() throws InterruptedException {
        try {
            leaveAndWait();
        } catch (ClientException failure) {
            Requests.throwIfInterrupt(failure);
            throw failure;
        }
    }

    private void leaveAndWait() throws InterruptedException {
        Requests requests = entryRequests.withoutTimeout();
        String done = ZnodePath.child(path, doneName(entered));
        try (ChangeSignal signal = new ChangeSignal(client, requests.deadline(), waiting)) {
            for (Optional<String> busy = Optional.of(entered); busy.isPresent(); busy = firstBusy(requests)) {
                // This client is busy again if the cleanup of an interrupted call has been delayed.
                if (busy.get().equals(entered)) {
                    requests.create(done, CreateMode.EPHEMERAL, InheritedAcl.Use.MARKER);
                } else {
                    awaitDoneOrGone(busy.get(), signal, requests);
                }
            }
            close();
        } finally {
            Cleanup.delete(client, List.of(done));
        }
    }

    /** Returns the name of the znode that marks a client as done. Zookit 1.x appends a unique suffix to it. */
    private static String doneName(String entered) {
        return DONE + entered + "-";
    }

    /**
     * Returns the first client by name that is not done. The names are random, so a waiting client lists the barrier a
     * logarithmic number of times on average, in whatever order the others finish.
     */
    private Optional<String> firstBusy(Requests requests) {
        NavigableSet<String> names = new TreeSet<>();
        requests.ifExists(() -> client.children(path, null)).ifPresent(children -> names.addAll(children.names()));
        return names.stream()
                .filter(name -> {
                    String mark = names.ceiling(doneName(name));
                    return name.startsWith(ENTERED) && (mark == null || !mark.startsWith(doneName(name)));
                })
                .findFirst();
    }

    /** Waits for one other client. May return early. */
    private void awaitDoneOrGone(String other, ChangeSignal signal, Requests requests) throws InterruptedException {
        if (closed) {
            throw new IllegalStateException("The barrier " + path + " was closed while a thread waited.");
        }
        String done = ZnodePath.child(path, doneName(other));
        String entry = ZnodePath.child(path, other);
        if (requests.ifExists(() -> client.stat(done, signal.watcher(done))).isEmpty()
                && requests.ifExists(() -> client.get(entry, signal.watcher(entry)))
                        .isPresent()) {
            signal.await();
        }
    }

    /** Leaves without waiting for the others. */
    @Override
    public void close() {
        closed = true;
        Cleanup.delete(client, List.of(ZnodePath.child(path, entered)));
        waiting.forEach(ChangeSignal::signal);
    }
}
