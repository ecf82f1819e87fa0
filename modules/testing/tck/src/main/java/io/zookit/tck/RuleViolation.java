package io.zookit.tck;

import org.jspecify.annotations.Nullable;

/** A failed check whose cause is known. Its remedy replaces the {@link Remedy} of the test. */
final class RuleViolation extends AssertionError {
    private static final long serialVersionUID = 1;

    private final String remedy;

    RuleViolation(String reason, String remedy, @Nullable Throwable cause) {
        super(reason, cause);
        this.remedy = remedy;
    }

    static void require(boolean condition, String reason, String remedy) {
        if (!condition) {
            throw new RuleViolation(reason, remedy, null);
        }
    }

    String remedy() {
        return remedy;
    }
}
