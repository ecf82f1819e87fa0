package io.zookit.diagnostics;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Derives the holders and the waiters of a lock or an election from the names that Curator, kazoo and Zookit's recipes give their znodes. */
final class Contenders {
    private static final int SEQUENCE_DIGITS = 10;
    private static final Pattern SEQUENTIAL = Pattern.compile("[0-9]{10}$");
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
            return matches(SEQUENTIAL) ? path.substring(path.length() - SEQUENCE_DIGITS) : "";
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
        /** The znode belongs to no known recipe. */
        OWNER
    }

    record Contender(Node node, Role role) {}

    private Contenders() {}

    /** Returns the ephemeral children of one znode in the order of their creation, with their roles. */
    static List<Contender> ofLock(List<Node> children) {
        List<Contender> contenders = new ArrayList<>();
        boolean afterWriter = false;
        boolean afterAny = false;
        for (Node node : inOrder(children)) {
            if (node.sequence().isEmpty() || !node.matches(CONTENDER)) {
                contenders.add(new Contender(node, Role.OWNER));
            } else if (!node.matches(COMPANION)) {
                boolean reads = node.matches(READER);
                boolean waits = reads ? afterWriter : afterAny;
                contenders.add(new Contender(node, waits ? Role.WAITER : reads ? Role.SHARED_HOLDER : Role.HOLDER));
                afterWriter |= !reads;
                afterAny = true;
            }
        }
        return contenders;
    }

    /** Returns the contenders of a Curator semaphore. Its first waiter holds the inner lock, and has already created its lease. */
    static List<Contender> ofSemaphore(List<Node> leases, List<Node> locks) {
        List<Node> waiters = inOrder(locks);
        return Stream.concat(
                        inOrder(leases).stream()
                                .filter(lease -> waiters.isEmpty()
                                        || lease.sessionId() != waiters.get(0).sessionId()
                                        || lease.createdZxid() < waiters.get(0).createdZxid())
                                .map(lease -> new Contender(lease, Role.HOLDER)),
                        waiters.stream().map(waiter -> new Contender(waiter, Role.WAITER)))
                .toList();
    }

    private static List<Node> inOrder(List<Node> nodes) {
        return nodes.stream()
                .sorted(Comparator.comparingLong(Node::createdZxid).thenComparing(Node::sequence))
                .toList();
    }
}
