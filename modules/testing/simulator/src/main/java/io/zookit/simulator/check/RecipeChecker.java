package io.zookit.simulator.check;

import io.zookit.model.Txn;
import io.zookit.model.ZnodePath;
import io.zookit.simulator.storage.StoredTxn;
import io.zookit.wire.JuteReader;
import io.zookit.wire.LoggedTxn;
import io.zookit.wire.TxnCodec;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Checks that the results of the client recipes are consistent with each other and with the committed transactions. A
 * client is a <em>certain</em> holder of a lock, a leadership or a queue item while its recipe reports that the session
 * cannot have expired.
 *
 * <ul>
 *   <li>R1: at any instant, a resource with a certain exclusive holder has no other certain holder.
 *   <li>R2: fencing tokens increase from holder to holder.
 *   <li>R3: no client is a certain holder after the end of its session was committed.
 *   <li>R4: an acknowledged item is stored once, delivered at least once and completed at most once. A rejected item is never stored.
 *   <li>R5: numbers are unique and increase, and no two calls of {@code publish} return the same version.
 * </ul>
 */
public final class RecipeChecker {
    /**
     * The holder of a lock, a leadership or a queue item.
     *
     * @param certain returns what the recipe's {@code isCertain()} would return now; this supplier is also evaluated
     *     while the process is paused and after the resource was released
     */
    public record Holder(String resource, boolean exclusive, long token, BooleanSupplier certain) {}

    private final CommittedHistory history;
    private final String queue;
    private int scanned;

    private final List<Holder> holders = new ArrayList<>();
    /** By resource, the holder with the highest token among those that were ever certain. */
    private final Map<String, Holder> newest = new HashMap<>();

    private final Map<String, Holder> newestExclusive = new HashMap<>();
    private final Set<Long> endedSessions = new HashSet<>();

    /** The items in the queue, by path. */
    private final Map<String, String> queued = new HashMap<>();

    private final Set<String> stored = new HashSet<>();
    private final Set<String> rejected = new HashSet<>();
    private final Set<String> delivered = new HashSet<>();
    private final Set<String> completed = new HashSet<>();
    private final Map<String, Long> deletingSessions = new HashMap<>();

    private final Set<Integer> numbers = new HashSet<>();
    private final Set<Integer> publishedVersions = new HashSet<>();
    private int highestNumber;

    /**
     * @param queue the path of the work queue, whose items have unique data
     */
    public RecipeChecker(CommittedHistory history, String queue) {
        this.history = history;
        this.queue = queue;
    }

    /** Processes new transactions and checks all holders. Call this after every step. */
    public void check() {
        scan();
        if (holders.isEmpty()) {
            return;
        }
        List<Holder> certain =
                holders.stream().filter(each -> each.certain().getAsBoolean()).toList();
        for (Holder holder : certain) {
            for (Holder other : certain) {
                if (holder != other && holder.exclusive() && holder.resource().equals(other.resource())) {
                    throw new Violation(
                            "R1",
                            holder.resource() + " has two certain holders, with tokens " + holder.token() + " and "
                                    + other.token());
                }
            }
        }
        certain.forEach(this::checkToken);
    }

    private void checkToken(Holder holder) {
        Holder before = (holder.exclusive() ? newest : newestExclusive).get(holder.resource());
        if (before != null && before != holder && before.token() >= holder.token()) {
            throw new Violation(
                    "R2", holder.resource() + " is held with token " + holder.token() + " after " + before.token());
        }
        newest.merge(holder.resource(), holder, (one, other) -> one.token() > other.token() ? one : other);
        if (holder.exclusive()) {
            newestExclusive.put(holder.resource(), holder);
        }
    }

    /** Starts to check a holder. */
    public void add(Holder holder) {
        holders.add(holder);
    }

    /** Stops checking a holder. */
    public void remove(Holder holder) {
        holders.remove(holder);
    }

    /** Checks a session that its client reports as certain. */
    public void certain(long sessionId) {
        if (endedSessions.contains(sessionId)) {
            throw new Violation("R3", "session 0x" + Long.toHexString(sessionId) + " is certain after it has ended");
        }
    }

    /** Checks a {@code put} that returned. */
    public void acknowledged(String item) {
        scan();
        requireOfItem(stored.contains(item), item, "was acknowledged but not stored");
    }

    /** Checks a {@code put} that failed and reported that the item was not stored. */
    public void rejected(String item) {
        scan();
        rejected.add(item);
        requireOfItem(!stored.contains(item), item, "was rejected but stored");
    }

    /** Checks an item that {@code take} returned. */
    public void delivered(String item) {
        scan();
        requireOfItem(stored.contains(item), item, "was delivered but not stored");
        delivered.add(item);
    }

    /**
     * Checks the result of {@code done}.
     *
     * @param released whether the consumer had closed the item before
     */
    public void done(String item, long sessionId, boolean released, boolean result) {
        scan();
        boolean deleted = Long.valueOf(sessionId).equals(deletingSessions.get(item));
        requireOfItem(!(released && deleted), item, "was completed by a consumer that had released it");
        requireOfItem(result == deleted, item, "was " + (deleted ? "" : "not ") + "deleted, but done() is " + result);
        requireOfItem(!result || completed.add(item), item, "was completed twice");
    }

    /** Returns whether every stored item has been delivered and deleted. */
    public boolean isQueueEmpty() {
        scan();
        return queued.isEmpty();
    }

    /** Returns the highest number so far. A call that starts now must return a higher one. */
    public int highestNumber() {
        return highestNumber;
    }

    /** Checks a result of {@code Numbers.next}. */
    public void number(int number, int highestBeforeCall) {
        if (!numbers.add(number) || number <= highestBeforeCall) {
            throw new Violation("R5", "number " + number + " is repeated or not above " + highestBeforeCall);
        }
        highestNumber = Math.max(highestNumber, number);
    }

    /** Checks the version that {@code publish} returned for an increment. */
    public void published(int version) {
        if (!publishedVersions.add(version)) {
            throw new Violation("R5", "two increments were both published as version " + version);
        }
    }

    private void scan() {
        List<StoredTxn> txns = history.txns();
        while (scanned < txns.size()) {
            LoggedTxn logged = TxnCodec.read(JuteReader.of(txns.get(scanned++).record()));
            apply(logged.header().sessionId(), logged.txn());
        }
    }

    private void apply(long sessionId, Txn txn) {
        if (txn instanceof Txn.CloseSession) {
            endedSessions.add(sessionId);
        } else if (txn instanceof Txn.Multi multi && !multi.isRejected()) {
            multi.parts().forEach(part -> apply(sessionId, part));
        } else if (txn instanceof Txn.Create create
                && create.data() != null
                && ZnodePath.parent(create.path()).equals(queue)) {
            String item = new String(create.data(), StandardCharsets.UTF_8);
            requireOfItem(stored.add(item), item, "was stored twice");
            requireOfItem(!rejected.contains(item), item, "was rejected but stored");
            queued.put(create.path(), item);
        } else if (txn instanceof Txn.Delete delete) {
            String item = queued.remove(delete.path());
            if (item != null) {
                requireOfItem(delivered.contains(item), item, "was deleted but never delivered");
                deletingSessions.put(item, sessionId);
            }
        }
    }

    private static void requireOfItem(boolean holds, String item, String problem) {
        if (!holds) {
            throw new Violation("R4", "item " + item + " " + problem);
        }
    }
}
