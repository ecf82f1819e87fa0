package io.zookit.cli.assembly;

/** Thrown if the arguments, the list or the configuration cannot produce a distribution. */
final class InvalidAssemblyException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    InvalidAssemblyException(String message) {
        super(message);
    }
}
