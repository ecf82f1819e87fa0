package io.zookit.assembly.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Waiting;
import io.zookit.client.BlockingClient;
import io.zookit.client.ChangeListener;
import io.zookit.client.ClientException;
import io.zookit.client.WatchEvent;
import io.zookit.model.Stat;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Records the changes from a stream. Replaying them must yield the current znodes and their versions, which shows that
 * no change was lost or duplicated.
 */
final class ChangeLedger implements ChangeListener {
    private static final long NOT_YET = -1;

    private final List<WatchEvent> changes = Collections.synchronizedList(new ArrayList<>());
    private final List<Long> gaps = Collections.synchronizedList(new ArrayList<>());
    private volatile long upTo = NOT_YET;
    private volatile ClientException end;

    /** The state of a znode according to the changes. */
    record Known(long czxid, long mzxid, int version) {
        private Known withoutVersion() {
            return new Known(czxid, mzxid, 0);
        }
    }

    @Override
    public void changed(WatchEvent change) {
        changes.add(change);
    }

    @Override
    public void missed(long afterZxid) {
        gaps.add(afterZxid);
    }

    @Override
    public void upToDate(long zxid) {
        upTo = zxid;
    }

    @Override
    public void ended(ClientException why) {
        end = why;
    }

    /** Returns the number of gaps that the stream has reported. */
    int gaps() {
        return gaps.size();
    }

    ClientException end() {
        return end;
    }

    List<WatchEvent> changes() {
        synchronized (changes) {
            return List.copyOf(changes);
        }
    }

    /** Waits until the stream has reported a znode. */
    void await(String path) throws Exception {
        Waiting.until(
                () -> changes().stream().anyMatch(change -> change.path().equals(path)),
                () -> "the stream tells of " + path + "; it has told of " + changes.size() + " changes, up to date at "
                        + Long.toHexString(upTo) + ", ended by " + end);
    }

    /** Checks that each change was delivered exactly once. */
    void verify(BlockingClient zk, String root) {
        assertEquals(there(zk, root), played(true));
    }

    /** Returns whether the replayed changes match the server's znodes, ignoring versions. */
    boolean knowsAll(BlockingClient zk, String root) {
        Map<String, Known> there = there(zk, root);
        there.replaceAll((path, each) -> each.withoutVersion());
        Map<String, Known> played = played(false);
        played.replaceAll((path, each) -> each.withoutVersion());
        return there.equals(played);
    }

    /**
     * Replays the changes, and returns the resulting znodes.
     *
     * @param each whether every change must occur exactly once
     */
    private Map<String, Known> played(boolean each) {
        Map<String, Known> known = new HashMap<>();
        Set<WatchEvent> once = new HashSet<>();
        long last = 0;
        for (WatchEvent change : changes()) {
            if (each) {
                assertTrue(once.add(change), () -> "twice: " + change);
                assertTrue(change.zxid() >= last, () -> "too late: " + change);
                last = change.zxid();
            }
            Known before = known.get(change.path());
            switch (change.type()) {
                case CREATED -> {
                    assertEquals(null, before, () -> "created again: " + change);
                    known.put(change.path(), new Known(change.zxid(), change.zxid(), 0));
                }
                case DATA_CHANGED -> {
                    assertTrue(before != null, () -> "changed before it was there: " + change);
                    known.put(change.path(), new Known(before.czxid(), change.zxid(), before.version() + 1));
                }
                case DELETED -> assertTrue(known.remove(change.path()) != null, () -> "was not there: " + change);
                default -> throw new AssertionError("not asked for: " + change);
            }
        }
        return known;
    }

    private static Map<String, Known> there(BlockingClient zk, String root) {
        Map<String, Known> there = new HashMap<>();
        read(zk, root, there);
        return there;
    }

    private static void read(BlockingClient zk, String path, Map<String, Known> there) {
        Stat stat = zk.stat(path, null).orElseThrow();
        there.put(path, new Known(stat.czxid(), stat.mzxid(), stat.version()));
        for (String name : zk.children(path)) {
            read(zk, path + "/" + name, there);
        }
    }
}
