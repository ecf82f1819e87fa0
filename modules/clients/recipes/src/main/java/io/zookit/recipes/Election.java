package io.zookit.recipes;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.Data;
import io.zookit.model.Acl;
import io.zookit.model.ZnodePath;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A candidate in a leader election. Candidates lead one at a time, in the order of joining, until they resign or their session ends. Thread-safe.
 *
 * <p>After the session of a long-lived client has expired, {@link #awaitLead} joins again. {@link #campaign} does so by itself.
 */
public final class Election implements AutoCloseable {
    private static final String CANDIDATE = "candidate-";

    private final Client client;
    /** Appends an entry in the current session, within a timeout. */
    private final Function<Duration, WaitQueueEntry> append;

    private final AtomicReference<WaitQueueEntry> latest;
    /** The first entry, until a later one has led. A former leader must not appear certain because it is waiting again. */
    private volatile WaitQueueEntry entry;

    private volatile boolean closed;

    private Election(Client client, Function<Duration, WaitQueueEntry> append) {
        this.client = client;
        this.append = append;
        this.entry = append.apply(Deadline.NO_LIMIT);
        this.latest = new AtomicReference<>(entry);
    }

    /**
     * Joins as a candidate, without waiting for the lead.
     *
     * @param name returned by {@link #leader} while this candidate leads
     */
    public static Election join(Client client, String path, String name) {
        return join(client, path, name, null);
    }

    /** Like {@link #join(Client, String, String)}, with the ACL of the znodes that it creates; null derives it from their parents. */
    public static Election join(Client client, String path, String name, @Nullable List<Acl> acl) {
        byte[] data = name.getBytes(StandardCharsets.UTF_8);
        List<Acl> ownAcl = acl == null ? null : List.copyOf(acl);
        return new Election(
                client,
                timeout -> Requests.waiting(client, timeout)
                        .withAcl(ownAcl)
                        .inSession(requests -> WaitQueueEntry.append(requests, path, CANDIDATE, List.of(""), data)));
    }

    /**
     * Joins like {@link #join}, and calls back at the start and the end of each <em>term</em>, until the candidacy is closed or the client ends.
     * The callbacks have threads of their own, so neither other callbacks nor requests delay them. Later failures to join are logged and retried.
     *
     * <p>A term ends at a disconnect, when the candidacy or the client is closed, when {@code elected} throws, and a twelfth of the session
     * timeout before {@link Client#isSessionCertain} would turn false. Within the limits of that method, {@code lost} is therefore called before
     * another candidate can lead. If the session survives, the next term has the same token.
     *
     * @param elected starts a term. If it is still running at the end of the term, its thread is interrupted
     * @param lost must stop the leader's work, and must be idempotent. It does not wait for an {@code elected} that is slow to return. Because
     *     that may still start work, {@code lost} is then called a second time after it has returned
     */
    public static Candidacy campaign(
            Client client, String path, String name, Candidacy.Elected elected, Runnable lost) {
        return campaign(client, path, name, elected, lost, null);
    }

    /** Like the other {@code campaign}, with the ACL of the znodes that it creates; null derives it from their parents. */
    public static Candidacy campaign(
            Client client,
            String path,
            String name,
            Candidacy.Elected elected,
            Runnable lost,
            @Nullable List<Acl> acl) {
        return new Candidacy(client, path, join(client, path, name, acl), elected, lost).start();
    }

    /**
     * Waits until this candidate leads.
     *
     * @throws IllegalStateException if it resigns first
     */
    public void awaitLead() throws InterruptedException {
        awaitLead(Deadline.NO_LIMIT);
    }

    /**
     * Waits for a limited time and returns whether this candidate leads.
     *
     * @throws IllegalStateException if it resigns first
     */
    public boolean awaitLead(Duration patience) throws InterruptedException {
        Deadline deadline = new Deadline(client.environment(), patience);
        while (true) {
            try {
                WaitQueueEntry waiting = joined(deadline);
                boolean leads = waiting.await(
                        _ -> true,
                        Requests.waiting(client, deadline.remaining()).boundTo(waiting.session()));
                if (leads) {
                    entry = waiting;
                }
                return leads;
            } catch (Deadline.ExceededException _) {
                return false;
            } catch (ClientException failure) {
                Requests.throwIfInterrupt(failure);
                if (!Requests.isSessionReplaced(client, failure)) {
                    throw failure;
                }
            }
        }
    }

    /** Returns the latest entry. First appends a new one if the session has been replaced, or a {@link Candidacy} has closed the entry. */
    private WaitQueueEntry joined(Deadline deadline) {
        WaitQueueEntry last = latestEntry();
        if (!closed
                && (last.isClosed()
                        || (client.isLongLived() && last.session().state().isFinal()))) {
            WaitQueueEntry next = append.apply(deadline.remaining());
            if (!latest.compareAndSet(last, next) || closed) {
                next.close();
            }
        }
        return latestEntry();
    }

    WaitQueueEntry latestEntry() {
        return Objects.requireNonNull(latest.get());
    }

    /** Returns the fencing token, which is larger for each later leader. */
    public long token() {
        return entry.token();
    }

    /**
     * Returns whether this candidate certainly still has its position: it has not resigned and {@link Client#isSessionCertain} is true. This implies
     * leadership only after {@link #awaitLead} has succeeded.
     */
    public boolean isCertain() {
        return entry.isCertain();
    }

    /** Returns the name of the leader, or empty if there is no candidate. */
    public static Optional<String> leader(Client client, String path) {
        Requests requests = Requests.of(client);
        while (true) {
            // The parent may be missing: it is a container, which servers delete some time after the last candidate has
            // left.
            List<String> candidates = requests.ifExists(() -> client.direct().children(path, null))
                    .map(SequentialNames::sorted)
                    .orElse(List.of());
            if (candidates.isEmpty()) {
                return Optional.empty();
            }
            Optional<Data> first =
                    requests.ifExists(() -> client.direct().get(ZnodePath.child(path, candidates.get(0)), null));
            if (first.isPresent()) {
                byte[] name = first.get().bytes();
                return Optional.of(name == null ? "" : new String(name, StandardCharsets.UTF_8));
            }
        }
    }

    /** Resigns without blocking, so that the next candidate leads. */
    @Override
    public void close() {
        closed = true;
        latestEntry().close();
    }
}
