package io.zookit.cli.rollout;

/**
 * The result of a command that runs {@code check-config} on a member. That command usually passes through ssh and sudo,
 * and may run another release, so the exit code and the text are all that is known.
 *
 * @param output the standard output and standard error of the command
 */
record CheckResult(int exitCode, String output) {
    /** The start of the last line that check-config prints. */
    static final String VERDICT = "a server would ";

    /** The part of that line which shows that the data was not loaded. */
    private static final String NOT_CHECKED = "(not checked: ";

    /** The start of the messages of the start scripts and the Java launcher about a missing or unusable JVM. */
    private static final String JAVA_ERROR = "Error";

    /**
     * Returns whether the exit code shows if the server can start. The code alone does not, because ssh, sudo and the
     * shell fail with the same codes as check-config. The result is conclusive if check-config has finished, or if Java
     * cannot run, in which case the server would fail in the same way.
     */
    boolean isConclusive() {
        return output.lines()
                .anyMatch(line -> line.startsWith(VERDICT) || (exitCode != 0 && line.startsWith(JAVA_ERROR)));
    }

    /** Returns whether check-config has compared the data with the data limit. */
    boolean coversDataSize() {
        return output.lines().anyMatch(line -> line.startsWith(VERDICT) && !line.contains(NOT_CHECKED));
    }
}
