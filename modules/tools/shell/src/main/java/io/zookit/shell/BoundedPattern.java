package io.zookit.shell;

import java.util.regex.Pattern;

/**
 * Searches one znode's data with a regular expression, with a limit on the work done. The search can be interrupted.
 * {@link Pattern} backtracks and recurses, so a short expression can take exponential time or overflow the stack.
 */
final class BoundedPattern {
    /**
     * The default limit on the characters read, which allows about 200 passes over the largest znode that a server
     * accepts by default.
     */
    static final long READS_MAX = 200_000_000;

    private static final int INTERRUPT_CHECK_MASK = (1 << 16) - 1;

    private final Pattern pattern;
    private final String path;
    private long readsLeft;

    /**
     * @param readsMax how many characters all searches together may read
     * @param path names the znode in error messages
     */
    BoundedPattern(Pattern pattern, long readsMax, String path) {
        this.pattern = pattern;
        this.readsLeft = readsMax;
        this.path = path;
    }

    /**
     * Returns whether the text contains a match.
     *
     * @throws CommandException if the search exceeds the budget or the stack, or the thread is interrupted
     */
    boolean isFoundIn(String text) {
        try {
            return pattern.matcher(new CountedText(text)).find();
        } catch (StackOverflowError tooDeep) {
            throw CommandException.failed("The pattern recurses too deeply on the data of " + path
                    + ". Replace a repeated group such as (a|b)* with a character class such as [ab]*.");
        }
    }

    private void countRead() {
        readsLeft--;
        if (readsLeft < 0) {
            throw CommandException.failed("The pattern backtracks too much on the data of " + path
                    + ". Remove a leading .* or nested repetitions, or use -F for plain text.");
        }
        if ((readsLeft & INTERRUPT_CHECK_MASK) == 0 && Thread.currentThread().isInterrupted()) {
            throw CommandException.failed(Shell.INTERRUPTED);
        }
    }

    private final class CountedText implements CharSequence {
        private final String text;

        CountedText(String text) {
            this.text = text;
        }

        @Override
        public char charAt(int index) {
            countRead();
            return text.charAt(index);
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.subSequence(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
