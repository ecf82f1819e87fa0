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
        stream.served();
        server.answerAll();
        return stream;
    }

    private void expect(String... lines) {
        assertEquals(List.of(lines), delivered);
        delivered.clear();
    }

    @Test
    void deliversInitialStateAndThenChanges() {
        ChangeStream stream = open(ChangeStream.FROM_SNAPSHOT);
        expect("CREATED /a 1", "CREATED /a/b 2", "DATA_CHANGED /a/b 3", "up to date 3");
        server.create("/a/c");
        server.delete("/a/c");
        expect("CREATED /a/c 4", "DELETED /a/c 5");
        assertEquals(4, stream.zxid(), "there may be more of the last transaction");
    }

    @Test
    void resumesAfterTheLastDeliveredChange() {
        ChangeStream stream = open(ChangeStream.FROM_SNAPSHOT);
        delivered.clear();
        server.create("/a/c");
        server.cut();
        server.alsoCreate("/a/d");
        server.delete("/a/b");
        stream.lost(3);
        expect("CREATED /a/c 4");
        stream.served();
        server.answer();
        server.set("/a");
        expect();
        server.answerAll();
        expect("CREATED /a/d 4", "DELETED /a/b 5", "DATA_CHANGED /a 6", "up to date 6");
        server.set("/a");
        expect("DATA_CHANGED /a 7");
    }

    @Test
    void transactionInterruptedTwiceIsDeliveredOnce() {
        ChangeStream stream = open(ChangeStream.FROM_SNAPSHOT);
        delivered.clear();
        server.create("/a/c");
        server.alsoCreate("/a/d");
        for (int loss = 0; loss < 2; loss++) {
            server.cut();
            stream.lost(3);
            stream.served();
            server.answer();
        }
        server.answerAll();
        expect("CREATED /a/c 4", "CREATED /a/d 4", "up to date 4");
    }

    @Test
    void changesNoLongerRetainedAreFoundByComparison() {
        ChangeStream stream = open(ChangeStream.FROM_SNAPSHOT);
        delivered.clear();
        server.cut();
        server.delete("/a/b");
        server.create("/a/c");
        server.set("/a/c");
        server.create("/a/d");
        server.delete("/a/d");
        server.set("/a");
        server.knownAfter = 6;
        stream.lost(3);
        stream.served();
        server.answerAll();
        expect(
                "missed after 3",
                "DATA_CHANGED /a 9",
                "DELETED /a/b -1",
                "CREATED /a/c 5",
                "DATA_CHANGED /a/c 6",
                "up to date 9");
    }

    @Test
    void recreatedZnodeIsReportedAsDeletedAndCreated() {
        ChangeStream stream = open(ChangeStream.FROM_SNAPSHOT);
        delivered.clear();
        server.cut();
        server.delete("/a/b");
        server.create("/a/b");
        server.knownAfter = Long.MAX_VALUE;
        stream.lost(3);
        stream.served();
        server.answerAll();
        expect("missed after 3", "DELETED /a/b -1", "CREATED /a/b 5", "up to date 5");
    }

    @Test
    void eventsDuringAComparisonAreDeliveredOnce() {
        ChangeStream stream = new ChangeStream("/a", ChangeStream.FROM_SNAPSHOT, listener, server);
        stream.served();
        server.answer();
        server.set("/a");
        expect();
        server.answer();
        server.set("/a");
        server.set("/a/b");
        server.create("/a/c");
        expect("CREATED /a 1", "DATA_CHANGED /a 4", "DATA_CHANGED /a 5", "CREATED /a/c 7");
        server.answerAll();
        expect("CREATED /a/b 2", "DATA_CHANGED /a/b 6", "up to date 7");
    }

    @Test
    void interruptedComparisonResumesFromDeliveredState() {
        ChangeStream stream = new ChangeStream("/a", ChangeStream.FROM_SNAPSHOT, listener, server);
        stream.served();
        server.answer();
        server.answer();
        expect("CREATED /a 1");
        server.cut();
        server.create("/a/c");
        stream.lost(3);
        stream.served();
        server.answerAll();
        expect("CREATED /a/b 2", "DATA_CHANGED /a/b 3", "CREATED /a/c 4", "up to date 4");
    }

    @Test
    void aChildThatAnInterruptedComparisonHadNotReadIsReportedWhenDeleted() {
        server.knownAfter = Long.MAX_VALUE;
        ChangeStream stream = new ChangeStream("/a", 3, listener, server);
        stream.served();
        // The watch, the refused replay, and the listing of /a.
        server.answer();
        server.answer();
        server.answer();
        server.cut();
        server.delete("/a/b");
        stream.lost(3);
        stream.served();
        server.answerAll();
        expect("missed after 3", "CHILDREN_CHANGED /a 4", "up to date 4");
    }

    @Test
    void anEventWithoutAZxidTriggersARead() {
        server.eventsHaveZxids = false;
        server.knownAfter = Long.MAX_VALUE;
        open(ChangeStream.FROM_SNAPSHOT);
        delivered.clear();
        server.set("/a");
        server.create("/a/c");
        server.delete("/a/b");
        expect();
        server.answerAll();
        assertEquals(3, delivered.size(), delivered.toString());
        assertTrue(delivered.containsAll(List.of("DATA_CHANGED /a 4", "CREATED /a/c 5", "DELETED /a/b -1")));
    }

    @Test
    void aStreamThatBeginsLaterNamesWhereChildrenMayBeMissing() {
        open(1);
        expect("CREATED /a/b 2", "DATA_CHANGED /a/b 3", "up to date 3");
        server.delete("/a/b");
        server.create("/a/c");
        delivered.clear();
        server.knownAfter = 5;
        open(3);
        expect("missed after 3", "CHILDREN_CHANGED /a 5", "CREATED /a/c 5", "CHILDREN_CHANGED /a/c 5", "up to date 5");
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
        expect("DATA_CHANGED /a 6", "up to date 6");
    }

    @Test
    void zxidAheadOfTheEnsembleRestartsTheStream() {
        for (long knownAfter : new long[] {0, Long.MAX_VALUE}) {
            server.knownAfter = knownAfter;
            ChangeStream stream = open(200);
            expectWholeTreeAfter(200);
            assertEquals(3, stream.zxid());
        }
        server.set("/a");
        expect("DATA_CHANGED /a 4");
    }

    @Test
    void zxidThatTheHistorySkippedRestartsTheStream() {
        server.skipped = 2;
        open(2);
        expectWholeTreeAfter(2);
    }

    private void expectWholeTreeAfter(long foreign) {
        expect(
                "missed after " + foreign,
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
        expect();
        stream.lost(server.cut());
        server.set("/a/b");
        stream.served();
        server.answerAll();
        expect("DATA_CHANGED /a/b 5", "up to date 5");
    }

    @Test
    void resumedStreamReportsThatItsRootIsGone() {
        server.deleteAll("/a");
        server.knownAfter = 4;
        open(3);
        expect("missed after 3", "DELETED /a -1", "up to date 4");
    }

    @Test
    void aRemovedWatchIsSetAgain() {
        ChangeStream stream = open(ChangeStream.FROM_SNAPSHOT);
        delivered.clear();
        server.cut();
        server.set("/a");
        stream.removed();
        server.answerAll();
        expect("DATA_CHANGED /a 4", "up to date 4");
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
        stream.served();
        server.answerAll();
        assertEquals(List.of("/a", "/a/b", "/a/b"), paths);
    }

    @Test
    void nothingIsDeliveredAfterClose() {
        ChangeStream closed = open(ChangeStream.FROM_SNAPSHOT);
        delivered.clear();
        closed.close();
        assertFalse(server.isWatched());
        closed.end(new ClientException(ErrorCode.SESSION_EXPIRED, "", false, "over"));
        expect();
        ChangeStream ended = open(3);
        ended.end(new ClientException(ErrorCode.SESSION_EXPIRED, "", false, "over"));
        expect("up to date 3", "ended SESSION_EXPIRED");
    }

    @Test
    void znodeThatBreaksEveryConnectionEndsTheStream() {
        ChangeStream stream = new ChangeStream("/a", ChangeStream.FROM_SNAPSHOT, listener, server);
        for (int loss = 0; loss < 10; loss++) {
            expect();
            stream.served();
            server.answer();
            server.cut();
            stream.lost(3);
        }
        expect("ended CONNECTION_LOSS");
    }
}
