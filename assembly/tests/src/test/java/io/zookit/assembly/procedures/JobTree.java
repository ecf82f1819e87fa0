package io.zookit.assembly.procedures;

import java.util.List;
import java.util.Set;

/** Classifies the tree that a server has after a {@link Job}, from the worst to the most complete. */
enum JobTree {
    /** No server ever had this tree. */
    PARTIAL,
    EMPTY,
    OLDER,
    BACKUP,
    CURRENT;

    /**
     * Classifies the children of the root.
     *
     * @param earlier the children before the job
     * @param written the children that were created around the job, in order
     * @param backedUp how many of those existed when the backup started
     */
    static JobTree of(Set<String> names, Set<String> earlier, List<String> written, int backedUp) {
        List<String> present = written.stream().filter(names::contains).toList();
        if (present.isEmpty()) {
            return names.isEmpty() ? EMPTY : OLDER;
        } else if (!names.containsAll(earlier) || !present.equals(written.subList(0, present.size()))) {
            return PARTIAL;
        } else if (present.size() == written.size()) {
            return CURRENT;
        }
        return present.size() >= backedUp ? BACKUP : OLDER;
    }
}
