package io.zookit.storage.files;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.disk.DiskCalls;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.TransactionLog;
import io.zookit.tck.SimulatedDisk;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Files are deleted at both ends of the log, while it is written and read. */
class LogDeletionsTest {
    private static final int LAST = 50;
    /** Only a write that blocks on the purge reaches this timeout. */
    private static final long PATIENCE_MILLIS = 20_000;

    private final SimulatedDisk files = new SimulatedDisk();
    private String calledFirst = "";
    private Runnable before = () -> {};

    /** A disk that runs an action just before the next call of a given method. */
    private final DiskCalls disk = (DiskCalls) Proxy.newProxyInstance(
            DiskCalls.class.getClassLoader(), new Class<?>[] {DiskCalls.class}, (proxy, method, arguments) -> {
                if (method.getName().equals(calledFirst)) {
                    calledFirst = "";
                    before.run();
                }
                try {
                    return method.invoke(files, arguments);
                } catch (InvocationTargetException e) {
                    throw e.getCause();
                }
            });

    private void beforeNext(String call, Runnable run) {
        before = run;
        calledFirst = call;
    }

    /** A file for every ten transactions. */
    private static void write(TransactionLog log) {
        for (long zxid = 1; zxid <= LAST; zxid++) {
            append(log, zxid);
            if (zxid % 10 == 0) {
                log.roll();
            }
        }
    }

    private static void append(TransactionLog log, long zxid) {
        log.append(zxid, ByteBuffer.allocate(40).putLong(12, zxid).array());
        log.sync();
    }

    private static List<Long> zxids(TransactionLog log) {
        List<Long> zxids = new ArrayList<>();
        try (LogReader reader = log.read(0)) {
            while (reader.next()) {
                zxids.add(reader.zxid());
            }
        }
        return zxids;
    }

    private static List<Long> range(long first, long last) {
        return LongStream.rangeClosed(first, last).boxed().toList();
    }

    /** Runs a thread until it has ended, or waits for a lock. */
    private static void runUntilItWaits(Thread thread) {
        thread.start();
        while (thread.getState() != Thread.State.TERMINATED && thread.getState() != Thread.State.BLOCKED) {
            Thread.onSpinWait();
        }
    }

    /** Runs a thread, and returns whether it has ended. */
    private static boolean ends(Thread thread) {
        thread.start();
        try {
            thread.join(PATIENCE_MILLIS);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        return !thread.isAlive();
    }

    @Test
    void noWriteWaitsForAPurge() throws InterruptedException {
        try (FilesStorage storage = Storages.openOn(disk)) {
            TransactionLog log = storage.log();
            write(log);
            Thread writer = new Thread(() -> append(log, LAST + 1));
            List<Boolean> ended = new ArrayList<>();
            beforeNext("delete", () -> ended.add(ends(writer)));
            log.purgeBefore(31);
            writer.join();
            assertEquals(List.of(true), ended, "the write that begins a file has ended before the purge");
            assertEquals(range(31, LAST + 1), zxids(log));
        }
    }

    @Test
    void aReaderThatMeetsAnExternalPurgeDuringATruncationLeavesNoLaterFiles() throws IOException {
        try (FilesStorage storage = Storages.openOn(disk)) {
            TransactionLog log = storage.log();
            write(log);
            files.delete(Storages.logFile(1));
            beforeNext("open", () -> assertEquals(range(11, LAST), zxids(log)));
            log.truncateAfter(35);
            assertEquals(range(11, 35), zxids(log));
        }
        try (FilesStorage storage = Storages.openOn(disk)) {
            assertEquals(35, storage.log().lastZxid());
        }
    }

    @Test
    void aPurgeDuringATruncationLeavesNoLaterFiles() throws InterruptedException {
        try (FilesStorage storage = Storages.openOn(disk)) {
            TransactionLog log = storage.log();
            write(log);
            Thread purge = new Thread(() -> log.purgeBefore(21));
            beforeNext("open", () -> runUntilItWaits(purge));
            log.truncateAfter(35);
            purge.join();
            assertEquals(range(21, 35), zxids(log));
        }
        try (FilesStorage storage = Storages.openOn(disk)) {
            assertEquals(35, storage.log().lastZxid());
            assertEquals(range(21, 35), zxids(storage.log()));
        }
    }
}
