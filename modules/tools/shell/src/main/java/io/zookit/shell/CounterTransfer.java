package io.zookit.shell;

import io.zookit.client.Change;
import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.model.RestorePaths;
import io.zookit.model.SequenceNumbers;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Raises the sequence counters in the target of {@code cp} and {@code mirror}. Zookit sets a counter to the source's
 * value in one transaction. Other servers advance the counter only when a child is created, so this class creates and
 * deletes temporary children until the counter is above the sequence number of every copied child.
 */
final class CounterTransfer {
    private static final int BATCH_MAX = 200;
    private static final int BATCH_CHARS_MAX = 128 * 1024;
    /** The total number of children that may be created and deleted. */
    private static final int BUDGET = 1_000_000;

    /**
     * The sequence counter that a znode needs in the target. The znode's path is stored only as a length, because it is
     * a prefix of the most recently added path.
     */
    private static final class Counter {
        private final int pathLength;
        private final int atSource;
        private int aboveChildren;

        Counter(int pathLength, int atSource) {
            this.pathLength = pathLength;
            this.atSource = atSource;
        }

        int wanted() {
            return Math.max(atSource, aboveChildren);
        }
    }

    /** A znode whose children have all been copied. */
    private record CopiedParent(String path, Counter counter) {}

    private record Attempt(CopiedParent znode, int current, CompletableFuture<?> response) {}

    private final ClusterSubtree target;
    private final String temporaryName = "zookit-copy-" + UUID.randomUUID();
    private final Deque<Counter> ancestors = new ArrayDeque<>();
    private final List<CopiedParent> batch = new ArrayList<>();
    private String lastPath = ZnodePath.ROOT;
    private int batchChars;
    private int budget = BUDGET;
    private int failures;
    private @Nullable String firstFailure;

    CounterTransfer(ClusterSubtree target) {
        this.target = target;
    }

    /** Takes the next znode of the source, in depth-first order. The writes for all earlier ones must have been sent. */
    void add(Subtree.Entry entry) {
        String path = target.path(entry.relativePath());
        while (!ancestors.isEmpty() && !isAncestor(ancestors.element(), path)) {
            complete(ancestors.pop());
        }
        lastPath = path;
        if (!path.equals(ZnodePath.ROOT)) {
            int parentLength = Math.max(1, path.lastIndexOf('/'));
            if (ancestors.isEmpty() || ancestors.element().pathLength != parentLength) {
                ancestors.push(new Counter(parentLength, 0));
            }
            Counter parent = ancestors.element();
            parent.aboveChildren = Math.max(parent.aboveChildren, SequenceNumbers.counterAbove(path, parent.wanted()));
        }
        ancestors.push(new Counter(path.length(), entry.counter()));
    }

    private boolean isAncestor(Counter counter, String path) {
        int length = counter.pathLength;
        return length == 1
                || (path.length() > length && path.charAt(length) == '/' && path.regionMatches(0, lastPath, 0, length));
    }

    private void complete(Counter counter) {
        if (counter.wanted() > 0) {
            batch.add(new CopiedParent(lastPath.substring(0, counter.pathLength), counter));
            batchChars += counter.pathLength;
            if (batch.size() >= BATCH_MAX || batchChars >= BATCH_CHARS_MAX) {
                raiseBatch();
            }
        }
    }

    /** Raises the remaining counters. */
    void finish() {
        while (!ancestors.isEmpty()) {
            complete(ancestors.pop());
        }
        raiseBatch();
    }

    /**
     * @throws CommandException if a counter is not above the numbers of the copied children
     */
    void checkRaised() {
        if (failures > 0) {
            throw CommandException.failed("The znodes were copied, but " + failures
                    + " sequence counters could not be advanced past their children's sequence numbers, so sequential"
                    + " creates there may fail. The first is " + firstFailure);
        }
    }

    private void raiseBatch() {
        target.finish();
        List<CompletableFuture<Stat>> stats = batch.stream()
                .map(znode -> target.client().stat(znode.path(), null))
                .toList();
        List<Attempt> attempts = new ArrayList<>();
        for (int i = 0; i < batch.size(); i++) {
            CopiedParent znode = batch.get(i);
            Stat stat = ClusterSubtree.awaitStat(stats.get(i));
            if (stat != null && SequenceNumbers.counter(stat) < znode.counter().wanted()) {
                attempts.add(new Attempt(znode, SequenceNumbers.counter(stat), set(znode)));
            }
        }
        for (Attempt attempt : attempts) {
            if (refusal(attempt.response()) != null) {
                count(attempt.znode().path(), attempt.znode().counter().aboveChildren - attempt.current());
            }
        }
        batch.clear();
        batchChars = 0;
    }

    private CompletableFuture<?> set(CopiedParent znode) {
        String child = target.absolute(ZnodePath.child(znode.path(), temporaryName));
        byte[] counter = ByteBuffer.allocate(Integer.BYTES)
                .putInt(znode.counter().wanted())
                .array();
        return target.rootClient()
                .multi(List.of(
                        new Change.Create(RestorePaths.of(RestorePaths.COUNTER, child), counter),
                        new Change.Delete(child)));
    }

    private void count(String path, int missing) {
        if (missing > budget) {
            fail(path, "advancing the counter on this server requires " + missing + " creates");
            return;
        }
        String child = ZnodePath.child(path, temporaryName);
        int perMulti = Math.max(1, Math.min(BATCH_MAX, BATCH_CHARS_MAX / (2 * child.length())));
        for (int left = missing; left > 0; left -= perMulti) {
            List<Change> changes = new ArrayList<>();
            for (int i = Math.min(left, perMulti); i > 0; i--, budget--) {
                changes.add(new Change.Create(child, null));
                changes.add(new Change.Delete(child));
            }
            ClientException refusal = refusal(target.client().multi(changes));
            if (refusal != null) {
                fail(path, refusal.code().toString());
                return;
            }
        }
    }

    private void fail(String path, String reason) {
        if (failures++ == 0) {
            firstFailure = path + ": " + reason;
        }
    }

    /** Waits for a write, and returns the server's refusal if there is one. */
    private static @Nullable ClientException refusal(CompletableFuture<?> response) {
        try {
            Client.await(response);
            return null;
        } catch (ClientException failure) {
            return switch (failure.code()) {
                case NO_NODE, NO_AUTH, QUOTA_EXCEEDED, NO_CHILDREN_FOR_EPHEMERALS -> failure;
                default -> throw failure;
            };
        }
    }
}
