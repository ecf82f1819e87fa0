package io.zookit.recipes;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.model.Acl;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A held distributed lock, either exclusive or shared among readers. Requests are granted in order of arrival. Thread-safe.
 *
 * <p>The lock is <em>not reentrant</em>: every call is a separate contender, so a thread that requests a lock it already holds waits for itself.
 *
 * <p>A holder that is paused or disconnected for too long loses its session and the lock, and detects the loss only
 * later. Check {@link #isCertain} before each piece of work. If a write by a former holder would do harm, send the
 * fencing token ({@link #token}) with each write, and make the protected resource reject any token below the highest
 * that it has seen.
 *
 * <p>A lock ends with the session that has acquired it, even if the client is long-lived. If the session of such a client expires during the wait,
 * the call joins the end of the queue in the next session.
 *
 * <p>This lock interoperates with Curator and kazoo locks on the same path. {@code docs/develop/recipes.md} lists the
 * compatible lock types. Each contender has three znodes, such as {@code write-<id>-lock-<n>},
 * {@code write-<id>-__lock__<n+1>} and {@code write-<id>-__WRIT__<n+2>}. All three count toward znode quotas and appear
 * in Curator's {@code getParticipantNodes()}.
 *
 * <p>The sequence counter of the path is exhausted after about 715 million lock requests. Requests then throw
 * {@link IllegalStateException} until that znode is deleted. The server does so itself once a container is empty.
 */
public final class Lock implements AutoCloseable {
    /**
     * Other libraries recognize a contender by the text that directly precedes the sequence number in its znode name,
     * and each library expects a different text. A contender therefore creates three znodes in one transaction: for
     * Curator's mutex, for kazoo, and for Curator's read-write lock. Each library sorts its own znode into the correct
     * position. kazoo skips the other two znodes, and Curator sorts them last because their names start with a letter.
     */
    private enum Mode {
        EXCLUSIVE("write-", "lock-", "__lock__", "__WRIT__"),
        SHARED("read-", "lock-", "__rlock__", "__READ__");

        private final String prefix;
        private final String curatorMutex;
        private final String kazoo;
        private final String curatorReadWrite;

        Mode(String prefix, String curatorMutex, String kazoo, String curatorReadWrite) {
            this.prefix = prefix;
            this.curatorMutex = curatorMutex;
            this.kazoo = kazoo;
            this.curatorReadWrite = curatorReadWrite;
        }

        List<String> suffixes() {
            return List.of(curatorMutex, kazoo, curatorReadWrite);
        }
    }

    /** Matches the readers of this class, kazoo and Curator. Any other contender is treated as a writer. */
    private static final Pattern READER = Pattern.compile("^read-|(__rlock__|__READ__)[0-9]{10}$");

    private final WaitQueueEntry entry;

    private Lock(WaitQueueEntry entry) {
        this.entry = entry;
    }

    /** Waits until the lock has no other holder. */
    public static Lock exclusive(Client client, String path) throws InterruptedException {
        return exclusive(client, path, Deadline.NO_LIMIT).orElseThrow();
    }

    /** Like {@link #exclusive(Client, String)}, with the ACL of the znodes that it creates. */
    public static Lock exclusive(Client client, String path, List<Acl> acl) throws InterruptedException {
        return exclusive(client, path, Deadline.NO_LIMIT, acl).orElseThrow();
    }

    /**
     * Waits for a limited time until the lock has no other holder. A zero timeout acquires a free lock.
     *
     * @return empty after the timeout, or a few seconds later if no server responds
     */
    public static Optional<Lock> exclusive(Client client, String path, Duration patience) throws InterruptedException {
        return exclusive(client, path, patience, null);
    }

    /** Like {@link #exclusive(Client, String, Duration)}, with the ACL of the znodes that it creates; null derives it from their parents. */
    public static Optional<Lock> exclusive(Client client, String path, Duration patience, @Nullable List<Acl> acl)
            throws InterruptedException {
        return acquire(client, path, Mode.EXCLUSIVE, patience, acl);
    }

    /** Waits until the lock has no exclusive holder. */
    public static Lock shared(Client client, String path) throws InterruptedException {
        return shared(client, path, Deadline.NO_LIMIT).orElseThrow();
    }

    /** Like {@link #shared(Client, String)}, with the ACL of the znodes that it creates. */
    public static Lock shared(Client client, String path, List<Acl> acl) throws InterruptedException {
        return shared(client, path, Deadline.NO_LIMIT, acl).orElseThrow();
    }

    /** Waits for a limited time until the lock has no exclusive holder. Returns empty after the timeout. */
    public static Optional<Lock> shared(Client client, String path, Duration patience) throws InterruptedException {
        return shared(client, path, patience, null);
    }

    /** Like {@link #shared(Client, String, Duration)}, with the ACL of the znodes that it creates; null derives it from their parents. */
    public static Optional<Lock> shared(Client client, String path, Duration patience, @Nullable List<Acl> acl)
            throws InterruptedException {
        return acquire(client, path, Mode.SHARED, patience, acl);
    }

    private static Optional<Lock> acquire(
            Client client, String path, Mode mode, Duration timeout, @Nullable List<Acl> acl)
            throws InterruptedException {
        try {
            return Requests.waiting(client, timeout).withAcl(acl).inSession(requests -> acquire(requests, path, mode));
        } catch (Deadline.ExceededException exceeded) {
            return Optional.empty();
        } catch (ClientException failure) {
            Requests.throwIfInterrupt(failure);
            throw failure;
        }
    }

    private static Optional<Lock> acquire(Requests requests, String path, Mode mode) throws InterruptedException {
        WaitQueueEntry entry = WaitQueueEntry.append(requests, path, mode.prefix, mode.suffixes(), null);
        Predicate<String> conflicts =
                name -> mode == Mode.EXCLUSIVE || !READER.matcher(name).find();
        boolean acquired = false;
        try {
            acquired = entry.await(conflicts, requests);
            return acquired ? Optional.of(new Lock(entry)) : Optional.empty();
        } finally {
            if (!acquired) {
                entry.close();
            }
        }
    }

    /** Returns the fencing token, which is larger for each later holder. */
    public long token() {
        return entry.token();
    }

    /**
     * Returns whether the lock is certainly still held: {@link #close} has not been called and {@link Client#isSessionCertain} is true. The result
     * turns false before the servers can grant the lock to another session.
     */
    public boolean isCertain() {
        return entry.isCertain();
    }

    /**
     * Releases the lock without blocking. The release is retried until it succeeds or the session ends, and a warning is
     * logged if a server rejects it.
     */
    @Override
    public void close() {
        entry.close();
    }
}
