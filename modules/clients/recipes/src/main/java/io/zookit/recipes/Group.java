package io.zookit.recipes;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.ErrorCode;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the members of a group. Each member has a unique name and publishes a string, such as its address. It remains
 * a member until it leaves or its session ends. A long-lived client joins again whenever its znode is gone, as soon as the name
 * is free. Thread-safe.
 */
public final class Group implements AutoCloseable {
    private final Subscription<SortedMap<String, String>> subscription;

    /** @param listener null if the caller only uses {@link #members} */
    Group(
            Client client,
            String path,
            @Nullable Consumer<SortedMap<String, String>> listener,
            Consumer<ClientException> failed,
            @Nullable List<Acl> acl) {
        Requests.of(client).withAcl(acl).ensure(path);
        subscription = Subscription.start(client, path, new GroupReader(client, path), listener, failed);
    }

    /** The znode of a member in one session. */
    record Entry(Client session, String path, long czxid) {
        void delete() {
            Cleanup.deleteOwned(session.direct(), path, czxid);
        }
    }

    /** A membership in the group, which lasts until this object is closed. */
    public static final class Member implements AutoCloseable {
        private final Runnable leave;
        private final AtomicBoolean closed = new AtomicBoolean();

        private Member(Runnable leave) {
            this.leave = leave;
        }

        /** Leaves the group without blocking. Further calls have no effect. */
        @Override
        public void close() {
            if (!closed.getAndSet(true)) {
                leave.run();
            }
        }
    }

    /**
     * Joins a group under a name.
     *
     * @return empty if the name is already in use, by this or another session
     */
    public static Optional<Member> join(Client client, String path, String name, String text) {
        return join(client, path, name, text, null);
    }

    /** Like {@link #join(Client, String, String, String)}, with the ACL of the znodes that it creates; null derives it from their parents. */
    public static Optional<Member> join(Client client, String path, String name, String text, @Nullable List<Acl> acl) {
        Supplier<Optional<Entry>> join = () -> {
            List<Client> uncertain = new ArrayList<>();
            return Requests.waiting(client, Deadline.NO_LIMIT)
                    .withAcl(acl)
                    .inSession(requests -> create(requests, path, name, text, uncertain));
        };
        return join.get().map(entry -> {
            if (!client.isLongLived()) {
                return new Member(entry::delete);
            }
            Rejoining rejoining = new Rejoining(client, entry, join);
            rejoining.repair();
            return new Member(rejoining::close);
        });
    }

    /**
     * @param uncertain the expired sessions in which this call may have created the znode. The servers can keep such a session for longer than the
     *     client, and its znode is then the caller's until {@link Rejoining} replaces it
     */
    private static Optional<Entry> create(
            Requests requests, String path, String name, String text, List<Client> uncertain) {
        Client client = requests.client();
        String own = ZnodePath.child(path, name);
        List<Acl> ownAcl = requests.aclBelow(path, InheritedAcl.Use.DATA);
        RetryLimit limit = requests.retryLimit();
        // Whether an earlier create of this call may have succeeded although its response was lost.
        boolean open = false;
        try {
            while (true) {
                boolean before = open;
                try {
                    open = true;
                    requests.await(client.direct()
                            .create(own, text.getBytes(StandardCharsets.UTF_8), CreateMode.EPHEMERAL, ownAcl, 0));
                } catch (ClientException failure) {
                    open = before || failure.mayHaveHappened();
                    if (failure.code() == ErrorCode.NO_NODE) {
                        requests.ensure(path);
                        ownAcl = requests.aclBelow(path, InheritedAcl.Use.DATA);
                        continue;
                    }
                    if (failure.code() != ErrorCode.NODE_EXISTS) {
                        limit.check(failure);
                        continue;
                    }
                    if (!before && uncertain.isEmpty()) {
                        return Optional.empty();
                    }
                }
                Optional<Stat> there = requests.ifExists(() -> client.direct().stat(own, null));
                if (there.isPresent()) {
                    return Stream.concat(uncertain.stream(), open ? Stream.of(client) : Stream.empty())
                            .filter(session -> isOwn(session, there.get()))
                            .findFirst()
                            .map(session -> new Entry(session, own, there.get().czxid()));
                }
            }
        } catch (RuntimeException failure) {
            if (open) {
                uncertain.add(client);
                // Delete the znode that this call may have created; otherwise the name would stay in use although the
                // caller has no Member to close.
                Cleanup.deleteIf(client.direct(), own, stat -> isOwn(client, stat));
            }
            throw failure;
        }
    }

    private static boolean isOwn(Client client, Stat stat) {
        return stat.ephemeralOwner() == client.sessionId();
    }

    /**
     * Follows the membership until the returned group is closed. The listeners are called as described in
     * {@link Configuration#follow}.
     *
     * @param listener receives all members with their texts before this method returns, and again after members join or leave, in order
     * @param failed receives the failure that ends the subscription
     */
    public static Group follow(
            Client client,
            String path,
            Consumer<SortedMap<String, String>> listener,
            Consumer<ClientException> failed) {
        return follow(client, path, listener, failed, null);
    }

    /** Like {@link #follow(Client, String, Consumer, Consumer)}, with the ACL of the znodes that it creates; null derives it from their parents. */
    public static Group follow(
            Client client,
            String path,
            Consumer<SortedMap<String, String>> listener,
            Consumer<ClientException> failed,
            @Nullable List<Acl> acl) {
        return new Group(client, path, listener, failed, acl);
    }

    /** Returns the members and their texts as last received. */
    public SortedMap<String, String> members() {
        return subscription.current();
    }

    @Override
    public void close() {
        subscription.close();
    }
}
