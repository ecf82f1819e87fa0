package io.zookit.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerRuntimeInfoTest {
    @TempDir
    Path directory;

    @Test
    void directorySizeSkipsUnreadableEntries() throws IOException {
        Path data = Files.createDirectories(directory.resolve("data/version-2"));
        Files.write(data.resolve("log.1"), new byte[100]);
        Path elsewhere = Files.createDirectories(directory.resolve("other-disk"));
        Files.write(elsewhere.resolve("log.2"), new byte[20]);
        Files.createSymbolicLink(data.resolve("linked"), elsewhere);
        Files.createSymbolicLink(data.resolve("loop"), data);
        Files.createSymbolicLink(data.resolve("broken"), directory.resolve("nowhere"));
        assertEquals(120, new DirectorySize.Cache(() -> 0).bytes(directory.resolve("data")));
        assertEquals(0, new DirectorySize.Cache(() -> 0).bytes(directory.resolve("nowhere")));
    }

    /** An exception would end the monitoring thread just when the descriptors are exhausted. */
    @Test
    void aFailedDescriptorCountReportsTheLimit() {
        assertEquals(7, ServerRuntimeInfo.openFiles(() -> 7, () -> 1024));
        assertEquals(
                1024,
                ServerRuntimeInfo.openFiles(
                        () -> {
                            throw new InternalError("errno: 24 error: Unable to open directory /proc/self/fd");
                        },
                        () -> 1024));
    }

    @Test
    void hostNameIsAvailableBeforeResolutionCompletes() throws InterruptedException {
        CountDownLatch answers = new CountDownLatch(1);
        List<Thread> threads = new ArrayList<>();
        HostName host = new HostName(
                "short",
                () -> {
                    awaitQuietly(answers);
                    return "short.example.invalid";
                },
                work -> {
                    threads.add(new Thread(work));
                    return threads.get(0);
                });
        assertEquals("short", host.name());
        answers.countDown();
        threads.get(0).join();
        assertEquals("short.example.invalid", host.name());
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException(interrupted);
        }
    }

    @Test
    void onlyALargeDirectoryIsMeasuredLessOften(@TempDir Path data) throws IOException {
        AtomicLong millis = new AtomicLong();
        DirectorySize.Cache sizes = new DirectorySize.Cache(millis::get);
        for (int files = 1; files <= 201; files++) {
            Files.write(data.resolve("log." + files), new byte[1]);
            assertEquals(Math.min(files, 200), sizes.bytes(data));
        }
        millis.set(4_000);
        assertEquals(201, sizes.bytes(data));
    }
}
