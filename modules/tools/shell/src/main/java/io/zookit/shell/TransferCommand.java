package io.zookit.shell;

import io.zookit.shell.SubtreeComparison.Kind;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.Map;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Base class of {@code diff}, {@code cp} and {@code mirror}, which work on two subtrees. */
abstract class TransferCommand extends ExtendedCommand {
    private static final String NAMES = "/path, host:port/path or file:name.";

    @Parameters(index = "0", paramLabel = "source", description = NAMES)
    String source = "";

    @Parameters(index = "1", paramLabel = "target", description = NAMES)
    String target = "";

    @Option(names = "--no-acl", description = "Do not copy or compare ACLs; new znodes get the open ACL.")
    boolean withoutAcl;

    @Override
    final void run(Shell shell) {
        try (Subtree from = Subtree.open(shell, source);
                Subtree to = Subtree.open(shell, target)) {
            run(shell, from, to);
        }
    }

    abstract void run(Shell shell, Subtree from, Subtree to);

    void compare(Subtree from, Subtree to, SubtreeComparison.Listener listener) {
        SubtreeComparison.of(from.entries(), to.entries(), !withoutAcl, listener);
    }

    Map<Kind, Integer> count(Subtree from, Subtree to) {
        Map<Kind, Integer> counts = new EnumMap<>(Kind.class);
        for (Kind kind : Kind.values()) {
            counts.put(kind, 0);
        }
        compare(from, to, (kind, entry) -> counts.merge(kind, 1, Integer::sum));
        return counts;
    }

    static String text(Map<Kind, Integer> counts) {
        return counts.get(Kind.CREATE) + " created, " + counts.get(Kind.CHANGE) + " changed, " + counts.get(Kind.DELETE)
                + " deleted";
    }

    /** @throws CommandException if the source is empty */
    void checkSource(Subtree from) {
        if (!from.entries().hasNext()) {
            throw CommandException.failed("The source does not exist or is empty: " + source);
        }
    }

    /** Creates and changes znodes until the target contains the source. */
    void copy(Subtree from, ClusterSubtree to) {
        CounterTransfer counters = new CounterTransfer(to);
        apply(from, to, counters);
        counters.checkRaised();
    }

    /**
     * Makes the target equal to the source. Deletions come last, children first.
     *
     * @param deletionsMax if more are needed, nothing is deleted
     */
    void mirror(Subtree from, ClusterSubtree to, long deletionsMax) {
        CounterTransfer counters = new CounterTransfer(to);
        apply(from, to, counters);
        if (to.surplusCount() > 0) {
            // The source may have been deleted during the comparison or the confirmation.
            checkSource(from);
            if (to.surplusCount() > deletionsMax) {
                throw CommandException.failed(to.surplusCount() + " znodes at " + target + " are now missing from "
                        + source + ", but only " + deletionsMax + " deletions were planned. Nothing was deleted.");
            }
            to.deleteSurplus();
        }
        counters.checkRaised();
    }

    /** Writes the znodes that differ to the target, and marks the znodes that exist only in the target. */
    private void apply(Subtree from, ClusterSubtree to, CounterTransfer counters) {
        Iterator<Subtree.Entry> entries = from.entries();
        // Pass every source entry to the counter transfer, because sequence counters may differ even where the content
        // is equal.
        Iterator<Subtree.Entry> counted = new Iterator<>() {
            @Override
            public boolean hasNext() {
                return entries.hasNext();
            }

            @Override
            public Subtree.Entry next() {
                Subtree.Entry entry = entries.next();
                counters.add(entry);
                return entry;
            }
        };

        SubtreeComparison.of(counted, to.entries(), !withoutAcl, (kind, entry) -> {
            switch (kind) {
                case CREATE -> to.create(entry, !withoutAcl);
                case CHANGE -> to.change(entry, !withoutAcl);
                case DELETE -> to.addSurplus(entry);
            }
        });
        to.finish();
        counters.finish();
    }

    static void checkNoOverlap(Subtree from, ClusterSubtree to) {
        if (from instanceof ClusterSubtree cluster) {
            SubtreeOverlap.refuse(cluster, to);
        }
    }
}
