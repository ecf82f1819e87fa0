package io.zookit.export;

/** Thrown if an export is malformed, incomplete or too large. The message names the line. */
public final class ExportException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean tooLarge;

    /** @param problem completes a sentence that starts with "line N" */
    ExportException(long line, String problem) {
        this(line, problem, false);
    }

    private ExportException(long line, String problem, boolean tooLarge) {
        super("line " + line + " " + problem);
        this.tooLarge = tooLarge;
    }

    static ExportException tooLarge(long line, String problem) {
        return new ExportException(line, problem, true);
    }

    /** Returns whether the file may be valid, but needs more memory than the reader has. */
    public boolean isTooLarge() {
        return tooLarge;
    }
}
