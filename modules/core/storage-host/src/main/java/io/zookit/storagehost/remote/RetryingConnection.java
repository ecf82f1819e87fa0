package io.zookit.storagehost.remote;

import io.zookit.spi.ServerClock;
import io.zookit.spi.storage.RemoteByteStorage;
import io.zookit.spi.storage.RemoteConnection;
import io.zookit.spi.storage.StorageException;
import io.zookit.storagehost.guard.CallGuard;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs one call at a time on a connection, and repeats it on a new connection after a temporary failure. Thread-safe. */
final class RetryingConnection {
    private static final Logger LOG = LoggerFactory.getLogger(RetryingConnection.class);

    private final RemoteByteStorage database;
    private final ServerClock clock;
    private final Sleeper sleeper;
    private final CallGuard guard;

    /** Fair, so that a snapshot delays neither the log nor a renewal by more than one append. */
    private final ReentrantLock lock = new ReentrantLock(true);

    private @Nullable RemoteConnection connection;
    private volatile long patienceMillis;

    /** Waits, so that a test can advance its clock instead. */
    interface Sleeper {
        void sleep(long millis) throws InterruptedException;
    }

    /** A call that may be repeated. A {@link StorageException} ends the repetitions. */
    interface Call<T> {
        T on(RemoteConnection connection) throws Exception;
    }

    RetryingConnection(RemoteByteStorage database, ServerClock clock, Sleeper sleeper) {
        this.database = database;
        this.clock = clock;
        this.sleeper = sleeper;
        this.guard = new CallGuard(database.getClass().getClassLoader());
    }

    /** Sets for how long a call is repeated, including one that is running. Initially, no call is. */
    void retryFor(long millis) {
        patienceMillis = millis;
    }

    <T> T call(Call<T> call) {
        lock.lock();
        ClassLoader before = guard.enter();
        try {
            return repeat(call);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new StorageException("interrupted while waiting for " + database.location(), interrupted);
        } finally {
            guard.leave(before);
            lock.unlock();
        }
    }

    private <T> T repeat(Call<T> call) throws InterruptedException {
        long beganMillis = clock.monotonicMillis();
        for (String reported = ""; ; ) {
            try {
                if (connection == null) {
                    connection = database.connect(Math.toIntExact(database.leaseMillis() / 2));
                }
                T result = call.on(connection);
                if (!reported.isEmpty()) {
                    LOG.info("Reconnected to {}", database.location());
                }
                return result;
            } catch (StorageException | InterruptedException notRepeated) {
                throw notRepeated;
            } catch (Exception failure) {
                disconnect();
                if (!database.isTemporary(failure) || clock.monotonicMillis() - beganMillis >= patienceMillis) {
                    throw new StorageException("cannot use " + database.location() + ": " + failure, failure);
                }
                if (!reported.isEmpty()) {
                    pause();
                }
                if (!reported.equals(failure.toString())) {
                    reported = failure.toString();
                    LOG.warn("Cannot use {}: {}. Retrying", database.location(), reported);
                }
            }
        }
    }

    /** Waits between two attempts, or two reads of another owner's lease. */
    void pause() throws InterruptedException {
        sleeper.sleep(database.leaseMillis() / 20);
    }

    /** Closes the connection. The next call opens another. */
    void disconnect() {
        lock.lock();
        try {
            if (connection != null) {
                connection.close();
            }
        } catch (Exception broken) {
            LOG.debug("Cannot close the connection to {}", database.location(), broken);
        } finally {
            connection = null;
            lock.unlock();
        }
    }
}
