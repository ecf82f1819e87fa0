package io.zookit.diagnostics;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/** Derives the holders and the waiters of a lock or an election from the names that Curator, kazoo and Zookit's recipes give their znodes. */
final class Contenders {
    private static final int SEQUENCE_DIGITS = 10;

    /** The time within which the next waiter of a semaphore has created its lease. */
    private static final long HANDOVER_MILLIS = 5_000;

    private static final Pattern CONTENDER =
            Pattern.compile("(lock-|latch-|__r?lock__|__READ__|__WRIT__)[0-9]{10}$|^(read|write|candidate)-");
    private static final Pattern READER = Pattern.compile("^read-|(__rlock__|__READ__)[0-9]{10}$");

    /** Zookit's lock creates these beside its own znode, for the other libraries. */
    private static final Pattern COMPANION = Pattern.compile("^(read|write)-.*__[0-9]{10}$");

    /** An ephemeral znode. */
    record Node(String path, long sessionId, long createdMillis, long createdZxid) {
        String name() {
            return path.substring(path.lastIndexOf('/') + 1);
        }

        /** Returns the sequence number, or an empty string. */
        String sequence() {
            String end = path.substring(Math.max(0, path.length() - SEQUENCE_DIGITS));
            return end.chars().allMatch(each -> each >= '0' && each <= '9') ? end : "";
        }

        boolean matches(Pattern pattern) {
            return pattern.matcher(name()).find();
        }
    }

    /** What a znode means for its session. */
    enum Role {
        HOLDER,
        SHARED_HOLDER,
        WAITER,
        /** The znodes do not show whether this lease is granted. */
        UNKNOWN,
        /** The znode belongs to no known recipe. */
        OWNER
    }

    record Contender(Node node, Role role) {}

    private Contenders() {}

    /** Returns the ephemeral children of one znode in the order of the queue, with their roles. */
    static List<Contender> ofLock(List<Node> children) {
        List<Contender> contenders = new ArrayList<>();
        Node firstWriter = null;
        boolean hasPredecessor = false;
        for (Node node : inOrder(children)) {
            if (node.sequence().isEmpty() || !node.matches(CONTENDER)) {
                contenders.add(new Contender(node, Role.OWNER));
            } else if (!node.matches(COMPANION)) {
                boolean isReader = node.matches(READER);
                // Curator gives a read lock the number of the write lock that its thread holds.
                boolean blocked = firstWriter != null && !firstWriter.sequence().equals(node.sequence());
                if (isReader) {
                    contenders.add(new Contender(node, blocked ? Role.WAITER : Role.SHARED_HOLDER));
                } else {
                    contenders.add(new Contender(node, hasPredecessor ? Role.WAITER : Role.HOLDER));
                    firstWriter = firstWriter == null ? node : firstWriter;
                }
                hasPredecessor = true;
            }
        }
        return contenders;
    }

    /**
     * Returns the contenders of a Curator semaphore. Only the first waiter, which holds the inner lock, has a lease that is not granted
     * yet. That lease is the newest, and is granted as soon as another is deleted.
     *
     * @param leasesZxid the last change of the list of leases
     * @param locksZxid the last change of the list of waiters
     */
    static List<Contender> ofSemaphore(
            List<Node> leases, long leasesZxid, List<Node> locks, long locksZxid, long nowMillis) {
        List<Node> waiters = inOrder(locks);
        List<Contender> contenders = new ArrayList<>();
        for (Node lease : inOrder(leases)) {
            boolean mayBePending = leases.size() > 1
                    && lease.createdZxid() == leasesZxid
                    && !waiters.isEmpty()
                    && lease.sessionId() == waiters.get(0).sessionId()
                    && lease.createdZxid() > waiters.get(0).createdZxid();
            if (!mayBePending) {
                contenders.add(new Contender(lease, Role.HOLDER));
            } else if (locksZxid > lease.createdZxid() && nowMillis - lease.createdMillis() < HANDOVER_MILLIS) {
                // Another thread of the session may just have got this lease, and passed the inner lock on.
                contenders.add(new Contender(lease, Role.UNKNOWN));
            }
        }
        waiters.forEach(waiter -> contenders.add(new Contender(waiter, Role.WAITER)));
        return contenders;
    }

    private static List<Node> inOrder(List<Node> nodes) {
        return nodes.stream()
                .sorted(Comparator.comparing(Node::sequence).thenComparingLong(Node::createdZxid))
                .toList();
    }
}
