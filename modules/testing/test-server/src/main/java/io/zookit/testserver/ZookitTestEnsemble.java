package io.zookit.testserver;

import java.util.List;
import java.util.stream.Collectors;

/**
 * An ensemble that runs in the test JVM on free ports of 127.0.0.1, in a class loader of its own. Thread-safe.
 *
 * <pre>{@code
 * try (ZookitTestEnsemble ensemble = new ZookitTestEnsemble(3)) {
 *     MyProgram program = new MyProgram(ensemble.connectString());
 *     ensemble.leader().stop();
 *     ...
 * }
 * }</pre>
 *
 * <p>By default the tick is 100 ms, and an unresponsive member is tolerated for ten seconds. A method that waits for
 * the members throws {@link IllegalStateException} after 30 s.
 */
public final class ZookitTestEnsemble implements AutoCloseable {
    private static final int MEMBERS_MIN = 2;
    private static final int MEMBERS_MAX = 9;
    private static final List<String> MEMBER_KEYS = List.of("clientPort", "secureClientPort", "dataDir", "dataLogDir");

    private final IsolatedObject ensemble;
    private final List<Member> members;
    private volatile boolean closed;

    /**
     * Starts an empty ensemble with in-memory storage, and waits until all members serve clients.
     *
     * @param size the number of members, from 2 to 9
     */
    public ZookitTestEnsemble(int size) {
        this(size, ServerSettings.defaults());
    }

    /**
     * Starts an ensemble and waits until all members serve clients.
     *
     * @param size the number of members, from 2 to 9
     * @param settings the settings of every member
     * @throws IllegalArgumentException if the size is out of range, or the settings name a client port or a directory
     * @throws IllegalStateException if the configuration is invalid
     */
    public ZookitTestEnsemble(int size, ServerSettings settings) {
        if (size < MEMBERS_MIN || size > MEMBERS_MAX) {
            throw new IllegalArgumentException("An ensemble has " + MEMBERS_MIN + " to " + MEMBERS_MAX
                    + " members, not " + size + ". For a single server, use ZookitTestServer.");
        }
        for (String key : MEMBER_KEYS) {
            if (settings.values().containsKey(key)) {
                throw new IllegalArgumentException(key + " cannot be set for an ensemble: each member needs its own");
            }
        }
        ensemble =
                IsolatedObject.start("ensemble", size, settings.values(), settings.isOnDisk(), IsolatedObject.PLUGINS);
        members = ensemble.objects("all").stream().map(Member::new).toList();
    }

    /** Returns the addresses of all members, including stopped ones. They do not change across restarts. */
    public String connectString() {
        return members.stream().map(Member::connectString).collect(Collectors.joining(","));
    }

    /** Returns all members, ordered by id. */
    public List<Member> members() {
        return members;
    }

    /** Returns the leader, waiting for an election to finish if necessary. */
    public Member leader() {
        requireOpen();
        return member(ensemble.object("leader"));
    }

    /** Returns the other members that are neither stopped nor partitioned, and waits until they follow the leader. */
    public List<Member> followers() {
        requireOpen();
        return ensemble.objects("followers").stream().map(this::member).toList();
    }

    private Member member(IsolatedObject member) {
        return members.get(member.get(Integer.class, "id") - 1);
    }

    /** Reconnects all partitioned members, starts all stopped ones, and waits until all serve clients. */
    public void heal() {
        requireOpen();
        ensemble.call("heal");
    }

    /** Closes all client connections and returns their number. Clients reconnect and resume their sessions. */
    public int cutConnections() {
        return members.stream()
                .filter(Member::isRunning)
                .mapToInt(Member::cutConnections)
                .sum();
    }

    /**
     * Expires a session as if it had timed out, and waits until every serving member has deleted its ephemeral znodes.
     *
     * @param sessionId the session id, as returned by {@code ZooKeeper.getSessionId()}
     * @throws IllegalArgumentException if the ensemble has no such session
     */
    public void expireSession(long sessionId) {
        requireOpen();
        ensemble.call("expire", sessionId);
    }

    /** Stops all members and their threads, and deletes their data. Further calls do nothing. */
    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            ensemble.call("close");
        }
    }

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("The test ensemble is closed");
        }
    }

    /** A member that a test can stop, restart and partition. Thread-safe. */
    public final class Member {
        private final IsolatedObject member;

        private Member(IsolatedObject member) {
            this.member = member;
        }

        /** Returns the server id. Ids start at 1. */
        public int id() {
            return member.get(Integer.class, "id");
        }

        /** Returns the connect string for this member only. */
        public String connectString() {
            return member.get(String.class, "connectString");
        }

        /** Returns whether the member is running. */
        public boolean isRunning() {
            return member.get(Boolean.class, "isRunning");
        }

        /** Returns whether the member is partitioned from the others. */
        public boolean isCut() {
            return member.get(Boolean.class, "isCut");
        }

        /** Returns whether the member is currently the leader. */
        public boolean isLeader() {
            return member.get(Boolean.class, "isLeader");
        }

        /** Stops the member, unless it is stopped. Its data is kept. */
        public void stop() {
            member.call("stop");
        }

        /** Starts the member, unless it is running. If it is part of a majority, waits until it serves clients. */
        public void start() {
            requireOpen();
            member.call("start");
        }

        /** Stops the member if it is running, and starts it again. */
        public void restart() {
            stop();
            start();
        }

        /** Partitions the member from the others, and waits until it has stopped serving clients. */
        public void cut() {
            member.call("cut");
        }

        /** Ends a partition. If the member is part of a majority, waits until it serves clients. */
        public void join() {
            member.call("join");
        }

        /**
         * Closes this member's client connections and returns their number.
         *
         * @throws IllegalStateException if the member is stopped
         */
        public int cutConnections() {
            return member.get(Integer.class, "cutConnections");
        }

        /** Returns a description for messages, such as {@code member 2 (following, 127.0.0.1:40123)}. */
        @Override
        public String toString() {
            return member.get(String.class, "toString");
        }
    }
}
