package io.zookit.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs random histories with disconnects at any time. Replaying a stream's changes must yield the server's tree. */
@Tag("slow")
class ChangeStreamHistoryTest {
    private static final int HISTORIES = 2_000;
    private static final List<String> PATHS =
            List.of("/a", "/a/b", "/a/b/c", "/a/b/c/d", "/a/b/e", "/a/f", "/a/f/g", "/a/h");

    private interface ServerSetup {
        void configure(FakeStreamServer server, Random random);
    }

    @Test
    void streamIsCorrectWhenServerRetainsAllMissedChanges() {
        checkAllHistories((server, random) -> server.retainsAfterZxid = 0);
    }

    @Test
    void streamIsCorrectWhenServerDiscardsChanges() {
        checkAllHistories((server, random) -> server.retainsAfterZxid = random.nextInt(40));
    }

    @Test
    void streamIsCorrectWhenServerRetainsNoChanges() {
        checkAllHistories((server, random) -> server.retainsAfterZxid = Long.MAX_VALUE);
    }

    @Test
    void streamIsCorrectWhenEventsHaveNoZxids() {
        checkAllHistories((server, random) -> {
            server.retainsAfterZxid = Long.MAX_VALUE;
            server.eventsHaveZxids = false;
        });
    }

    private static void checkAllHistories(ServerSetup setup) {
        for (long seed = 0; seed < HISTORIES; seed++) {
            Random random = new Random(seed);
            FakeStreamServer server = new FakeStreamServer();
            setup.configure(server, random);
            List<WatchEvent> delivered = new ArrayList<>();
            try {
                runHistory(server, random, delivered);
                assertEquals(server.zxidsByPath(), replayZxids(delivered));
            } catch (AssertionError failure) {
                throw new AssertionError("seed " + seed + ", received " + delivered, failure);
            }
        }
    }

    private static void runHistory(FakeStreamServer server, Random random, List<WatchEvent> delivered) {
        server.create("/a");
        ChangeStream stream =
                new ChangeStream("/a", ChangeStream.FROM_SNAPSHOT, new RecordingListener(delivered), server);
        stream.served();
        for (int step = 0; step < 60; step++) {
            int action = random.nextInt(20);
            if (action == 0) {
                long settled = server.disconnect();
                stream.lost(settled);
                for (int missed = random.nextInt(6); missed > 0; missed--) {
                    change(server, random);
                }
                stream.served();
            } else if (action < 10) {
                server.answerOne();
            } else {
                change(server, random);
            }
        }
        server.answerAll();
    }

    private static void change(FakeStreamServer server, Random random) {
        String path = PATHS.get(random.nextInt(PATHS.size()));
        if (!server.has(path)) {
            server.createWithParents(path);
        } else if (random.nextInt(3) == 0) {
            server.set(path);
        } else {
            server.deleteAll(path);
        }
    }

    private static Map<String, List<Long>> replayZxids(List<WatchEvent> delivered) {
        Map<String, List<Long>> zxidsByPath = new HashMap<>();
        for (WatchEvent change : delivered) {
            String path = change.path();
            switch (change.type()) {
                case CREATED ->
                    assertNull(zxidsByPath.put(path, List.of(change.zxid(), change.zxid())), change::toString);
                case DELETED -> assertNotNull(zxidsByPath.remove(path), change::toString);
                case DATA_CHANGED -> {
                    List<Long> before = zxidsByPath.get(path);
                    assertNotNull(before, change::toString);
                    zxidsByPath.put(path, List.of(before.get(0), change.zxid()));
                }
                default -> throw new AssertionError("unexpected event:  " + change);
            }
        }
        return zxidsByPath;
    }

    private record RecordingListener(List<WatchEvent> changes) implements ChangeListener {
        @Override
        public void changed(WatchEvent change) {
            changes.add(change);
        }

        @Override
        public void missed(long afterZxid) {}

        @Override
        public void ended(ClientException why) {
            throw new AssertionError("the stream ends", why);
        }
    }
}
