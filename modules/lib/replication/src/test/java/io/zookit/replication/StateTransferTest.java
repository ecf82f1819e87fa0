package io.zookit.replication;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.model.Zxid;
import io.zookit.snapshotformat.SnapshotStream;
import io.zookit.spi.consensus.EnsembleReplica;
import io.zookit.spi.consensus.ReplicaEvent;
import io.zookit.spi.consensus.Role;
import io.zookit.spi.consensus.StreamedSnapshot;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.TransactionLog;
import io.zookit.storage.memory.MemoryStorageProvider;
import io.zookit.tck.PluginUnderTest;
import io.zookit.wire.QuorumMessage;
import io.zookit.zab.ZabNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StateTransferTest {
    private static final long LONG_LOG_BYTES = 4 << 20;
    private static final long LEARNER = 7;
    private static final long ZXID = Zxid.of(1, 9);

    private final Storage storage =
            PluginUnderTest.create(new MemoryStorageProvider(), Map.of(), Path.of("transfer"), Path.of("transfer"));
    private final StoredHistory history = new StoredHistory(storage);
    private final List<Long> requestedSnapshots = new ArrayList<>();
    private final List<Outgoing> sent = new ArrayList<>();
    private final List<Consumer<ZabNode>> coreEvents = new ArrayList<>();
    private @Nullable Object streamedSnapshotConsumer;
    private @Nullable StorageException snapshotReadFailure;
    private final SnapshotStore snapshots = of(SnapshotStore.class, (method, arguments) -> {
        if (method.equals("read") && snapshotReadFailure != null) {
            throw snapshotReadFailure;
        }
        throw new AssertionError(method);
    });
    private final EnsembleReplica replica = of(EnsembleReplica.class, (method, arguments) -> switch (method) {
        case "storage" -> of(Storage.class, (call, unused) -> call.equals("log") ? storage.log() : snapshots);
        case "handle" -> {
            ReplicaEvent.SnapshotWanted wanted = (ReplicaEvent.SnapshotWanted) arguments[0];
            requestedSnapshots.add(wanted.atLeastZxid());
            streamedSnapshotConsumer = wanted.fallback().orElseThrow();
            yield null;
        }
        default -> null;
    });
    private final TransferLink link = of(
            TransferLink.class,
            (method, arguments) -> method.equals("send") && sent.add((Outgoing) arguments[0]) ? null : "server 7");
    private final MemberLinks links = of(MemberLinks.class, (method, arguments) -> link);
    private final StateTransfer transfer = new StateTransfer(
            replica,
            history,
            new StorageBridge(replica, history, Runnable::run, event -> coreEvents.add(event)),
            links,
            LONG_LOG_BYTES);

    private static final TransferOutput DISCARDING_OUTPUT = of(TransferOutput.class, (method, arguments) -> null);

    interface Answers {
        Object answer(String method, Object[] arguments);
    }

    static <T> T of(Class<T> type, Answers answers) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> answers.answer(method.getName(), arguments)));
    }

    @BeforeEach
    void requestSnapshotForLearner() {
        storage.open();
        transfer.sendSnapshot(LEARNER, ZXID, true);
        assertEquals(List.of(ZXID), requestedSnapshots);
        assertEquals(List.of(), sent);
    }

    @AfterEach
    void close() {
        storage.close();
    }

    private void completeSnapshot() {
        try (SnapshotWriter writer = storage.snapshots().write(ZXID)) {
            writer.end(null);
        }
        transfer.snapshotTaken();
    }

    /** A server starts to lead once a quorum has its data, and one of the learners may still be empty. */
    @Test
    void aLearnerThatWaitsWhenTheLeaderBeginsToLeadGetsItsSnapshot() {
        transfer.roleChanged(Role.LEADING);
        completeSnapshot();
        assertEquals(1, sent.size());
    }

    /** Recovery skips such a snapshot, and with few writes it remains the newest one for a long time. */
    @Test
    void corruptSnapshotTriggersANewSnapshot() {
        snapshotReadFailure = new CorruptStorageException("a bit has changed");
        assertFailedTransferRequestsANewSnapshot();
    }

    @Test
    void unreadableSnapshotTriggersANewSnapshot() {
        snapshotReadFailure = new StorageException("snapshot: cannot be read", new IOException("Input/output error"));
        assertFailedTransferRequestsANewSnapshot();
    }

    @Test
    void anOlderSnapshotReplacesACorruptOneIfTheLogFollowsIt() {
        long older = ZXID - 5;
        try (SnapshotWriter writer = storage.snapshots().write(older)) {
            writer.end(null);
        }
        for (long zxid = older + 1; zxid <= ZXID; zxid++) {
            storage.log().append(zxid, new byte[8]);
        }
        storage.log().sync();
        snapshotReadFailure = new CorruptStorageException("a bit has changed");
        completeSnapshot();
        assertThrows(IOException.class, () -> sent.get(0).writeNext(DISCARDING_OUTPUT));
        coreEvents.forEach(report -> report.accept(null));

        transfer.sendSnapshot(LEARNER, 0, true);

        assertEquals(List.of(ZXID), requestedSnapshots, "no second snapshot is requested");
        List<Object> written = new ArrayList<>();
        TransferOutput recording = of(TransferOutput.class, (method, arguments) -> {
            written.add(arguments == null ? method : arguments[0]);
            return null;
        });
        assertThrows(IOException.class, () -> sent.get(1).writeNext(recording));
        assertEquals(new QuorumMessage.Snap(older), written.get(0));
    }

    private void assertFailedTransferRequestsANewSnapshot() {
        completeSnapshot();
        assertThrows(IOException.class, () -> sent.get(0).writeNext(DISCARDING_OUTPUT));
        coreEvents.forEach(report -> report.accept(null));
        transfer.sendSnapshot(LEARNER, 0, true);
        assertEquals(List.of(ZXID, ZXID), requestedSnapshots);
        assertEquals(1, sent.size());
        completeSnapshot();
        assertEquals(2, sent.size());
    }

    /** A few large transactions take as much memory as many small ones. */
    @Test
    void coreIsNotifiedWhenALearnerExceedsItsBufferLimit() throws IOException {
        byte[] record = new byte[1 << 20];
        long last = LONG_LOG_BYTES / record.length + 1;
        for (long counter = 1; counter <= last; counter++) {
            storage.log().append(Zxid.of(1, counter), record);
        }
        storage.log().sync();
        transfer.sendLog(LEARNER, 0, Zxid.of(1, last));
        for (long counter = 1; counter < last; counter++) {
            sent.get(0).writeNext(DISCARDING_OUTPUT);
        }
        assertEquals(0, coreEvents.size());
        sent.get(0).writeNext(DISCARDING_OUTPUT);
        assertEquals(1, coreEvents.size());
    }

    @Test
    void unreadableLogIsReportedBeforeTheTransferFails() {
        StorageException corrupt = new CorruptStorageException("wrong checksum");
        TransactionLog log = of(TransactionLog.class, (method, arguments) -> {
            throw corrupt;
        });
        StorageBridge bridge = new StorageBridge(replica, history, Runnable::run, coreEvents::add);
        LogSender sender = new LogSender(log, history, bridge, LEARNER, 0, ZXID, LONG_LOG_BYTES);

        IOException failed = assertThrows(IOException.class, () -> sender.writeNext(DISCARDING_OUTPUT));

        assertEquals(corrupt, failed.getCause());
        assertEquals(2, coreEvents.size(), "the failure, and the new start of the readable log");
    }

    @Test
    void noLearnerWaitsForAFormerLeader() {
        transfer.roleChanged(Role.LOOKING);
        completeSnapshot();
        assertEquals(List.of(), sent);
    }

    @Test
    void learnersTakeTurnsIfNoSnapshotCanBeStored() throws IOException {
        transfer.sendSnapshot(LEARNER + 1, ZXID, false);
        offerStreamedSnapshot(ZXID);
        assertEquals(1, sent.size());
        assertEquals(3, requestedSnapshots.size(), "the second learner requests another snapshot");
        InitialState second = offerStreamedSnapshot(ZXID + 1);

        ByteArrayOutputStream streamed = new ByteArrayOutputStream();
        try (Outgoing sender = sent.get(1)) {
            assertFalse(sender.writeNext(of(TransferOutput.class, (method, arguments) -> streamed)));
        }
        ByteArrayOutputStream stored = new ByteArrayOutputStream();
        SnapshotStream.writeTransfer(second::read, false, stored);
        assertArrayEquals(stored.toByteArray(), streamed.toByteArray());
        assertTrue(second.closed().get());
        assertEquals(1, coreEvents.size());
    }

    @Test
    void aStreamedSnapshotThatIsTooOldOrTooLateIsClosed() {
        assertTrue(offerStreamedSnapshot(ZXID - 1).closed().get());
        assertEquals(List.of(ZXID, ZXID), requestedSnapshots);
        transfer.roleChanged(Role.LOOKING);
        assertTrue(offerStreamedSnapshot(ZXID).closed().get());
        assertEquals(List.of(), sent);
    }

    @SuppressWarnings("unchecked")
    private InitialState offerStreamedSnapshot(long zxid) {
        InitialState snapshot = new InitialState(zxid, new AtomicBoolean());
        ((Consumer<StreamedSnapshot>) streamedSnapshotConsumer).accept(snapshot);
        coreEvents.remove(0).accept(null);
        return snapshot;
    }

    private record InitialState(long zxid, AtomicBoolean closed) implements StreamedSnapshot {
        @Override
        public List<List<Acl>> acls() {
            return List.of(Acl.OPEN_UNSAFE, Acl.READ_UNSAFE);
        }

        @Override
        public void read(SnapshotSink sink) {
            sink.session(1, 4_000);
            SnapshotSender.initialState(sink);
            sink.end(null);
        }

        @Override
        public void close() {
            closed.set(true);
        }
    }
}
