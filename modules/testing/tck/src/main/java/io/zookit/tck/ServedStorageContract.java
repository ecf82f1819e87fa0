package io.zookit.tck;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/**
 * Contract test for a storage plugin in a real server: the server loads the built directory, and acknowledged writes
 * survive when the server is killed. Unlike in class path tests, the plugin can access only the libraries that it
 * bundles.
 *
 * <p>The directory exists only after the package phase, so run this as an integration test. It requires
 * {@code io.zookit:zookit-junit}, which supplies the server, as a test dependency.
 */
public abstract class ServedStorageContract extends ServedPluginContract {
    private static final int ROUNDS = 3;
    private static final int WRITES = 80;
    private static final int UNDER_WAY = 16;

    /** Constructor for subclasses. */
    protected ServedStorageContract() {}

    @Test
    @Remedy("Commit before sync() returns, recover in open(), and correct any error that the server reports.")
    void acknowledgedWritesSurviveAKill() throws IOException {
        int written = 0;
        for (int round = 0; round < ROUNDS; round++) {
            try (ServerProcess server = start()) {
                assertWritten(server, written);
                written = writeUntilKilled(server, written);
            }
        }
        try (ServerProcess server = start()) {
            assertWritten(server, written);
            assertEquals(0, server.stop(), "the exit code after a clean shutdown. " + server.failure());
        }
        try (ServerProcess server = start()) {
            assertWritten(server, written);
        }
    }

    /** Writes znodes, and kills the server while requests are outstanding. */
    private int writeUntilKilled(ServerProcess server, int before) throws IOException {
        withClient(server, client -> {
            for (int i = 0; i < WRITES + UNDER_WAY; i++) {
                int number = before + i;
                client.create(i < WRITES ? path(number) : "/under-way-" + number, data(number));
                if (i >= UNDER_WAY) {
                    client.awaitCreated();
                }
            }
            server.kill();
        });
        return before + WRITES;
    }

    private void assertWritten(ServerProcess server, int count) throws IOException {
        withClient(server, client -> {
            for (int number = 0; number < count; number++) {
                assertArrayEquals(data(number), client.read(path(number)), "the data of " + path(number));
            }
        });
    }

    private static String path(int number) {
        return "/written-" + number;
    }

    private static byte[] data(int number) {
        return LogRecords.record(number, number % 20 == 0 ? 50_000 : 100);
    }

    @Test
    @Remedy("Commit before sync() returns, recover in open(), and change nothing after a refused open().")
    void aSecondServerWithTheSameDataIsRefused() throws IOException {
        try (ServerProcess first = start()) {
            try (ServerProcess second = startedOrNot()) {
                RuleViolation.require(
                        !second.isReady(), "two servers have the same data open", StorageFilesContract.LOCK_REMEDY);
            }
            withClient(first, client -> {
                client.create(path(0), data(0));
                client.awaitCreated();
            });
        }
        try (ServerProcess next = start()) {
            assertWritten(next, 1);
        }
    }
}
