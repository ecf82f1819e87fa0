package io.zookit.snapshotformat;

import java.io.IOException;

/** Signals that a snapshot is malformed or corrupt, as opposed to an I/O failure. */
public final class SnapshotFormatException extends IOException {
    private static final long serialVersionUID = 1L;

    SnapshotFormatException(String message) {
        super(message);
    }
}
