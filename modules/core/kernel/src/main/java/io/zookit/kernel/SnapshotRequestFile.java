package io.zookit.kernel;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A request for a snapshot, which a tool makes by creating a file in the data directory of a running server.
 *
 * @deprecated The server and its tools use this internally, and it has no public replacement. It keeps working.
 */
@Deprecated
public final class SnapshotRequestFile {
    private final io.zookit.storage.SnapshotRequestFile file;

    /** Creates the object without accessing the disk. */
    public SnapshotRequestFile(Path dataDirectory) {
        file = new io.zookit.storage.SnapshotRequestFile(dataDirectory);
    }

    /** Makes a request. */
    public void submit() throws IOException {
        file.submit();
    }

    /** Withdraws the request, and returns false if the server has already accepted it. */
    public boolean withdraw() throws IOException {
        return file.withdraw();
    }

    /** Returns whether the server has yet to accept the request. */
    public boolean isWaiting() {
        return file.isWaiting();
    }

    /** Returns whether the server is working on a request. */
    public boolean isRunning() {
        return file.isRunning();
    }

    /** Removes and returns the reason why the request failed, if it did. */
    public Optional<String> takeFailure() throws IOException {
        return file.takeFailure();
    }

    /** Accepts a request, and returns false if there is none. */
    public boolean accept() throws IOException {
        return file.accept();
    }

    /** Reports success. */
    public void succeed() throws IOException {
        file.succeed();
    }

    /** Reports a failure. */
    public void fail(String reason) throws IOException {
        file.fail(reason);
    }
}
