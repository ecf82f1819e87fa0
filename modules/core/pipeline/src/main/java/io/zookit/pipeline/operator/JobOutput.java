package io.zookit.pipeline.operator;

import java.io.ByteArrayOutputStream;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/** A bounded buffer between the thread of a job, which blocks when it is full, and the state thread, which never waits. Thread-safe. */
final class JobOutput implements MemberJob.Output {
    /** In Base64, this fits into the result of one query. */
    static final int BYTES_MAX = 192 << 10;

    private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();
    private volatile boolean cancelled;
    private boolean ended;
    private @Nullable String failure;

    @Override
    public synchronized void write(byte[] bytes) {
        int written = 0;
        while (written < bytes.length) {
            checkCancelled();
            int length = Math.min(bytes.length - written, BYTES_MAX - buffer.size());
            buffer.write(bytes, written, length);
            written += length;
            if (length == 0) {
                awaitFetch();
            }
        }
    }

    @SuppressWarnings("WaitNotInLoop") // The caller loops.
    private synchronized void awaitFetch() {
        try {
            wait();
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            cancelled = true;
        }
    }

    @Override
    public void checkCancelled() {
        if (cancelled) {
            throw new CancellationException("the job was cancelled");
        }
    }

    /** Records that the job has ended, with a reason if it has failed. */
    synchronized void end(@Nullable String reason) {
        ended = true;
        failure = reason;
    }

    synchronized void cancel() {
        cancelled = true;
        notifyAll();
    }

    /**
     * The bytes of one poll.
     *
     * @param fields the result of the query
     * @param more whether further bytes follow
     */
    record Chunk(Map<String, ?> fields, boolean more) {}

    /** Removes and returns the buffered bytes. */
    synchronized Chunk fetch() {
        if (failure != null) {
            return new Chunk(MemberQueries.failure(failure), false);
        }
        String text = Base64.getEncoder().encodeToString(buffer.toByteArray());
        buffer.reset();
        notifyAll();
        return new Chunk(ended ? Map.of("output", text) : Map.of("output", text, "more", true), !ended);
    }
}
