package io.zookit.subtree;

import io.zookit.model.EphemeralOwner;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Returns a subtree to an earlier state of the same ensemble while its clients keep working. What they write after this
 * object was created is never replaced, so a user can take time to confirm a dry run. Not thread-safe.
 */
public final class SubtreeRecovery {
    /** The kinds of change that a recovery may make. */
    public enum Mode {
        /** Creates missing znodes. */
        CREATE_MISSING,
        /** Also replaces data and ACLs. */
        OVERWRITE,
        /** Also deletes newer znodes, except ephemeral ones and their ancestors. */
        MIRROR
    }

    /**
     * An earlier state.
     *
     * @param ancestors znodes that are created if they are missing, but never changed
     * @param zxid the last transaction that the state reflects
     * @param versionMargin the amount added to the data version of each created znode that was ever modified
     */
    public record Source(List<SavedZnode> znodes, List<SavedZnode> ancestors, long zxid, int versionMargin) {}

    private final ZnodeSession session;
    private final Source source;
    private final Mode mode;
    private final int counterMargin;
    private final Baseline baseline;
    private final Set<String> restoredPaths;
    private List<String> warnings = List.of();

    /** Creates a recovery without a margin for the counters, which suits znodes as they were when they were deleted. */
    public SubtreeRecovery(ZnodeSession session, Source source, Mode mode) {
        this(session, source, mode, 0);
    }

    /**
     * @param session must have no chroot
     * @param counterMargin the amount added to the sequence counter of each znode that has been deleted since the earlier state
     */
    public SubtreeRecovery(ZnodeSession session, Source source, Mode mode, int counterMargin) {
        this.counterMargin = counterMargin;
        this.session = session;
        this.source = source;
        this.mode = mode;
        this.baseline = new Baseline(session.sync(), source.zxid());
        this.restoredPaths = source.znodes().stream().map(SavedZnode::path).collect(Collectors.toSet());
    }

    /**
     * Restores the subtree, or only reports what that would do. Can be repeated after a failure.
     *
     * @return the reasons why the result is incomplete
     * @throws SubtreeException if the server rejects all further writes
     */
    public List<String> run(boolean dryRun, Report report) {
        session.sync();
        WriteOptions.Mode writeMode =
                mode == Mode.CREATE_MISSING ? WriteOptions.Mode.CREATE_MISSING : WriteOptions.Mode.OVERWRITE;
        SubtreeWriter writer = new SubtreeWriter(
                session, new WriteOptions(writeMode, true, source.versionMargin(), dryRun), baseline, report);
        List<SavedZnode> all = Stream.concat(source.ancestors().stream(), source.znodes().stream())
                .sorted(Comparator.comparing(SavedZnode::path))
                .toList();
        for (SavedZnode znode : all) {
            if (restoredPaths.contains(znode.path())) {
                writer.write(znode);
            } else {
                writer.createAncestor(znode);
            }
        }
        writer.flush();
        if (mode != Mode.CREATE_MISSING) {
            source.znodes().stream()
                    .map(SavedZnode::path)
                    .filter(path -> path.equals(ZnodePath.ROOT) || !restoredPaths.contains(ZnodePath.parent(path)))
                    .forEach(top -> handleNewer(top, writer, report));
            writer.flush();
        }
        List<String> notes = new ArrayList<>(
                report.notes(
                        "To replace persistent znodes, use zkTool.sh undelete --overwrite, or recover without --missing-only. To keep both, use export and restore --path."));
        if (!dryRun) {
            notes.addAll(raiseCounters(all));
        }
        notes.addAll(report.versionWarnings());
        return notes;
    }

    private List<String> raiseCounters(List<SavedZnode> all) {
        CounterAdvance counters = CounterAdvance.afterRestore(session, CounterAdvance.BUDGET);
        Predicate<SavedZnode> isParent = znode -> znode.nextNumber() > 0 || !restoredPaths.contains(znode.path());
        Map<String, Reply<Stat>> parents = new HashMap<>();
        session.stats(all.stream().filter(isParent).map(SavedZnode::path).toList())
                .forEachRemaining(reply -> parents.put(reply.path(), reply));
        for (SavedZnode znode : all) {
            Reply<Stat> reply = parents.get(znode.path());
            Stat live = reply == null ? null : reply.ifReadable();
            // Restoring a subtree does not require the permission to read its ancestors.
            if (restoredPaths.contains(znode.path()) || live != null) {
                // The counter of a znode that was never deleted is still above all the names that it has issued.
                counters.add(znode, live != null && live.czxid() > source.zxid() ? counterMargin : 0);
            }
        }
        counters.finish();
        warnings = counters.unsupportedMargins();
        List<String> notes = new ArrayList<>(counters.notes("Check the permissions and the quota, and try again."));
        notes.addAll(counters.lostMargins());
        return notes;
    }

    /** Returns what the last run has omitted because the servers do not support it. The result is complete regardless. */
    public List<String> warnings() {
        return warnings;
    }

    /** Deletes or reports the znodes that are not part of the earlier state. */
    private void handleNewer(String top, SubtreeWriter writer, Report report) {
        Deque<Reply<Stat>> childrenFirst = new ArrayDeque<>();
        LiveSubtree.forEach(session, top, znode -> {
            if (!restoredPaths.contains(znode.path())) {
                childrenFirst.push(znode);
            }
        });
        Set<String> ancestorsOfEphemerals = new HashSet<>();
        for (Reply<Stat> znode : childrenFirst) {
            String path = znode.path();
            Stat stat = znode.value();
            if (stat != null && EphemeralOwner.isSession(stat.ephemeralOwner())) {
                ancestorsOfEphemerals.add(ZnodePath.parent(path));
            } else if (mode != Mode.MIRROR) {
                report.add(Action.KEEP_NEWER, path);
            } else if (ancestorsOfEphemerals.contains(path)) {
                ancestorsOfEphemerals.add(ZnodePath.parent(path));
                report.add(Action.KEEP_NEWER, path);
            } else if (stat == null) {
                report.add(Action.DENIED, path, znode.error());
            } else {
                writer.delete(path, stat);
            }
        }
    }
}
