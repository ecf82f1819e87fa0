package io.zookit.history;

import java.util.List;

/**
 * The deletions within a subtree, with frequent ones summarized.
 *
 * @param deletions those of whole subtrees first, then by size, then the newest first
 * @param omitted the number of deletions that are in neither list, because the result has reached its size limit
 */
public record RankedDeletions(List<Deletion> deletions, List<Group> groups, long omitted) {
    /** The deletions below one znode, such as a work queue, that are not listed individually. */
    public record Group(String parent, long deletions, long znodes) {}

    /** Returns the number of all deletions, whether listed, summarized or omitted. */
    public long total() {
        return deletions.size() + groups.stream().mapToLong(Group::deletions).sum() + omitted;
    }
}
