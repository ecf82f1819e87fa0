package io.zookit.shell;

/** Thrown if a shell command fails. The shell prints only the message. */
final class CommandException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final int exitCode;

    CommandException(String message, int exitCode) {
        super(message);
        this.exitCode = exitCode;
    }

    static CommandException failed(String message) {
        return new CommandException(message, Main.EXIT_FAILED);
    }

    int exitCode() {
        return exitCode;
    }
}
