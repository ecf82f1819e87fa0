package io.zookit.disk;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.util.function.LongConsumer;

/**
 * Retries a rename or a deletion that Windows rejects because the file is open elsewhere. Virus scanners, indexers and
 * backup programs briefly open new files, and a file that any process is reading cannot be replaced. Thread-safe.
 *
 * @param pauseMillis blocks for the given number of milliseconds
 */
record SharingRetry(LongConsumer pauseMillis) {
    /** The pause doubles from 1 ms up to this value, which gives a total of about two seconds. */
    private static final long PAUSE_MILLIS_MAX = 1024;

    /** A file operation that has no effect if it fails. */
    interface Operation {
        void run() throws IOException;
    }

    /** Runs the operation, and throws its last failure if the file is still in use after about two seconds. */
    void run(Operation operation) throws IOException {
        for (long pause = 1; ; pause *= 2) {
            try {
                operation.run();
                return;
            } catch (FileSystemException failure) {
                if (pause > PAUSE_MILLIS_MAX || !mayBeInUse(failure)) {
                    throw failure;
                }
                pauseMillis.accept(pause);
            }
        }
    }

    /**
     * Returns whether a failure may be a sharing violation. Java has no exception class for a sharing violation, and Windows reports an open target
     * as denied access.
     */
    private static boolean mayBeInUse(FileSystemException failure) {
        return failure instanceof AccessDeniedException || failure.getClass() == FileSystemException.class;
    }
}
