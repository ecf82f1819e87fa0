package io.zookit.shell;

import java.io.PrintStream;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The settings that the shell takes from its environment.
 *
 * @param terminal whether the shell is interactive
 * @param editor the command that edits a file
 * @param history the history file, or {@code null} for none
 * @param credentials the value of {@code ZK_AUTH}, {@code SCHEME:SECRET}, or an empty string for none
 * @param progress standard error without escapes if it is a terminal, and otherwise {@code null}
 */
record Settings(
        boolean terminal,
        String editor,
        @Nullable Path history,
        String credentials,
        @Nullable PrintStream progress) {
    /** Creates settings that show no progress. */
    Settings(boolean terminal, String editor, @Nullable Path history, String credentials) {
        this(terminal, editor, history, credentials, null);
    }
}
