package io.zookit.shell;

import io.zookit.shell.SubtreeComparison.Kind;
import io.zookit.subtree.SubtreeException;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Base class of {@code diff}, {@code cp} and {@code mirror}, which work on two subtrees. */
abstract class TransferCommand extends ExtendedCommand {
    private static final String NAMES = "/path, host:port/path or file:name.";

    static final String COPY_RULES =
            "Data, ACLs and sequence counters are copied, but not versions or node types. If the target is"
                    + " not Zookit, or you lack ADMIN, a counter is raised just above the copied children by creating"
                    + " and deleting at most a million temporary children. Source and target must not overlap; the check"
                    + " may create a temporary ephemeral znode at the target. If a znode cannot be written, the others"
                    + " are copied, nothing is deleted, and the command fails. An exported file is readable only by its"
                    + " owner. It has one line of JSON for each znode, which you may edit, and a closing record. An invalid"
                    + " or incomplete file is refused before the first write.";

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
        } catch (SubtreeException rejected) {
            throw CommandException.failed(ErrorMessages.of(rejected.code(), rejected.path()));
        }
    }

    abstract void run(Shell shell, Subtree from, Subtree to);

    void compare(Subtree from, Subtree to, SubtreeComparison.Listener listener) {
        SubtreeComparison.of(from.entries(), to.entries(), !withoutAcl, listener);
    }

    Map<Kind, Integer> count(Subtree from, Subtree to) {
        return count(from, to, (_, _, _) -> {});
    }

    /**
     * Counts the differences, and passes each to a listener.
     *
     * @throws CommandException if an ACL or a value cannot be written to the target
     */
    Map<Kind, Integer> count(Subtree from, Subtree to, SubtreeComparison.Listener listener) {
        Map<Kind, Integer> counts = new EnumMap<>(Kind.class);
        for (Kind kind : Kind.values()) {
            counts.put(kind, 0);
        }
        Optional<AclCheck> acls = !withoutAcl && to instanceof ClusterSubtree cluster
                ? Optional.of(new AclCheck(from, cluster))
                : Optional.empty();
        Optional<SizeCheck> sizes =
                to instanceof ClusterSubtree cluster ? Optional.of(new SizeCheck(from, cluster)) : Optional.empty();
        compare(from, to, (kind, entry, replaced) -> {
            listener.differs(kind, entry, replaced);
            counts.merge(kind, 1, Integer::sum);
            if (kind != Kind.DELETE) {
                acls.ifPresent(check -> check.add(entry));
                sizes.ifPresent(check -> check.add(entry));
            }
        });
        acls.ifPresent(AclCheck::flush);
        sizes.ifPresent(SizeCheck::finish);
        return counts;
    }

    static String text(Map<Kind, Integer> counts) {
        return text(
                counts.getOrDefault(Kind.CREATE, 0),
                counts.getOrDefault(Kind.CHANGE, 0),
                counts.getOrDefault(Kind.DELETE, 0));
    }

    static String text(long created, long changed, long deleted) {
        return created + " created, " + changed + " changed, " + deleted + " deleted";
    }

    /** @throws CommandException if the source is empty */
    void checkSource(Subtree from) {
        if (!from.entries().hasNext()) {
            throw CommandException.failed("The source does not exist or is empty: " + source);
        }
    }

    static void checkNoOverlap(Subtree from, ClusterSubtree to, boolean mayWrite) {
        if (from instanceof ClusterSubtree cluster) {
            SubtreeOverlap.refuse(cluster, to, mayWrite);
        }
    }
}
