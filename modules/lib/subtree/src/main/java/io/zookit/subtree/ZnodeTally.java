package io.zookit.subtree;

import java.util.ArrayList;
import java.util.List;

/** Counts the znodes that a warning or error message applies to, and keeps a few paths as examples. */
public final class ZnodeTally {
    private static final int EXAMPLES_MAX = 3;

    private final List<String> examples = new ArrayList<>();
    private long count;

    /** Creates an empty tally. */
    public ZnodeTally() {}

    public void add(String example) {
        count++;
        if (examples.size() < EXAMPLES_MAX) {
            examples.add(example);
        }
    }

    /**
     * Returns one message, or none if nothing was found.
     *
     * @param statement the text that follows the count, as in "3 znodes <i>statement</i>"
     * @param advice the full sentences that end the message
     */
    public List<String> messages(String statement, String advice) {
        return count == 0
                ? List.of()
                : List.of(count + " znodes " + statement + ", such as " + String.join(", ", examples) + ". " + advice);
    }

    long count() {
        return count;
    }
}
