package io.zookit.subtree;

/** Thrown if a response or a traversal needs more memory than its caller allows. */
public final class MemoryLimitException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String subject;

    MemoryLimitException(String subject, long bytesMax) {
        super(subject + " exceed the limit of " + bytesMax + " bytes");
        this.subject = subject;
    }

    /** Returns what was too large, as a plural noun phrase. */
    public String subject() {
        return subject;
    }
}
