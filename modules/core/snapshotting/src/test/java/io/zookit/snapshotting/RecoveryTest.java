package io.zookit.snapshotting;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.model.Zxid;
import io.zookit.spi.ServerClock;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.TransactionLog;
import io.zookit.spi.storage.ValueStore;
import io.zookit.tree.DataTree;
import io.zookit.tree.Outcome;
import io.zookit.tree.TreeOptions;
import io.zookit.tree.Znode;
import io.zookit.wire.BlockContent;
import io.zookit.wire.BlockEncoder;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.LeafRecord;
import io.zookit.wire.Leaves;
import io.zookit.wire.TxnCodec;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An older snapshot may replace the newest one only if no acknowledged write is lost. */
class RecoveryTest {
    private static final long OLDER = Zxid.of(4, 7);
    /** The zxid of a snapshot from the leader of a new epoch. It covers the whole previous epoch. */
    private static final long NEWEST = Zxid.of(5, 0);

    private static final StorageException CORRUPT = new CorruptStorageException("a bit has changed");
    private static final StorageException UNREADABLE =
            new StorageException("the disk does not give it", new IOException("Input/output error"));

    private final NavigableSet<Long> log = new TreeSet<>();
    /** The number of znodes in the older snapshot, besides the reserved ones. */
    private int znodes;

    /** The content of the newest snapshot, if reading it does not fail. */
    private Consumer<SnapshotSink> newestContent = sink -> {};

    private List<Long> snapshotZxids = List.of(NEWEST, OLDER);

    /**
     * Recovers from both snapshots and a log.
     *
     * @param newestFailure the failure of reading the newest snapshot
     * @return the last recovered zxid
     */
    private long recoverLastZxid(StorageException newestFailure, long... logged) {
        log.clear();
        for (long zxid : logged) {
            log.add(zxid);
        }
        return recover(storage(newestFailure)).lastZxid();
    }

    @Test
    void corruptSnapshotFallsBackToTheOlderSnapshotAndLog() {
        assertEquals(Zxid.of(5, 1), recoverLastZxid(CORRUPT, Zxid.of(4, 8), Zxid.of(4, 9), Zxid.of(5, 1)));
    }

    /** The time of each transaction in this log is the counter of its zxid. */
    @Test
    void theFirstTransactionAfterTheSnapshotDatesIt() {
        log.addAll(List.of(Zxid.of(4, 8), Zxid.of(4, 9), Zxid.of(5, 1)));
        assertEquals(8, recover(storage(CORRUPT)).firstReplayedMillis());
    }

    @Test
    void logStartingAfterACorruptSnapshotCannotReplaceIt() {
        StorageException refusal = assertThrows(StorageException.class, () -> recoverLastZxid(CORRUPT, Zxid.of(5, 1)));
        assertTrue(
                String.valueOf(refusal.getMessage()).contains("the transactions in between are missing"),
                refusal::getMessage);
    }

    @Test
    void unreadableSnapshotWithPossibleDataLossFailsStartupWithItsCause() {
        assertSame(UNREADABLE, assertThrows(StorageException.class, () -> recoverLastZxid(UNREADABLE, Zxid.of(5, 1))));
        assertSame(UNREADABLE, assertThrows(StorageException.class, () -> recoverLastZxid(UNREADABLE, Zxid.of(4, 8))));
    }

    @Test
    void aLargeStateIsIntactAlthoughTheStorageReusesItsBuffer() {
        znodes = RecoveryApplier.CHANGES_AT_ONCE + 20_000;
        LongStream.rangeClosed(1, znodes).forEach(counter -> log.add(OLDER + counter));

        DataTree tree = recover(storage(CORRUPT)).tree();

        assertEquals(OLDER + znodes, tree.lastZxid());
        for (int number = 0; number < znodes; number++) {
            Znode node = tree.find("/" + number);
            assertEquals(number, ByteBuffer.wrap(node.content()).getInt(node.dataOffset()));
        }
    }

    /** Writes a tree with one leaf, and a wrong digest of the tree or of the leaf. */
    private static void writeWrongDigest(SnapshotSink sink, boolean ofLeaf) {
        PersistedStat stat = new PersistedStat(0, 0, 0, 0, 0, 0, 0, 0, 0);
        byte[] record = new byte[LeafRecord.HEADER_BYTES + 1];
        LeafRecord.write(record, 0, "/a", 1, null, stat);
        LeafRecord.setDigest(record, 0, ofLeaf ? 1 : 0);
        BlockEncoder blocks = new BlockEncoder(1, sink::block);
        blocks.node("/", null, Acl.OPEN_UNSAFE, stat);
        blocks.leaves(new Leaves("", Acl.OPEN_UNSAFE, record, 1));
        blocks.flush();
        sink.end(ofLeaf ? null : 1L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void snapshotWithAWrongDigestIsUsedOnlyIfNothingCanReplaceIt(boolean ofLeaf) {
        newestContent = sink -> writeWrongDigest(sink, ofLeaf);
        log.add(Zxid.of(5, 1));
        Recovery.Recovered<Sessions> used = recover(storage(null));
        assertEquals(NEWEST, used.snapshotZxid());
        assertEquals(NEWEST, used.mismatchZxid());
        assertNotNull(used.tree().find("/a"));

        // Now the log continues the older snapshot, which can therefore replace the newest.
        log.add(OLDER + 1);
        Recovery.Recovered<Sessions> replaced = recover(storage(null));
        assertEquals(OLDER, replaced.snapshotZxid());
        assertEquals(0, replaced.mismatchZxid());
    }

    enum Transfer {
        COMPLETE,
        ABANDONED,
        WRONG_DIGEST,
        DUPLICATE_ZNODE,
        RECORDS,
        OTHER_ZXID
    }

    @ParameterizedTest
    @EnumSource
    void onlyACompletePreloadReplacesReadingTheSnapshot(Transfer transfer) {
        snapshotZxids = List.of();
        List<Thread> threads = new CopyOnWriteArrayList<>();
        SnapshotPreloader preloader = new SnapshotPreloader(storage(CORRUPT), new TreeOptions(true, true), task -> {
            Thread thread = new Thread(task);
            threads.add(thread);
            return thread;
        });
        int count = 2 * RecoveryApplier.CHANGES_AT_ONCE;
        PersistedStat stat = new PersistedStat(0, 0, 0, 0, 0, 0, 0, 0, 0);
        try (SnapshotWriter writer = preloader
                .begin(transfer == Transfer.OTHER_ZXID ? OLDER - 1 : OLDER)
                .orElseThrow()) {
            writer.session(9, 4_000);
            BlockEncoder blocks = new BlockEncoder(1, writer::block);
            BlockContent content = transfer == Transfer.RECORDS ? writer::node : blocks;
            content.node("/", null, Acl.OPEN_UNSAFE, stat);
            for (int i = 0; i < count; i++) {
                content.node(
                        "/" + (transfer == Transfer.DUPLICATE_ZNODE ? i % 60_000 : i), null, Acl.OPEN_UNSAFE, stat);
            }
            blocks.flush();
            if (transfer != Transfer.ABANDONED) {
                writer.end(transfer == Transfer.WRONG_DIGEST ? 1L : null);
            }
        }
        threads.forEach(thread -> assertDoesNotThrow(() -> thread.join()));
        snapshotZxids = List.of(OLDER);

        Recovery.Recovered<Sessions> first = recover(storage(CORRUPT), preloader);
        Recovery.Recovered<Sessions> second = recover(storage(CORRUPT), preloader);

        // The preloaded root has many children; the stored snapshot has only /zookeeper. A preload is used once.
        boolean isUsed = transfer == Transfer.COMPLETE;
        assertEquals(isUsed ? count : 1, first.tree().find("/").childCount());
        assertEquals(1, second.tree().find("/").childCount());
        assertEquals(isUsed ? 1 : 0, first.sessions().size());
        assertEquals(OLDER, first.lastZxid());
    }

    @Test
    void aMemberWithDataDoesNotPreload() {
        SnapshotPreloader preloader = new SnapshotPreloader(storage(CORRUPT), new TreeOptions(true, true), Thread::new);
        assertTrue(preloader.begin(NEWEST).isEmpty());
        snapshotZxids = List.of();
        log.add(1L);
        assertTrue(preloader.begin(NEWEST).isEmpty());
    }

    private static Recovery.Recovered<Sessions> recover(Storage storage) {
        return recover(storage, new SnapshotPreloader(storage, new TreeOptions(true, true), Thread::new));
    }

    private static Recovery.Recovered<Sessions> recover(Storage storage, SnapshotPreloader preloader) {
        return new Recovery<>(
                        storage,
                        new TreeOptions(true, true),
                        ServerClock.system(),
                        new RecoveryProgress(),
                        Thread::new,
                        tree -> new Sessions(new ArrayList<>()))
                .recover(preloader);
    }

    private record Sessions(List<Long> ids) implements RecoveredSessions {
        @Override
        public void add(long id, int timeoutMillis) {
            ids.add(id);
        }

        @Override
        public void replayed(TxnHeader header, Txn txn, int recordBytes, Outcome outcome) {}

        @Override
        public int size() {
            return ids.size();
        }
    }

    private static <T> T stub(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    /** Returns a storage with the snapshots and the log of this test. Reading the newest snapshot throws the failure, if there is one. */
    private Storage storage(StorageException newestFailure) {
        SnapshotStore snapshots = stub(SnapshotStore.class, (proxy, method, arguments) -> {
            if (method.getName().equals("zxids")) {
                return snapshotZxids;
            }
            if (arguments[0].equals(NEWEST)) {
                if (newestFailure != null) {
                    throw newestFailure;
                }
                newestContent.accept((SnapshotSink) arguments[1]);
                return null;
            }
            writeOlderSnapshot((SnapshotSink) arguments[1]);
            return null;
        });
        TransactionLog transactions =
                stub(TransactionLog.class, (proxy, method, arguments) -> switch (method.getName()) {
                    case "firstZxid" -> log.isEmpty() ? 0 : log.first();
                    case "precedingZxid" -> 0L;
                    case "lastZxid" -> log.isEmpty() ? 0 : log.last();
                    default -> new Reader(log.tailSet((Long) arguments[0], false));
                });
        return stub(Storage.class, (proxy, method, arguments) -> switch (method.getName()) {
            case "log" -> transactions;
            case "snapshots" -> snapshots;
            case "values" -> stub(ValueStore.class, (values, get, name) -> null);
            default -> "here";
        });
    }

    private void writeOlderSnapshot(SnapshotSink sink) {
        PersistedStat stat = new PersistedStat(0, 0, 0, 0, 0, 0, 0, 0, 0);
        for (String path : List.of("/", "/zookeeper", "/zookeeper/config", "/zookeeper/quota")) {
            sink.node(path, ByteBuffer.allocate(0), Acl.OPEN_UNSAFE, stat);
        }
        ByteBuffer data = ByteBuffer.allocate(Integer.BYTES);
        for (int number = 0; number < znodes; number++) {
            sink.node("/" + number, data.putInt(0, number), Acl.OPEN_UNSAFE, stat);
        }
        sink.end(null);
    }

    /** A transaction for each zxid, which changes nothing. */
    private static final class Reader implements LogReader {
        private final NavigableSet<Long> remaining;
        private long zxid;

        Reader(NavigableSet<Long> remaining) {
            this.remaining = new TreeSet<>(remaining);
        }

        @Override
        public boolean next() {
            Long first = remaining.pollFirst();
            zxid = first == null ? zxid : first;
            return first != null;
        }

        @Override
        public long zxid() {
            return zxid;
        }

        @Override
        public ByteBuffer record() {
            JuteWriter writer = new JuteWriter(64);
            TxnCodec.write(writer, new TxnHeader(1, 1, zxid, Zxid.counter(zxid)), new Txn.Rejected(-1), null);
            return ByteBuffer.wrap(writer.toByteArray());
        }

        @Override
        public void close() {}
    }
}
