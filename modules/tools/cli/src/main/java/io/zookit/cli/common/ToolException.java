package io.zookit.cli.common;

/** Thrown if a command fails. The message gives the problem, its location and the remedy. */
public final class ToolException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int exitCode;

    public ToolException(String message) {
        this(message, ExitCodes.NO_DATA_ACCESS);
    }

    /** Creates an exception with a specific exit code, such as that of the corresponding Apache ZooKeeper tool. */
    public ToolException(String message, int exitCode) {
        super(message);
        this.exitCode = exitCode;
    }

    public int exitCode() {
        return exitCode;
    }
}
