package io.zookit.storagehost;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;

/**
 * A request for a snapshot, which a tool makes by creating an empty file in the data directory of a running server.
 * Any user who may purge that directory may send the request, so it needs no credentials and no port. The server renames the
 * file while it works, and deletes it if the snapshot succeeds. No step needs a free disk block.
 */
public final class SnapshotRequestFile {
    private final Path requested;
    private final Path running;
    private final Path failed;
    private final Path reclaims;

    /** Creates the object without accessing the disk. */
    public SnapshotRequestFile(Path dataDirectory) {
        requested = dataDirectory.resolve("snapshot-request");
        running = dataDirectory.resolve("snapshot-request.running");
        failed = dataDirectory.resolve("snapshot-request.failed");
        reclaims = dataDirectory.resolve("snapshot-request.reclaim");
    }

    /** Makes a request. Called by the tool. */
    public void submit() throws IOException {
        Files.deleteIfExists(failed);
        // Never write to an existing file: the tool may run as root, and the file may be a link.
        Files.deleteIfExists(requested);
        Files.createFile(requested);
    }

    /** Like {@link #submit}, for a snapshot that also ends the current log file. */
    public void submitToReclaim() throws IOException {
        Files.deleteIfExists(reclaims);
        Files.createFile(reclaims);
        submit();
    }

    /** Removes the option of {@link #submitToReclaim}, and returns whether it was present. */
    public boolean takeReclaimOption() throws IOException {
        return Files.deleteIfExists(reclaims);
    }

    /** Withdraws the request, and returns false if the server has already accepted it. Called by the tool. */
    public boolean withdraw() throws IOException {
        return Files.deleteIfExists(requested);
    }

    /** Returns whether the server has yet to accept the request. */
    public boolean isWaiting() {
        return Files.exists(requested);
    }

    /** Returns whether the server is working on a request. */
    public boolean isRunning() {
        return Files.exists(running);
    }

    /** Removes what is left of a request, and returns the reason why it failed, if it did. Called by the tool. */
    public Optional<String> takeFailure() throws IOException {
        if (!Files.exists(failed)) {
            return Optional.empty();
        }
        String reason = Files.readString(failed);
        Files.delete(failed);
        return Optional.of(reason.isEmpty() ? "see the server log for the cause" : reason);
    }

    /** Accepts a request, and returns false if there is none. Called by the server. */
    public boolean accept() throws IOException {
        if (!isWaiting()) {
            return false;
        }
        try {
            Files.move(requested, running, StandardCopyOption.ATOMIC_MOVE);
            return true;
        } catch (NoSuchFileException withdrawn) {
            return false;
        }
    }

    /** Reports success. Called by the server. */
    public void succeed() throws IOException {
        Files.deleteIfExists(running);
    }

    /** Reports a failure, even if the reason cannot be written. Called by the server. */
    public void fail(String reason) throws IOException {
        try {
            // The request may belong to another user, such as root, so the reason goes into a new file.
            Files.deleteIfExists(failed);
            Files.writeString(failed, reason);
        } catch (IOException unwritable) {
            Files.move(running, failed, StandardCopyOption.ATOMIC_MOVE);
            throw unwritable;
        }
        Files.deleteIfExists(running);
    }
}
