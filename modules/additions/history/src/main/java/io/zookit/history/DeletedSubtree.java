package io.zookit.history;

import java.util.List;

/**
 * The znodes that a deletion removed, each as it was when it was deleted.
 *
 * @param notes the reasons why restoring these znodes may not undo the whole mistake
 */
public record DeletedSubtree(Deletion deletion, PastSubtree subtree, List<String> notes) {}
