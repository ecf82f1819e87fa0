package io.zookit.cli;

/** The exit codes that all commands share. */
final class ExitCodes {
    /** The command completed and found no problem. */
    static final int NORMAL = 0;
    /** The command found a problem, or failed unexpectedly. */
    static final int FINDINGS = 1;
    /** The arguments, the configuration or a plugin are invalid. */
    static final int INVALID = 2;
    /** The data cannot be accessed or is unusable. */
    static final int NO_DATA_ACCESS = 3;

    private ExitCodes() {}
}
