package io.zookit.subtree;

/** Formats counts in messages. */
public final class Plural {
    private Plural() {}

    /** Returns "1 znode" or "2 znodes". */
    public static String znodes(long count) {
        return of(count, "znode", "znodes");
    }

    /** Returns the count, followed by the text that agrees with it. */
    public static String of(long count, String singular, String plural) {
        return count + " " + (count == 1 ? singular : plural);
    }
}
