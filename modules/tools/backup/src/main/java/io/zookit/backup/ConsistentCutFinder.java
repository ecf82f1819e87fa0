package io.zookit.backup;

import io.zookit.backup.ChangedZnodes.Entry;
import io.zookit.backup.ChangedZnodes.State;
import io.zookit.backup.ConsistentCut.ZnodeState;
import io.zookit.client.AccessList;
import io.zookit.client.Data;
import io.zookit.client.DataTogether;
import io.zookit.model.Acl;
import io.zookit.model.EphemeralOwner;
import io.zookit.model.ErrorCode;
import io.zookit.model.Stat;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds a zxid at which the state of every znode is known, so that a backup is consistent although clients keep
 * writing.
 *
 * <p>Watch events report which znodes have changed, and those znodes are read again in rounds. Each round is one
 * multiRead, so its results belong to a single zxid, which becomes a candidate. A candidate is incomplete if some znode
 * had changed by that zxid but was not read in the round. A later round can supply that znode's state if the znode has
 * not changed again. The first complete candidate is the result ({@link ConsistentCut}). Frequently changing znodes are
 * read in every round, so no candidate lacks them.
 *
 * <p>If a znode is deleted before it is read, all candidates at whose zxid it existed are discarded. To make this rare,
 * several evenly spaced rounds are in flight at once, so that a znode is read soon after it changes.
 */
final class ConsistentCutFinder {
    private static final int ROUND_ZNODES_MAX = 1_000;
    /** Bounds the size of a round's response. */
    private static final long ROUND_BYTES_MAX = 16 * 1024 * 1024;
    /** The maximum number of rounds in flight. */
    private static final int ROUNDS_IN_FLIGHT_MAX = 8;
    /** The maximum number of candidate zxids. */
    private static final int CANDIDATES_MAX = 2 * ROUNDS_IN_FLIGHT_MAX;
    /**
     * The number of rounds after which the search fails. With {@link #ROUNDS_IN_FLIGHT_MAX} rounds in flight, reaching
     * this limit takes many seconds.
     */
    private static final int ROUNDS_MAX = 100_000;

    private final BackupSource source;
    private final ChangedZnodes changed;
    private final ZnodeSpool spool;
    private final String top;
    private final Consumer<ConsistentCut> found;

    private boolean searching;
    private int rounds;
    private int roundsInFlight;
    private long bytesInFlight;
    /** The paths that the rounds in flight will return. */
    private final Set<String> requested = new HashSet<>();

    private long events;
    private long eventsAtLastRound;
    /** The number of events that arrived during the last round. */
    private long eventsPerRound;

    /**
     * @param found receives the result; {@link ChangedZnodes} is paused at that point
     */
    ConsistentCutFinder(
            BackupSource source, ChangedZnodes changed, ZnodeSpool spool, String top, Consumer<ConsistentCut> found) {
        this.source = source;
        this.changed = changed;
        this.spool = spool;
        this.top = top;
        this.found = found;
    }

    void begin() {
        searching = true;
        rounds = 0;
        startRound();
    }

    /** Handles an event that {@link ChangedZnodes} has already received. */
    void event(String path) {
        if (searching) {
            events++;
            requested.remove(path);
            // Space the rounds evenly: start one after each equal share of the events that a round trip takes.
            if (canStartRound() && (events - eventsAtLastRound) * ROUNDS_IN_FLIGHT_MAX > eventsPerRound) {
                startRound();
            }
        }
    }

    private boolean canStartRound() {
        return roundsInFlight == 0 || (roundsInFlight < ROUNDS_IN_FLIGHT_MAX && bytesInFlight < ROUND_BYTES_MAX);
    }

    private void startRound() {
        if (++rounds > ROUNDS_MAX) {
            throw new BackupException(
                    "Znodes are created and deleted faster than they can be read, so no consistent zxid was"
                            + " found. Run the backup closer to the servers, or under lower write load.");
        }
        Set<String> selected = new LinkedHashSet<>();
        long bytes = addToRound(changed.unread(), requested, 0, selected);
        long roundBytes = addToRound(changed.hotPaths(), Set.of(), bytes, selected);
        requested.addAll(selected);
        // If nothing has changed, read the root of the subtree just to get a zxid.
        List<String> paths = selected.isEmpty() ? List.of(top) : List.copyOf(selected);
        Map<String, AccessList> acls = new HashMap<>();
        for (String path : paths) {
            Entry entry = changed.find(path);
            if (entry != null && !entry.knowsAcl()) {
                source.accessList(path, list -> {
                    if (list != null) {
                        acls.put(path, list);
                    }
                });
            }
        }
        long eventsBefore = events;
        eventsAtLastRound = events;
        roundsInFlight++;
        bytesInFlight += roundBytes;
        source.multiRead(paths, response -> {
            roundsInFlight--;
            bytesInFlight -= roundBytes;
            if (searching) {
                eventsPerRound = events - eventsBefore;
                completeRound(
                        new Round(paths, acls, Objects.requireNonNull(response, "the multi-read response is missing")));
            }
        });
    }

    /**
     * Adds paths to a round until the round is full, skipping those in {@code excluded}. Returns the estimated data size
     * of the round.
     */
    private long addToRound(Collection<String> paths, Set<String> excluded, long bytes, Set<String> selected) {
        long sum = bytes;
        long pathChars = selected.stream().mapToLong(String::length).sum();
        for (String path : paths) {
            if (!excluded.contains(path) && !selected.contains(path)) {
                Entry entry = changed.find(path);
                long size = entry == null ? 0 : entry.estimatedBytes();
                pathChars += path.length();
                boolean tooLong = sum + size > ROUND_BYTES_MAX || pathChars > BackupSource.MULTI_READ_PATH_CHARS_MAX;
                if (selected.size() >= ROUND_ZNODES_MAX || (tooLong && !selected.isEmpty())) {
                    return sum;
                }
                sum += size;
                selected.add(path);
            }
        }
        return sum;
    }

    private void completeRound(Round round) {
        for (int i = 0; i < round.requested().size(); i++) {
            String path = round.requested().get(i);
            requested.remove(path);
            recordRead(path, round, round.data(i));
        }
        List<ConsistentCut> candidates = changed.candidates();
        candidates.removeIf(ConsistentCut::isLost);
        if (changed.unread().size() <= ROUND_ZNODES_MAX) {
            if (candidates.size() == CANDIDATES_MAX) {
                candidates.removeFirst();
            }
            candidates.add(new ConsistentCut(changed, round.response().zxid()));
        }
        for (ConsistentCut cut : candidates) {
            if (cut.isWhole()) {
                searching = false;
                requested.clear();
                candidates.clear();
                changed.pause();
                found.accept(cut);
                return;
            }
        }
        if (roundsInFlight == 0 || (changed.unread().size() - requested.size() > ROUND_ZNODES_MAX && canStartRound())) {
            startRound();
        }
    }

    /**
     * Records the state of a znode, and supplies it to the candidates that lack it. A candidate is discarded if the
     * znode may have changed since its zxid. An ephemeral znode counts as absent.
     */
    private void recordRead(String path, Round round, @Nullable Data data) {
        Entry entry = changed.find(path);
        if (entry == null) {
            return;
        }
        if (data == null || EphemeralOwner.isSession(data.stat().ephemeralOwner())) {
            for (ConsistentCut cut : changed.candidates()) {
                if (cut.misses(path)) {
                    if (data == null || data.stat().czxid() > cut.zxid()) {
                        cut.lose();
                    } else {
                        cut.found(path, ZnodeState.ABSENT);
                    }
                }
            }
            changed.absent(path);
            return;
        }
        if (entry.matchesLastRead(data.stat())) {
            return;
        }
        List<Acl> cachedAcl = entry.acl(data.stat());
        List<Acl> acl = cachedAcl == null ? round.acl(path, data.stat()) : cachedAcl;
        if (acl == null) {
            changed.markStale(path);
            return;
        }
        ZnodeRead reading = ZnodeRead.of(path, data, acl);
        long offset = spool.addLater(reading);
        // ACL changes trigger no event, so a newly read ACL is known to be valid for earlier zxids only if the ACL
        // version is still 0.
        boolean aclIsValid = cachedAcl != null || data.stat().aversion() == 0;
        for (ConsistentCut cut : changed.candidates()) {
            if (cut.misses(path)) {
                if (aclIsValid
                        && data.stat().czxid() <= cut.zxid()
                        && data.stat().mzxid() <= cut.zxid()) {
                    cut.found(path, new ZnodeState(State.PRESENT, offset));
                } else {
                    cut.lose();
                }
            }
        }
        changed.present(reading, offset);
    }

    /** The paths of one round and its responses. */
    private record Round(List<String> requested, Map<String, AccessList> acls, DataTogether response) {
        @Nullable
        Data data(int index) {
            DataTogether.Part part = response.parts().get(index);
            return part.error() == ErrorCode.OK ? part.data() : null;
        }

        /** Returns the ACL that was read just before the round, if it matches the stat. */
        @Nullable
        List<Acl> acl(String path, Stat stat) {
            AccessList list = acls.get(path);
            return list != null
                            && list.stat().czxid() == stat.czxid()
                            && list.stat().aversion() == stat.aversion()
                    ? list.entries()
                    : null;
        }
    }
}
