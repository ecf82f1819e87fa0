package io.zookit.cli;

/** Thrown if a command fails. The message gives the problem, its location and the remedy. */
final class ToolException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int exitCode;

    ToolException(String message) {
        this(message, ExitCodes.NO_DATA_ACCESS);
    }

    /** Creates an exception with a specific exit code, such as that of the corresponding Apache ZooKeeper tool. */
    ToolException(String message, int exitCode) {
        super(message);
        this.exitCode = exitCode;
    }

    int exitCode() {
        return exitCode;
    }
}
