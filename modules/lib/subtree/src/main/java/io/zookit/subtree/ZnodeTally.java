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
     * @param singular the text that follows "1 znode"
     * @param plural the text that follows "3 znodes"
     * @param advice the full sentences that end the message
     */
    public List<String> messages(String singular, String plural, String advice) {
        return count == 0
                ? List.of()
                : List.of(Plural.of(count, "znode " + singular + ": ", "znodes " + plural + ", such as ")
                        + String.join(", ", examples) + ". " + advice);
    }

    long count() {
        return count;
    }
}
