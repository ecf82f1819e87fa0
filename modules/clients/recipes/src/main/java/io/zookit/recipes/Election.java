package io.zookit.recipes;

import io.zookit.client.Client;
import io.zookit.client.Data;
import io.zookit.model.Acl;
import io.zookit.model.ZnodePath;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A candidate in a leader election. Candidates lead one at a time, in the order of joining, until they resign or their session ends. Thread-safe. */
public final class Election implements AutoCloseable {
    private static final String CANDIDATE = "candidate-";

    private final Client client;
    private final WaitQueueEntry entry;

    private Election(Client client, WaitQueueEntry entry) {
        this.client = client;
        this.entry = entry;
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
        Requests requests = Requests.waiting(client, Deadline.NO_LIMIT).withAcl(acl);
        byte[] data = name.getBytes(StandardCharsets.UTF_8);
        return new Election(
                client, WaitQueueEntry.append(client.direct(), requests, path, CANDIDATE, List.of(""), data));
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
        return entry.await(name -> true, Requests.waiting(client, patience));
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
        entry.close();
    }
}
