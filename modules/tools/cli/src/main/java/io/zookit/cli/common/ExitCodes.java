package io.zookit.cli.common;

/** The exit codes that all commands share. */
public final class ExitCodes {
    /** The command completed and found no problem. */
    public static final int NORMAL = 0;
    /** The command found a problem, or failed unexpectedly. */
    public static final int FINDINGS = 1;
    /** The arguments, the configuration or a plugin are invalid. */
    public static final int INVALID = 2;
    /** The data cannot be accessed or is unusable. */
    public static final int NO_DATA_ACCESS = 3;

    private ExitCodes() {}
}
