package io.zookit.simulator.explore;

import io.zookit.simulator.storage.StoredTxn;
import io.zookit.wire.QuorumMessage;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A connection between a learner (end 0) and its leader (end 1), with the items in flight to each end, oldest first.
 */
final class ModelLink {
    /** The index of the learner's end. */
    static final int LEARNER = 0;
    /** The index of the leader's end. */
    static final int LEADER = 1;

    private final End[] ends;
    private boolean severed;

    /** One end. */
    static final class End {
        private final int server;
        private final long name;
        private final Deque<Item> arriving = new ArrayDeque<>();
        private boolean open = true;
        private boolean held;
        private Snapshot snapshot = Snapshot.NONE;

        End(int server, long name) {
            this.server = server;
            this.name = name;
        }

        int server() {
            return server;
        }

        /** Returns the server's id for this link. */
        long name() {
            return name;
        }

        Deque<Item> arriving() {
            return arriving;
        }

        boolean isOpen() {
            return open;
        }

        boolean isHeld() {
            return held;
        }

        void held(boolean held) {
            this.held = held;
        }

        Snapshot snapshot() {
            return snapshot;
        }

        void snapshot(Snapshot now) {
            snapshot = now;
        }
    }

    /** The progress of a snapshot that an end is receiving. */
    enum Snapshot {
        NONE,
        AWAITED,
        STORED
    }

    /** An item in flight. */
    sealed interface Item {
        /** A message. */
        record Message(QuorumMessage message) implements Item {}

        /** The state that follows a SNAP. */
        record State(List<StoredTxn> txns) implements Item {}

        /** A part of the log that is still to be read from the disk. */
        record LogToRead(long after, long through) implements Item {}

        /** A snapshot that is still to be read. */
        record SnapshotToRead(long atLeast) implements Item {}

        /** The end of the stream. */
        record Closed() implements Item {}
    }

    ModelLink(int learner, long learnerName, int leader, long leaderName) {
        ends = new End[] {new End(learner, learnerName), new End(leader, leaderName)};
    }

    End end(int number) {
        return ends[number];
    }

    /** Returns the index of the server's end with the given link id, or -1 if there is none. */
    int endOf(int server, long name) {
        for (int i = 0; i < 2; i++) {
            if (ends[i].server == server && ends[i].name == name && ends[i].open) {
                return i;
            }
        }
        return -1;
    }

    boolean isOf(int server) {
        return ends[0].server == server || ends[1].server == server;
    }

    /** Sends an item to the other end. */
    void send(int from, Item item) {
        if (ends[1 - from].open && !severed) {
            ends[1 - from].arriving.addLast(item);
        }
    }

    /** Closes one end. Items that it has already sent are still delivered. */
    void close(int end) {
        ends[end].open = false;
        ends[end].arriving.clear();
        send(end, new Item.Closed());
    }

    /** Drops the items in flight to an end and all future items. The end may or may not detect the disconnection. */
    void cut(int end, boolean noticed) {
        severed = true;
        ends[end].arriving.clear();
        if (ends[end].open && noticed) {
            ends[end].arriving.addLast(new Item.Closed());
        }
    }

    boolean isGone() {
        return !ends[0].open && !ends[1].open;
    }

    /** Returns the next item for an end, or {@code null} if there is none. */
    @Nullable
    Item next(int end) {
        return ends[end].arriving.peekFirst();
    }
}
