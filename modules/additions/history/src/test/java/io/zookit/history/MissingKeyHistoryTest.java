package io.zookit.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Txn;
import io.zookit.model.Zxid;
import io.zookit.spi.storage.HistoryException;
import io.zookit.spi.storage.StorageCodec;
import io.zookit.spi.storage.StorageException;
import io.zookit.storagehost.StorageAdapters;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** The history of an encoded storage whose codec has lost one of its keys. */
@ParameterizedClass
@ValueSource(strings = {"mapdb", "files"})
final class MissingKeyHistoryTest {
    @Parameter
    String storage = "";

    @TempDir
    Path directory = Path.of("");

    private final KeyedCodec codec = new KeyedCodec();
    private RecordedLog log;

    /** Prepends the number of the current key. */
    private static final class KeyedCodec implements StorageCodec {
        byte current = 1;
        byte missing;

        @Override
        public byte[] encode(byte[] plain, byte[] context) {
            return ByteBuffer.allocate(1 + plain.length).put(current).put(plain).array();
        }

        @Override
        public byte[] decode(byte[] encoded, byte[] context) {
            if (encoded[0] == missing) {
                throw new StorageException("key " + missing + " is missing", null);
            }
            return Arrays.copyOfRange(encoded, 1, encoded.length);
        }
    }

    @BeforeEach
    void open() {
        log = new RecordedLog(storage, directory, inner -> StorageAdapters.encoded(inner, "keyed", codec));
        log.write(new Txn.CreateSession(10_000));
        log.create("/a", "1");
        log.snapshot();
    }

    @AfterEach
    void close() {
        log.close();
    }

    private History historyWithout(int key) {
        codec.missing = (byte) key;
        return log.history(null, new QueryLimits(1 << 26, "", () -> {}));
    }

    private static void assertUnavailable(History history, long zxid) {
        String message = assertThrows(HistoryException.class, () -> history.read("/a", false, Moment.ofZxid(zxid)))
                .getMessage();
        assertTrue(message.contains("is missing"), message);
    }

    @Test
    void newerHistoryInTheSameLogFileRemainsReadable() {
        long old = log.set("/a", "2");
        codec.current = 2;
        long base = log.set("/a", "3");
        log.snapshot();
        log.delete("/a");

        History history = historyWithout(1);
        assertEquals(base, history.range().fromZxid());
        assertEquals(
                Set.of("/a"),
                history.read("/a", false, Moment.ofZxid(base)).znodes().keySet());
        assertEquals(
                log.zxid,
                history.lastDeletion("/a", null, History.PAUSE_MILLIS)
                        .deletion()
                        .lastZxid());
        assertUnavailable(history, old);
        String skipped = "Skipped the transactions from " + Zxid.text(Zxid.of(1, 1)) + " to " + Zxid.text(old);
        assertTrue(history.warnings().get(0).startsWith(skipped), history.warnings()::toString);

        assertEquals(0, historyWithout(0).range().fromZxid());
    }

    @Test
    void skippedRecordsAtTheEndOfAnEpochAreAGap() {
        long last = log.set("/a", "2");
        codec.current = 2;
        log.set("/a", "3");
        codec.current = 3;
        log.beginEpoch();
        long unreachable = log.create("/b", "");
        long base = log.create("/c", "");
        log.snapshot();
        log.set("/a", "4");

        History history = historyWithout(2);
        assertEquals(List.of(new HistoryRange.Gap(last, base)), history.range().gaps());
        assertUnavailable(history, unreachable);
    }

    @Test
    void anEarlierStateIsNotReportedAsCurrent() {
        log.set("/a", "2");
        codec.current = 2;
        log.set("/a", "3");

        History history = historyWithout(2);
        String message = assertThrows(StorageException.class, () -> history.read("/a", false, null))
                .getMessage();
        assertTrue(message.contains("key 2 is missing"), message);
    }
}
