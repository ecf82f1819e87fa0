package io.zookit.benchmarks;

import java.io.IOException;
import java.time.Duration;
import java.util.function.IntPredicate;

/**
 * Measures one operation in a tree whose directories all have the same size. The tree is created on first use and then
 * kept.
 *
 * <p>The tree has 400,000 leaves of 100 bytes. One connection keeps 512 requests in flight, and validates only the xid
 * and the error code. Gets and sets go to random znodes. Creates add children to all directories in turn, and deletes
 * remove them again. With 100 or more children, a create or delete precedes each listing, so that no response is
 * cached; these writes count as operations, and four requests are in flight.
 *
 * @param operation {@code get}, {@code set}, {@code create}, {@code delete} or {@code list}
 * @param children the number of children of each directory
 */
record DirectoryLoad(String operation, int children) implements MeasuredLoad.Window {
    private static final int LEAVES = 400_000;

    /** With up to this many directories, a server's response cache could hold a relevant share of the listings. */
    private static final int CACHED_DIRECTORIES = 4_000;

    DirectoryLoad {
        int max = operation.equals("list") ? ListedDirectory.MAX_CHILDREN : LEAVES;
        if (children < 1 || children > max) {
            throw new IllegalArgumentException("a directory has 1 to %d children, not %d".formatted(max, children));
        }
    }

    @Override
    public LoadResult run(LoadTarget target, Duration measured) throws IOException {
        int directories = LEAVES / children;
        TreeLoad tree =
                new TreeLoad(new TreeShape.Flat("/in-" + children, directories), 1 + directories * (1 + children));
        if (!tree.isFilled(target)) {
            tree.fill(target);
        }
        IntPredicate window = TreeLoad.during(measured);
        return switch (operation) {
            case "get" -> tree.atRandom(target, Workload.GET, TreeLoad.SATURATING, window);
            case "set" -> tree.atRandom(target, Workload.SET, TreeLoad.SATURATING, window);
            case "list" -> list(target, tree, directories, window);
            default -> {
                LoadResult creates = addedLeaves(target, tree, Workload.CREATE, window.and(sent -> sent < LEAVES));
                LoadResult deletes = addedLeaves(target, tree, Workload.DELETE, sent -> sent < creates.operations());
                yield operation.equals("create") ? creates : deletes;
            }
        };
    }

    private static LoadResult addedLeaves(LoadTarget target, TreeLoad tree, Workload workload, IntPredicate continues)
            throws IOException {
        return TreeLoad.send(
                target, TreeLoad.SATURATING, continues, number -> tree.request(workload, tree.znodes() + number));
    }

    private static LoadResult list(LoadTarget target, TreeLoad tree, int directories, IntPredicate window)
            throws IOException {
        if (directories > CACHED_DIRECTORIES) {
            return TreeLoad.send(
                    target,
                    TreeLoad.SATURATING,
                    window,
                    number -> RequestFrames.getChildren(0, tree.shape().path(1 + number % directories), false));
        }
        // Each cycle of four requests creates a child, lists the directory, deletes the child and lists again.
        return TreeLoad.send(target, TreeLoad.BATCHES, window.or(sent -> sent % 4 != 0), number -> {
            int directory = number / 4 % directories;
            return number % 2 == 0
                    ? tree.request(number % 4 == 0 ? Workload.CREATE : Workload.DELETE, tree.znodes() + directory)
                    : RequestFrames.getChildren(0, tree.shape().path(1 + directory), false);
        });
    }
}
