package io.zookit.shell;

import io.zookit.export.SubtreeEntry;
import io.zookit.model.Stat;
import io.zookit.subtree.Action;
import io.zookit.subtree.Baseline;
import io.zookit.subtree.CounterAdvance;
import io.zookit.subtree.PathStack;
import io.zookit.subtree.Report;
import io.zookit.subtree.SavedZnode;
import io.zookit.subtree.SubtreeWriter;
import io.zookit.subtree.WriteOptions;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Passes the differences between two subtrees to a {@link SubtreeWriter}, for {@code cp} and {@code mirror}. */
final class Transfer {
    private final Subtree source;
    private final ClusterSubtree target;
    private final AclCheck acls;
    private final boolean withAcl;
    private final boolean isDryRun;
    private final Report report;
    private final SubtreeWriter writer;
    private final CounterAdvance counters;

    /** The znodes that exist only in the target, and their stats. */
    private final PathStack surplus = new PathStack();

    private final Deque<Stat> surplusStats = new ArrayDeque<>();

    Transfer(Subtree source, ClusterSubtree target, boolean overwrites, boolean withAcl) {
        this(source, target, overwrites, withAcl, new Report(), null);
    }

    /** @param preview if present, nothing is written, and it receives the counters that would be raised */
    Transfer(
            Subtree source,
            ClusterSubtree target,
            boolean overwrites,
            boolean withAcl,
            Report report,
            CounterAdvance.@Nullable Preview preview) {
        this.isDryRun = preview != null;
        this.report = report;
        this.source = source;
        this.acls = new AclCheck(source, target);
        this.target = target;
        this.withAcl = withAcl;
        WriteOptions.Mode mode = overwrites ? WriteOptions.Mode.OVERWRITE : WriteOptions.Mode.CREATE_MISSING;
        this.writer = new SubtreeWriter(
                target.session(), new WriteOptions(mode, withAcl, 0, isDryRun), Baseline.whenRead(), report);
        this.counters = preview == null
                ? CounterAdvance.duringCopy(target.session(), writer)
                : CounterAdvance.dryRun(target.session(), preview);
    }

    /**
     * Creates and changes znodes until the target contains the source.
     *
     * @throws CommandException if a znode was not written
     */
    void copy(boolean collectsSurplus) {
        Iterator<SubtreeEntry> entries = source.entries();
        // Sequence counters may differ even where the content is equal.
        Iterator<SubtreeEntry> counted = new Iterator<>() {
            @Override
            public boolean hasNext() {
                return entries.hasNext();
            }

            @Override
            public SubtreeEntry next() {
                SubtreeEntry entry = entries.next();
                counters.add(target.placed(entry));
                return entry;
            }
        };
        SubtreeComparison.of(counted, target.entries(), withAcl, (kind, entry, _) -> {
            switch (kind) {
                case CREATE -> create(writable(entry));
                case CHANGE -> writer.write(writable(entry));
                case DELETE -> {
                    if (collectsSurplus) {
                        String path = target.placed(entry).path();
                        target.planDeletion(path);
                        surplus.push(path);
                        surplusStats.push(target.lastStat());
                    }
                }
            }
        });
        writer.flush();
        counters.finish();
        requireNone(writeNotes());
    }

    private void create(SavedZnode znode) {
        if (isDryRun) {
            counters.plan(znode.path());
            // No creation fails in a dry run, so only a comparison finds an ephemeral znode at the path.
            writer.write(znode);
        } else {
            writer.create(znode);
        }
    }

    /** Creates the znodes that the target lacks. Unlike {@link #copy}, it needs no permission to read the target's other znodes. */
    void createMissing() {
        source.entries().forEachRemaining(entry -> {
            counters.add(target.placed(entry));
            writer.createAncestor(writable(entry));
        });
        writer.flush();
        counters.finish();
    }

    private SavedZnode writable(SubtreeEntry entry) {
        // A live source may have changed since the command checked it.
        if (withAcl) {
            acls.requireCopyable(entry);
        }
        return target.placed(entry);
    }

    int surplusCount() {
        return surplus.size();
    }

    /**
     * Deletes the collected znodes, children first, and returns a summary of all changes.
     *
     * @throws CommandException if the result is incomplete
     */
    String finish() {
        while (!surplus.isEmpty()) {
            String path = surplus.pop();
            Stat stat = surplusStats.pop();
            if (!target.isDeletionBlocked(path)) {
                writer.delete(path, stat);
            }
        }
        writer.flush();
        requireNone(Stream.concat(writeNotes().stream(), target.blockedDeletions().stream())
                .toList());
        requireNone(counters.notes("Setting a counter requires a Zookit server and the permission ADMIN."));
        return summary();
    }

    private List<String> writeNotes() {
        return report.notes("Use cp -f to overwrite persistent znodes.");
    }

    private String summary() {
        return TransferCommand.text(
                report.count(Action.CREATE), report.count(Action.UPDATE), report.count(Action.DELETE));
    }

    private void requireNone(List<String> notes) {
        if (!notes.isEmpty()) {
            String first = report.firstFailure()
                    .map(failure -> ErrorMessages.of(failure.code(), failure.path()) + "\n")
                    .orElse("");
            throw CommandException.failed(first
                    + String.join("\n", notes)
                    + (isDryRun ? "\nA real run would be incomplete: " : "\nIncomplete: ")
                    + summary());
        }
    }
}
