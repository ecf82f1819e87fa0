package io.zookit.storagehost.framed;

import io.zookit.spi.storage.ByteStorage;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.UnreadableStorageException;
import io.zookit.storagehost.guard.CallGuard;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Calls a {@link ByteStorage} through a {@link CallGuard}, and turns its failures into storage exceptions. Thread-safe.
 *
 * @param onDamagedWrite receives the damage that the engine reports during a write
 * @param verifyFiles runs after each write, and throws if that has gone to deleted files
 */
record PluginCalls(
        ByteStorage plugin,
        CallGuard guard,
        String location,
        Consumer<CorruptStorageException> onDamagedWrite,
        Runnable verifyFiles) {
    private static final int CAUSES_MAX = 16;

    /** A call without a result. */
    interface Action {
        void run() throws Exception;
    }

    /**
     * Repeats a read that the device fails, because one error of a network volume must not count as damage.
     *
     * @param attempt completes the message "cannot ... in (location)"
     */
    <T> T read(String attempt, Callable<T> call) {
        try {
            return call(attempt, true, call);
        } catch (UnreadableStorageException first) {
            return call(attempt, true, call);
        }
    }

    void write(String attempt, Action action) {
        try {
            run(attempt, action);
        } catch (CorruptStorageException damage) {
            onDamagedWrite.accept(damage);
            throw damage;
        }
        verifyFiles.run();
    }

    /** Makes a call that may write, so that only the engine can declare damage. Unlike {@link #write}, it does not record it. */
    void run(String attempt, Action action) {
        var _ = call(attempt, false, () -> {
            action.run();
            return true;
        });
    }

    private <T> T call(String attempt, boolean reads, Callable<T> call) {
        ClassLoader before = guard.enter();
        try {
            return call.call();
        } catch (StorageException classified) {
            throw classified;
        } catch (Exception failure) {
            String message = "cannot " + attempt + " in " + location + ": " + failure;
            if (isCorruption(failure)) {
                throw new CorruptStorageException(message, failure);
            }
            throw reads && UnreadableStorageException.isDeviceError(failure)
                    ? new UnreadableStorageException(message, failure)
                    : new StorageException(message, failure);
        } finally {
            guard.leave(before);
        }
    }

    private boolean isCorruption(Throwable failure) {
        try {
            return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                    .limit(CAUSES_MAX)
                    .anyMatch(plugin::isCorruption);
        } catch (RuntimeException undecided) {
            failure.addSuppressed(new IllegalStateException("isCorruption has failed", undecided));
            return false;
        }
    }
}
