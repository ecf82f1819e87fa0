package io.zookit.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.wire.JuteReader;
import io.zookit.wire.Xid;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Removing one watcher while others may remain. */
class WatcherRemovalTest extends SessionWithoutSocket {
    private final List<WatchEvent> first = new ArrayList<>();
    private final List<WatchEvent> second = new ArrayList<>();
    private final Consumer<WatchEvent> one = first::add;
    private final Consumer<WatchEvent> other = second::add;

    private void unwatch(Consumer<WatchEvent> watcher) {
        session.out().clear();
        Call<Integer> removal = call(OpCode.REMOVE_WATCHES, "/app/a");
        removal.forThisConnection = true;
        session.unwatch(new Call.WatcherRemoval(WatchType.ANY, "/app/a", watcher, type -> removal), 0);
    }

    private void watch(Consumer<WatchEvent> watcher) {
        submitWatching(OpCode.GET_DATA, Watches.Kind.DATA, "/app/a", watcher);
    }

    private void answer(int xid) {
        answer(xid, 8, ErrorCode.OK, body -> body.writeInt(0));
    }

    private void assertRemovalIsSent(int xid) {
        JuteReader removal = sentFrame();
        assertEquals(xid, removal.readInt());
        assertEquals(OpCode.REMOVE_WATCHES.code(), removal.readInt());
    }

    private void change() {
        answer(Xid.NOTIFICATION, 9, ErrorCode.OK, body -> {
            body.writeInt(3);
            body.writeInt(3);
            body.writeString("/app/a");
        });
    }

    @Test
    void theServerForgetsTheWatchWithItsLastWatcher() {
        connect(0x17, 0);
        watch(one);
        watch(other);
        answer(1);
        answer(2);
        unwatch(one);
        assertEquals(0, session.out().size(), "the other one still watches");
        unwatch(other);
        assertRemovalIsSent(3);
        change();
        assertEquals(List.of(), first);
        assertEquals(List.of(), second);
    }

    @Test
    void aRecursiveWatchIsRemovedSeparatelyOnlyIfTheServerCanDoThat() {
        connect(0x17, 0);
        submitWatching(OpCode.ADD_WATCH, Watches.Kind.PERSISTENT, "/app/a", other);
        submitWatching(OpCode.ADD_WATCH, Watches.Kind.PERSISTENT_RECURSIVE, "/app/a", one);
        answer(1);
        answer(2);
        unwatch(one);
        assertEquals(0, session.out().size(), "ZooKeeper 3.8 would log errors");

        submitWatching(OpCode.ADD_WATCH, Watches.Kind.PERSISTENT_RECURSIVE, "/app/a", one);
        answer(3);
        change();
        unwatch(one);
        assertRemovalIsSent(4);
    }

    @Test
    void removingOneWatcherDoesNotAffectOthers() {
        connect(0x17, 0);
        watch(one);
        answer(1);
        watch(other);
        unwatch(one);
        assertEquals(0, session.out().size(), "a watch of the same znode is on its way");
        answer(2);
        change();
        assertEquals(List.of(), first);
        assertEquals(List.of(new WatchEvent(WatchEvent.Type.DATA_CHANGED, "/a", 9)), second);
    }

    /** A thread may time out and remove its watcher before the response arrives. */
    @Test
    void aWatchThatIsSetTooLateIsRemovedAtOnce() {
        connect(0x17, 0);
        watch(one);
        unwatch(one);
        assertEquals(0, session.out().size(), "there is no watch yet");
        session.disconnected("cut", 0);
        connect(0x17, 0);
        session.out().clear();
        answer(2);
        assertRemovalIsSent(3);
        change();
        assertEquals(List.of(), first);
    }

    /** Such a server would close the connection. */
    @Test
    void watchRemovalIsNotSentToAServerWithoutContainerSupport() {
        connect(0x17, 0);
        session.submit(call(OpCode.CREATE_CONTAINER, "/app/c"), 0);
        answer(1, 5, ErrorCode.UNIMPLEMENTED, body -> {});
        session.disconnected("closed", 0);
        connect(0x17, 0);
        watch(one);
        answer(2);
        unwatch(one);
        assertEquals(0, session.out().size());
        change();
        assertEquals(List.of(), first);
    }
}
