package io.zookit.recipes;

import io.zookit.client.Change;
import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.SessionState;
import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.ErrorCode;
import io.zookit.model.ZnodePath;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends the blocking requests of one recipe call and retries them after connection losses. Every method that blocks
 * throws {@link ClientException} when a request fails permanently, and {@link Deadline.ExceededException} when a
 * response does not arrive in time. Callers pass futures of {@link Client#direct}, which no callback can delay.
 *
 * <p>This class holds the rule for a long-lived client: a retry waits for the next connection, and a call continues in the next session.
 */
final class Requests {
    /**
     * The time that a response may take beyond the caller's timeout. That timeout is meant to limit the wait for other
     * clients, not for the server: a caller with a zero timeout still needs a response that shows whether a lock is
     * free, and its client may still be connecting.
     */
    private static final long RESPONSE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** The part of a call that must stay in one session. */
    interface SessionCall<T, E extends Exception> {
        T run(Requests requests) throws E;
    }

    private final Client client;
    /** Whether the caller's client is long-lived, even if {@link #client} is a view of one of its sessions. */
    private final boolean isLongLived;

    private final Deadline deadline;
    private final boolean waitsForSession;
    private @Nullable List<Acl> acl;
    private boolean hasSeenExpiry;
    /** Whether the last {@link #createOnce} may have created its znodes. */
    private boolean mayExist;

    private Requests(Client client, boolean isLongLived, Duration timeout, boolean waitsForSession) {
        this.client = client.direct();
        this.isLongLived = isLongLived;
        this.deadline = new Deadline(client.environment(), timeout);
        this.waitsForSession = waitsForSession;
    }

    /** Creates the requests for a call that does not wait for other clients. */
    static Requests of(Client client) {
        return new Requests(client, client.isLongLived(), Deadline.NO_LIMIT, false);
    }

    /**
     * Creates the requests for a call that waits for other clients. The timeout also limits the wait for the client's
     * first connection.
     */
    static Requests waiting(Client client, Duration timeout) {
        return new Requests(client, client.isLongLived(), timeout, true);
    }

    /** Returns requests with the same rule, deadline and ACL that are sent only in the given session. */
    Requests boundTo(Client session) {
        return new Requests(session, isLongLived, deadline.remaining(), waitsForSession).withAcl(acl);
    }

    /** Returns the requests for a later call on something that this call has obtained in its session. */
    Requests withoutTimeout() {
        return new Requests(client, isLongLived, Deadline.NO_LIMIT, waitsForSession).withAcl(acl);
    }

    /** Runs a call in the current session. After an expiry, a long-lived client starts it again in the next one, unless a write's outcome is unknown. */
    <T, E extends Exception> T inSession(SessionCall<T, E> call) throws E {
        return inSession(call, _ -> true);
    }

    /** Like {@link #inSession(SessionCall)}, for a call that must not start again once {@link #createOnce} may have created its znodes. */
    <T, E extends Exception> T inSessionOfCreate(SessionCall<T, E> call) throws E {
        return inSession(call, expired -> !expired.mayExist);
    }

    private <T, E extends Exception> T inSession(SessionCall<T, E> call, Predicate<Requests> mayRestart) throws E {
        while (true) {
            Requests bound = boundTo(client.session());
            try {
                return call.run(bound);
            } catch (ClientException failure) {
                // The application's code may have thrown the expiry of another session.
                boolean hasExpired = bound.hasSeenExpiry && isSessionReplaced(client, failure);
                if (!hasExpired || failure.mayHaveHappened() || !mayRestart.test(bound)) {
                    throw failure;
                }
            }
        }
    }

    /** Reports an interrupt during a request in the same way as one during the wait for other clients. */
    static void throwIfInterrupt(ClientException failure) throws InterruptedException {
        if (failure.getCause() instanceof InterruptedException interrupt) {
            Thread.interrupted();
            throw interrupt;
        }
        if (failure.code() == ErrorCode.CONNECTION_LOSS && Thread.interrupted()) {
            throw new InterruptedException("Interrupted while waiting for a connection");
        }
    }

    /** Returns whether a request has failed because its session has expired, and the client continues with a new one. */
    static boolean isSessionReplaced(Client client, ClientException failure) {
        return failure.code() == ErrorCode.SESSION_EXPIRED && Backoff.isTransient(client, failure);
    }

    /** Sets the ACL of all znodes that the call creates; null derives each from its parent. */
    Requests withAcl(@Nullable List<Acl> chosen) {
        acl = chosen;
        return this;
    }

    /** Returns the ACL for a new child. May create the parent. */
    List<Acl> aclBelow(String parent, InheritedAcl.Use use) {
        while (true) {
            Optional<List<Acl>> found = aclIfExists(parent, use);
            if (found.isPresent()) {
                return found.get();
            }
            ensure(parent);
        }
    }

    /** Returns the ACL for a new child, or empty if it depends on a parent that does not exist. */
    Optional<List<Acl>> aclIfExists(String parent, InheritedAcl.Use use) {
        if (acl != null) {
            return Optional.of(acl);
        }
        try {
            return ifExists(() -> client.accessList(parent))
                    .map(found -> InheritedAcl.of(parent, found.entries(), use));
        } catch (ClientException failure) {
            if (failure.code() != ErrorCode.NO_AUTH) {
                throw failure;
            }
            if (use != InheritedAcl.Use.MARKER) {
                failure.addSuppressed(new IllegalStateException("The ACL of " + parent
                        + " is unreadable. If this client may create children there, pass an ACL to the recipe."));
                throw failure;
            }
            return Optional.of(Acl.READ_UNSAFE);
        }
    }

    /** Returns the {@link Client#direct} view through which to send the requests. */
    Client client() {
        return client;
    }

    Deadline deadline() {
        return deadline;
    }

    /** Returns a fresh limit for one request. */
    RetryLimit retryLimit() {
        return isLongLived
                ? new RetryLimit(() -> false, this::awaitConnection)
                : new RetryLimit(this::isWaitingForSession);
    }

    /** Waits until the client is connected, its session has ended, or the thread is interrupted. An outage thus costs one attempt. */
    private void awaitConnection() {
        Deadline limit = new Deadline(client.environment(), Duration.ofNanos(responseNanos()));
        try (ChangeSignal signal = new ChangeSignal(client, limit)) {
            while (client.state() == SessionState.CONNECTING) {
                if (!signal.await()) {
                    throw new Deadline.ExceededException();
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private long responseNanos() {
        return Math.max(0, deadline.remainingNanos()) + RESPONSE_NANOS;
    }

    private boolean isWaitingForSession() {
        if (!waitsForSession || client.sessionId() != 0) {
            return false;
        }
        if (deadline.remainingNanos() + RESPONSE_NANOS <= 0) {
            throw new Deadline.ExceededException();
        }
        return true;
    }

    /** Waits for one response. After a timeout or an interrupt the request may still be executed. */
    <T> T await(CompletableFuture<T> response) {
        try {
            if (!client.environment().await(response, responseNanos())) {
                throw new Deadline.ExceededException();
            }
        } catch (InterruptedException interrupted) {
            // Client.await reports the interrupt.
            Thread.currentThread().interrupt();
        }
        try {
            return Client.await(response);
        } catch (ClientException failure) {
            hasSeenExpiry |= failure.code() == ErrorCode.SESSION_EXPIRED;
            throw failure;
        }
    }

    /** Sends an idempotent request and retries it after connection losses, and in the next session of a long-lived client. */
    <T> T retry(Supplier<CompletableFuture<T>> request) {
        RetryLimit limit = retryLimit();
        while (true) {
            try {
                return await(request.get());
            } catch (ClientException failure) {
                if (!isSessionReplaced(client, failure)) {
                    limit.check(failure);
                }
            }
        }
    }

    /** Like {@link #retry}, but returns empty if the znode does not exist. */
    <T> Optional<T> ifExists(Supplier<CompletableFuture<T>> request) {
        try {
            return Optional.of(retry(request));
        } catch (ClientException failure) {
            if (failure.code() == ErrorCode.NO_NODE) {
                return Optional.empty();
            }
            throw failure;
        }
    }

    /**
     * Creates ephemeral sequential znodes in one transaction, exactly once. The znode names contain a unique id, by
     * which this method finds the znodes after a lost response. If this method throws, any znodes it created are
     * deleted in the background.
     *
     * @param prefix the start of every name
     * @param suffixes for each znode, the text between the id and the sequence number
     * @return the paths, in the order of their sequence numbers
     */
    List<String> createOnce(String parent, String prefix, List<String> suffixes, byte @Nullable [] data) {
        String unique = prefix + client.environment().randomUuid() + "-";
        List<Change> creates = sequentialCreates(parent, unique, suffixes, data);
        RetryLimit limit = retryLimit();
        try {
            while (true) {
                try {
                    mayExist = true;
                    return await(client.multi(creates)).stream()
                            .map(Change.Result::path)
                            .toList();
                } catch (ClientException failure) {
                    mayExist = failure.mayHaveHappened();
                    if (failure.code() == ErrorCode.NO_NODE) {
                        ensure(parent);
                        creates = sequentialCreates(parent, unique, suffixes, data);
                        continue;
                    }
                    limit.check(failure);
                }
                List<String> created = mayExist ? find(parent, unique) : List.of();
                mayExist = !created.isEmpty();
                if (mayExist) {
                    return created;
                }
            }
        } catch (RuntimeException failure) {
            if (mayExist) {
                Cleanup.deleteByPrefix(client, parent, unique);
            }
            throw failure;
        }
    }

    private List<Change> sequentialCreates(
            String parent, String unique, List<String> suffixes, byte @Nullable [] data) {
        List<Acl> newAcl = aclBelow(parent, data == null ? InheritedAcl.Use.MARKER : InheritedAcl.Use.DATA);
        return suffixes.stream()
                .<Change>map(suffix -> new Change.Create(
                        ZnodePath.child(parent, unique + suffix), data, CreateMode.EPHEMERAL_SEQUENTIAL, newAcl, 0))
                .toList();
    }

    /**
     * Returns the paths of the children whose names start with a prefix. Syncs first, because the connected server may
     * lag behind the server that executed the create.
     */
    private List<String> find(String parent, String prefix) {
        return ifExists(() -> client.sync(parent).thenCompose(synced -> client.children(parent, null)))
                .map(SequentialNames::sorted)
                .orElse(List.of())
                .stream()
                .filter(name -> name.startsWith(prefix))
                .map(name -> ZnodePath.child(parent, name))
                .toList();
    }

    /** Creates a znode and its missing ancestors. They are containers, unless the server has none, or {@link ParentMode} must preserve their ACL. */
    void ensure(String path) {
        ensure(path, InheritedAcl.Use.PARENT);
    }

    void ensure(String path, InheritedAcl.Use use) {
        while (!exists(path)) {
            String parent = ZnodePath.parent(path);
            ensure(parent);
            CreateMode mode = acl == null ? CreateMode.CONTAINER : ParentMode.below(parent, acl, client, this);
            try {
                create(path, mode, use);
            } catch (ClientException failure) {
                if (failure.code() != ErrorCode.UNIMPLEMENTED) {
                    throw failure;
                }
                create(path, CreateMode.PERSISTENT, use);
            }
        }
    }

    /** Like {@link #ensure}, but the znode itself is persistent. */
    void ensurePersistent(String path) {
        ensure(ZnodePath.parent(path));
        create(path, CreateMode.PERSISTENT, InheritedAcl.Use.STATE);
    }

    private boolean exists(String path) {
        if (path.equals(ZnodePath.ROOT)) {
            // Throws if the client's chroot does not exist, since recipes do not create it.
            retry(() -> client.stat(path, null));
            return true;
        }
        return ifExists(() -> client.stat(path, null)).isPresent();
    }

    /** Creates a znode without data. Does nothing if it exists, or if its parent has just been removed. */
    void create(String path, CreateMode mode, InheritedAcl.Use use) {
        List<Acl> newAcl = aclBelow(ZnodePath.parent(path), use);
        try {
            retry(() -> client.create(path, null, mode, newAcl, 0));
        } catch (ClientException failure) {
            // NO_NODE: the server has just removed the empty parent container. The caller checks again.
            if (failure.code() != ErrorCode.NODE_EXISTS && failure.code() != ErrorCode.NO_NODE) {
                throw failure;
            }
        }
    }
}
