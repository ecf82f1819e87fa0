package io.zookit.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ChangeStreamTest {
    private final FakeStreamServer server = new FakeStreamServer();
    private final List<String> delivered = new ArrayList<>();
    private final ChangeListener listener = new ChangeListener() {
        @Override
        public void changed(WatchEvent change) {
            delivered.add(change.type() + " " + change.path() + " " + change.zxid());
        }

        @Override
        public void missed(long afterZxid) {
            delivered.add("missed after " + afterZxid);
        }

        @Override
        public void upToDate(long zxid) {
            delivered.add("up to date " + zxid);
        }

        @Override
        public void ended(ClientException why) {
            delivered.add("ended " + why.code());
        }
    };

    @BeforeEach
    void fill() {
        server.create("/a");
        server.create("/a/b");
        server.set("/a/b");
    }

    private ChangeStream open(long since) {
        ChangeStream stream = new ChangeStream("/a", since, listener, server);
        connectAndCatchUp(stream);
        return stream;
    }

    private ChangeStream openUpToDate() {
        ChangeStream stream = open(ChangeStream.FROM_SNAPSHOT);
        delivered.clear();
        return stream;
    }

    private void connectAndCatchUp(ChangeStream stream) {
        stream.served();
        server.answerAll();
    }

    /** Asserts the deliveries since the last call. Each ends with its zxid, which is -1 if it is unknown. */
    private void assertDelivered(String... lines) {
        assertEquals(List.of(lines), delivered);
        delivered.clear();
    }

    @Test
    void deliversInitialStateAndThenChanges() {
        ChangeStream stream = open(ChangeStream.FROM_SNAPSHOT);
        assertDelivered("CREATED /a 1", "CREATED /a/b 2", "DATA_CHANGED /a/b 3", "up to date 3");
        server.create("/a/c");
        server.delete("/a/c");
        assertDelivered("CREATED /a/c 4", "DELETED /a/c 5");
        assertEquals(4, stream.zxid(), "there may be more of the last transaction");
    }

    @Test
    void resumesAfterTheLastDeliveredChange() {
        ChangeStream stream = openUpToDate();
        server.create("/a/c");
        server.disconnect();
        server.alsoCreate("/a/d");
        server.delete("/a/b");
        stream.lost(3);
        assertDelivered("CREATED /a/c 4");
        stream.served();
        server.answer();
        server.set("/a");
        assertDelivered();
        server.answerAll();
        assertDelivered("CREATED /a/d 4", "DELETED /a/b 5", "DATA_CHANGED /a 6", "up to date 6");
        server.set("/a");
        assertDelivered("DATA_CHANGED /a 7");
    }

    @Test
    void transactionInterruptedTwiceIsDeliveredOnce() {
        ChangeStream stream = openUpToDate();
        server.create("/a/c");
        server.alsoCreate("/a/d");
        for (int loss = 0; loss < 2; loss++) {
            server.disconnect();
            stream.lost(3);
            stream.served();
            server.answer();
        }
        server.answerAll();
        assertDelivered("CREATED /a/c 4", "CREATED /a/d 4", "up to date 4");
    }

    @Test
    void changesNoLongerRetainedAreFoundByComparison() {
        ChangeStream stream = openUpToDate();
        server.disconnect();
        server.delete("/a/b");
        server.create("/a/c");
        server.set("/a/c");
        server.create("/a/d");
        server.delete("/a/d");
        server.set("/a");
        server.retainsAfterZxid = 6;
        stream.lost(3);
        connectAndCatchUp(stream);
        assertDelivered(
                "missed after 3",
                "DATA_CHANGED /a 9",
                "DELETED /a/b -1",
                "CREATED /a/c 5",
                "DATA_CHANGED /a/c 6",
                "up to date 9");
    }

    @Test
    void recreatedZnodeIsReportedAsDeletedAndCreated() {
        ChangeStream stream = openUpToDate();
        server.disconnect();
        server.delete("/a/b");
        server.create("/a/b");
        server.retainsAfterZxid = Long.MAX_VALUE;
        stream.lost(3);
        connectAndCatchUp(stream);
        assertDelivered("missed after 3", "DELETED /a/b -1", "CREATED /a/b 5", "up to date 5");
    }

    @Test
    void eventsDuringAComparisonAreDeliveredOnce() {
        ChangeStream stream = new ChangeStream("/a", ChangeStream.FROM_SNAPSHOT, listener, server);
        stream.served();
        server.answer();
        server.set("/a");
        assertDelivered();
        server.answer();
        server.set("/a");
        server.set("/a/b");
        server.create("/a/c");
        assertDelivered("CREATED /a 1", "DATA_CHANGED /a 4", "DATA_CHANGED /a 5", "CREATED /a/c 7");
        server.answerAll();
        assertDelivered("CREATED /a/b 2", "DATA_CHANGED /a/b 6", "up to date 7");
    }

    @Test
    void interruptedComparisonResumesFromDeliveredState() {
        ChangeStream stream = new ChangeStream("/a", ChangeStream.FROM_SNAPSHOT, listener, server);
        stream.served();
        server.answer();
        server.answer();
        assertDelivered("CREATED /a 1");
        server.disconnect();
        server.create("/a/c");
        stream.lost(3);
        connectAndCatchUp(stream);
        assertDelivered("CREATED /a/b 2", "DATA_CHANGED /a/b 3", "CREATED /a/c 4", "up to date 4");
    }

    @Test
    void aChildThatAnInterruptedComparisonHadNotReadIsReportedWhenDeleted() {
        server.retainsAfterZxid = Long.MAX_VALUE;
        ChangeStream stream = new ChangeStream("/a", 3, listener, server);
        stream.served();
        // The watch, the refused replay, and the listing of /a.
        server.answer();
        server.answer();
        server.answer();
        server.disconnect();
        server.delete("/a/b");
        stream.lost(3);
        connectAndCatchUp(stream);
        assertDelivered("missed after 3", "CHILDREN_CHANGED /a 4", "up to date 4");
    }

    @Test
    void anEventWithoutAZxidTriggersARead() {
        server.eventsHaveZxids = false;
        server.retainsAfterZxid = Long.MAX_VALUE;
        openUpToDate();
        server.set("/a");
        server.create("/a/c");
        server.delete("/a/b");
        assertDelivered();
        server.answerAll();
        assertEquals(3, delivered.size(), delivered.toString());
        assertTrue(delivered.containsAll(List.of("DATA_CHANGED /a 4", "CREATED /a/c 5", "DELETED /a/b -1")));
    }

    @Test
    void aStreamThatBeginsLaterNamesWhereChildrenMayBeMissing() {
        open(1);
        assertDelivered("CREATED /a/b 2", "DATA_CHANGED /a/b 3", "up to date 3");
        server.delete("/a/b");
        server.create("/a/c");
        delivered.clear();
        server.retainsAfterZxid = 5;
        open(3);
        assertDelivered(
                "missed after 3", "CHILDREN_CHANGED /a 5", "CREATED /a/c 5", "CHILDREN_CHANGED /a/c 5", "up to date 5");
    }

    @Test
    void resumingAtALaggingServerRepeatsNothing() {
        ChangeStream stream = new ChangeStream("/a", 5, listener, server);
        stream.served();
        server.answer();
        server.create("/a/c");
        server.set("/a/c");
        server.set("/a");
        server.answerAll();
        assertDelivered("DATA_CHANGED /a 6", "up to date 6");
    }

    @Test
    void zxidAheadOfTheEnsembleRestartsTheStream() {
        for (long retainsAfterZxid : new long[] {0, Long.MAX_VALUE}) {
            server.retainsAfterZxid = retainsAfterZxid;
            ChangeStream stream = open(200);
            assertWholeTreeDeliveredAfter(200);
            assertEquals(3, stream.zxid());
        }
        server.set("/a");
        assertDelivered("DATA_CHANGED /a 4");
    }

    @Test
    void zxidThatTheHistorySkippedRestartsTheStream() {
        server.skippedZxid = 2;
        open(2);
        assertWholeTreeDeliveredAfter(2);
    }

    private void assertWholeTreeDeliveredAfter(long unknownZxid) {
        assertDelivered(
                "missed after " + unknownZxid,
                "CREATED /a 1",
                "CHILDREN_CHANGED /a 2",
                "CREATED /a/b 2",
                "DATA_CHANGED /a/b 3",
                "CHILDREN_CHANGED /a/b 2",
                "up to date 3");
    }

    @Test
    void zxidAheadOfAReadOnlyServerWaitsForAQuorum() {
        server.readOnly = true;
        ChangeStream stream = open(4);
        server.set("/a");
        assertDelivered();
        stream.lost(server.disconnect());
        server.set("/a/b");
        connectAndCatchUp(stream);
        assertDelivered("DATA_CHANGED /a/b 5", "up to date 5");
    }

    @Test
    void resumedStreamReportsThatItsRootIsGone() {
        server.deleteAll("/a");
        server.retainsAfterZxid = 4;
        open(3);
        assertDelivered("missed after 3", "DELETED /a -1", "up to date 4");
    }

    @Test
    void aRemovedWatchIsSetAgain() {
        ChangeStream stream = openUpToDate();
        server.disconnect();
        server.set("/a");
        stream.removed();
        server.answerAll();
        assertDelivered("DATA_CHANGED /a 4", "up to date 4");
        assertTrue(server.isWatched());
    }

    @Test
    void throwingListenerReceivesTheNextChange() {
        List<String> paths = new ArrayList<>();
        ChangeStream stream = new ChangeStream(
                "/a",
                0,
                new ChangeListener() {
                    @Override
                    public void changed(WatchEvent change) {
                        paths.add(change.path());
                        throw new AssertionError("as a listener of a test does");
                    }

                    @Override
                    public void missed(long afterZxid) {}
                },
                server);
        connectAndCatchUp(stream);
        assertEquals(List.of("/a", "/a/b", "/a/b"), paths);
    }

    @Test
    void nothingIsDeliveredAfterClose() {
        ChangeStream closed = openUpToDate();
        closed.close();
        assertFalse(server.isWatched());
        closed.end(new ClientException(ErrorCode.SESSION_EXPIRED, "", false, "over"));
        assertDelivered();
        ChangeStream ended = open(3);
        ended.end(new ClientException(ErrorCode.SESSION_EXPIRED, "", false, "over"));
        assertDelivered("up to date 3", "ended SESSION_EXPIRED");
    }

    @Test
    void znodeThatBreaksEveryConnectionEndsTheStream() {
        ChangeStream stream = new ChangeStream("/a", ChangeStream.FROM_SNAPSHOT, listener, server);
        for (int loss = 0; loss < 10; loss++) {
            assertDelivered();
            stream.served();
            server.answer();
            server.disconnect();
            stream.lost(3);
        }
        assertDelivered("ended CONNECTION_LOSS");
    }
}
