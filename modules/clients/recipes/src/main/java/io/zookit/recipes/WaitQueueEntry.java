package io.zookit.recipes;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.model.ZnodePath;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One client's place in the queue for a lock or an election. The entry consists of one or more ephemeral znodes with
 * consecutive sequence numbers. Each entry watches only its predecessor, so a release wakes one waiter. Thread-safe.
 */
final class WaitQueueEntry implements AutoCloseable {
    private final Client client;
    private final String parent;
    private final List<String> paths;
    private final long token;
    private final Set<ChangeSignal> waiting = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    private WaitQueueEntry(Client client, String parent, List<String> paths, long token) {
        this.client = client;
        this.parent = parent;
        this.paths = paths;
        this.token = token;
    }

    /** Appends an entry through requests that are bound to one session. The other parameters are those of {@link Requests#createOnce}. */
    static WaitQueueEntry append(
            Requests requests, String parent, String prefix, List<String> suffixes, byte @Nullable [] data) {
        Client client = requests.client();
        List<String> paths = requests.createOnce(parent, prefix, suffixes, data);
        try {
            if (paths.stream().anyMatch(SequentialNames::hasOverflowed)) {
                throw new IllegalStateException(
                        "The sequence counter of " + parent + " is exhausted. Delete that znode while it is empty.");
            }
            long token =
                    requests.retry(() -> client.get(paths.get(0), null)).stat().czxid();
            return new WaitQueueEntry(client, parent, paths, token);
        } catch (RuntimeException failure) {
            // Delete the znodes; otherwise later contenders would wait for an entry that nobody releases.
            Cleanup.delete(client, paths);
            throw failure;
        }
    }

    Client session() {
        return client;
    }

    /** Returns the path of the entry's first znode. */
    String path() {
        return paths.get(0);
    }

    /** Returns the zxid that created this entry. Unlike the sequence number, it keeps increasing when the parent is recreated. */
    long token() {
        return token;
    }

    boolean isClosed() {
        return closed;
    }

    /** Returns whether this entry is open and its session cannot have expired. */
    boolean isCertain() {
        return client.isSessionCertain() && !closed;
    }

    /**
     * Waits until no conflicting entry precedes this one.
     *
     * @param conflicts selects entries by name
     * @return false if the deadline passed first
     * @throws ClientException if the session has ended
     * @throws IllegalStateException if this entry is closed
     */
    boolean await(Predicate<String> conflicts, Requests requests) throws InterruptedException {
        try (ChangeSignal signal = new ChangeSignal(client, requests.deadline(), waiting)) {
            while (true) {
                if (closed) {
                    throw new IllegalStateException("The entry in " + parent + " was closed while a thread waited.");
                }
                Optional<String> predecessor = predecessor(conflicts, requests);
                if (predecessor.isEmpty()) {
                    // Verify that this entry's own znode still exists; the read throws if it does not.
                    requests.retry(() -> client.get(paths.get(0), null));
                    return true;
                }
                // Unlike exists, getData leaves no watch on a znode that is already gone.
                String path = ZnodePath.child(parent, predecessor.get());
                if (requests.ifExists(() -> client.get(path, signal.watcher(path)))
                                .isPresent()
                        && !signal.await()) {
                    return false;
                }
            }
        } catch (Deadline.ExceededException exceeded) {
            return false;
        } catch (ClientException failure) {
            Requests.throwIfInterrupt(failure);
            throw failure;
        }
    }

    private Optional<String> predecessor(Predicate<String> conflicts, Requests requests) {
        long own = SequentialNames.number(paths.get(0));
        return requests.retry(() -> client.children(parent, null)).names().stream()
                .filter(name ->
                        SequentialNames.number(name) >= 0 && SequentialNames.number(name) < own && conflicts.test(name))
                .max(Comparator.comparingLong(SequentialNames::number));
    }

    /** Removes the entry in the background. */
    @Override
    public void close() {
        closed = true;
        Cleanup.delete(client, paths);
        waiting.forEach(ChangeSignal::signal);
    }
}
