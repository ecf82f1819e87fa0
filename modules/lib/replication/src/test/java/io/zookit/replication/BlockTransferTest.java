package io.zookit.replication;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.model.ZnodePath;
import io.zookit.replication.SnapshotStreamTest.Written;
import io.zookit.snapshotformat.SnapshotDecoder;
import io.zookit.snapshotformat.SnapshotFormatException;
import io.zookit.snapshotformat.SnapshotStream;
import io.zookit.spi.consensus.EnsembleReplica;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.storage.mapdb.MapdbStorageProvider;
import io.zookit.storage.memory.MemoryStorageProvider;
import io.zookit.tck.PluginUnderTest;
import io.zookit.wire.BlockEncoder;
import io.zookit.wire.LeafRecord;
import io.zookit.wire.Leaves;
import io.zookit.wire.WireFormatException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the transfer of stored blocks, and fuzzes its parser. */
@Tag("slow")
class BlockTransferTest {
    private static final long ZXID = 17;
    private static final int FRAME_OVERHEAD_BYTES = 13;
    private static final PersistedStat INITIAL = new PersistedStat(0, 0, 0, 0, 0, 0, 0, 0, 0);
    private static final String MEMBERS = "server.1=a:2888:3888:participant\nversion=7";
    private static final int SESSION_KIND = 1;
    private static final int BLOCK_KIND = 2;
    private static final int END_KIND = 3;
    private static final Frame SESSION = new Frame(
            SESSION_KIND, ByteBuffer.allocate(12).putLong(5).putInt(4000).array());
    private static final Frame END =
            new Frame(END_KIND, ByteBuffer.allocate(8).putLong(42).array());

    @TempDir
    Path directory = Path.of("");

    @SuppressWarnings("ArrayRecordComponent")
    private record Frame(int kind, byte[] payload) {}

    /** Returns the frames of a snapshot in which only the packed leaves show a client write. */
    private static List<Frame> frames() {
        List<Frame> frames = new ArrayList<>(List.of(SESSION));
        BlockEncoder encoder = new BlockEncoder(1, block -> {
            byte[] payload = new byte[block.remaining()];
            block.get(payload);
            frames.add(new Frame(BLOCK_KIND, payload));
        });
        encoder.node("/", null, Acl.OPEN_UNSAFE, INITIAL);
        for (String path : List.of("/a", "/b", "/c")) {
            byte[] leaf = new byte[LeafRecord.HEADER_BYTES + 3];
            LeafRecord.write(leaf, 0, path, 1, new byte[] {1, 2}, new PersistedStat(3, 4, 5, 6, 1, 0, 0, 0, 3));
            encoder.leaves(new Leaves("", Acl.OPEN_UNSAFE, leaf, 1));
            encoder.flush();
        }
        encoder.node(ZnodePath.ZOOKEEPER, null, Acl.OPEN_UNSAFE, INITIAL);
        encoder.node(ZnodePath.CONFIG, UTF_8.encode(MEMBERS), Acl.READ_UNSAFE, INITIAL);
        encoder.flush();
        frames.add(END);
        return frames;
    }

    /** Encodes each frame as the protocol notes specify, independently of the production code. */
    private static List<byte[]> encode(List<Frame> frames) {
        CRC32C checksum = new CRC32C();
        List<byte[]> encoded = new ArrayList<>();
        for (Frame frame : frames) {
            ByteBuffer bytes = ByteBuffer.allocate(FRAME_OVERHEAD_BYTES + frame.payload.length);
            checksum.update(bytes.put((byte) frame.kind)
                    .putInt(frame.payload.length)
                    .duplicate()
                    .flip());
            bytes.putInt((int) checksum.getValue()).put(frame.payload);
            checksum.update(frame.payload);
            encoded.add(bytes.putInt((int) checksum.getValue()).array());
        }
        return encoded;
    }

    private static byte[] transfer(List<byte[]> encoded) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(new byte[] {(byte) 0xDA, 0x4B, 0x42, 0x4C});
        encoded.forEach(out::writeBytes);
        return out.toByteArray();
    }

    private static boolean isAccepted(byte[] transfer) throws IOException {
        try {
            return new SnapshotDecoder(Long.MAX_VALUE, (path, acl) -> {})
                    .readTransfer(ByteBuffer.wrap(transfer), new SnapshotInspector(new Written(), () -> {}));
        } catch (SnapshotFormatException | WireFormatException rejected) {
            return false;
        }
    }

    private Storage open(String name, String format) {
        Path data = directory.resolve(name);
        // The memory engine accepts no blocks.
        Storage storage = format.equals("blocks")
                ? PluginUnderTest.create(new MapdbStorageProvider(), Map.of("preAllocSize", "64"), data, data)
                : PluginUnderTest.create(new MemoryStorageProvider(), Map.of(), data, data);
        storage.open();
        return storage;
    }

    private static SnapshotReceiver receiver(Storage storage, Storage preloaded) {
        StoredHistory history = new StoredHistory(storage);
        EnsembleReplica replica = StateTransferTest.of(
                EnsembleReplica.class,
                (method, arguments) -> method.equals("preload")
                        ? Optional.of(preloaded.snapshots().write(ZXID))
                        : storage);
        TransferLink link = StateTransferTest.of(TransferLink.class, (method, arguments) -> "server 1");
        return new SnapshotReceiver(history, new StorageBridge(replica, history, task -> {}, event -> {}), link, ZXID);
    }

    private static List<String> content(Storage storage) {
        Written written = new Written();
        storage.snapshots().read(ZXID, written);
        return written.lines;
    }

    @ParameterizedTest
    @CsvSource({"true, blocks", "true, records", "false, records"})
    void theLearnerStoresTheSnapshotInItsOwnFormat(boolean negotiated, String format) throws IOException {
        try (Storage leader = open("leader", "blocks");
                Storage learner = open("learner", format);
                Storage preloaded = open("preloaded", "blocks")) {
            try (SnapshotWriter writer = leader.snapshots().write(ZXID)) {
                writer.session(5, 4000);
                frames().stream()
                        .filter(frame -> frame.kind == BLOCK_KIND)
                        .forEach(frame -> writer.block(ByteBuffer.wrap(frame.payload)));
                writer.end(negotiated ? Long.valueOf(42) : null);
            }
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            int[] reads = {0};
            SnapshotStream.writeTransfer(
                    sink -> {
                        reads[0]++;
                        leader.snapshots().read(ZXID, sink);
                    },
                    negotiated,
                    out);
            assertEquals(negotiated ? 1 : 2, reads[0], "passes over the stored snapshot");
            assertEquals(negotiated, Arrays.equals(transfer(encode(frames())), out.toByteArray()));

            SnapshotReceiver receiver = receiver(learner, preloaded);
            ByteBuffer arrived = ByteBuffer.wrap(Arrays.copyOf(out.toByteArray(), out.size() + 20));
            for (int end = 0; end < out.size(); end++) {
                assertFalse(receiver.take(arrived.limit(end)));
            }
            assertTrue(receiver.take(arrived.limit(arrived.capacity())));
            assertEquals(20, arrived.remaining(), "the next packet is not consumed");
            assertEquals(List.of(), learner.snapshots().zxids());
            receiver.end();

            assertEquals(content(leader), content(learner));
            SnapshotInspector stored = SnapshotInspector.read(learner.snapshots(), ZXID, () -> {});
            assertEquals(format.equals("blocks"), stored.hasBlocks());
            if (stored.hasBlocks()) {
                assertEquals(content(leader), content(preloaded));
            }
            assertEquals(MEMBERS, new String(stored.config(), UTF_8));
            assertEquals(
                    ZXID,
                    WrittenZnodes.firstWriteZxid(learner, learner.snapshots().zxids()));
        }
    }

    @ParameterizedTest
    @CsvSource({"blocks", "records"})
    void aMalformedBlockLeavesNoSnapshotAndIsNoStorageFailure(String format) {
        List<Frame> frames = frames();
        frames.add(3, new Frame(BLOCK_KIND, new byte[] {99}));
        try (Storage learner = open("learner", format);
                Storage preloaded = open("preloaded", "blocks")) {
            SnapshotReceiver receiver = receiver(learner, preloaded);
            IOException failure =
                    assertThrows(IOException.class, () -> receiver.take(ByteBuffer.wrap(transfer(encode(frames)))));
            assertEquals("a block is malformed: an entry is of the unknown kind 99", failure.getMessage());
            receiver.abandoned();
            assertEquals(List.of(), preloaded.snapshots().zxids());
            assertEquals(List.of(), learner.snapshots().zxids());
        }
    }

    @Test
    void noFlippedBitIsAccepted() throws IOException {
        byte[] valid = transfer(encode(frames()));
        assertTrue(isAccepted(valid));
        for (int bit = 0; bit < valid.length * Byte.SIZE; bit++) {
            byte[] corrupt = valid.clone();
            corrupt[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
            assertFalse(isAccepted(corrupt), "bit " + bit);
        }
    }

    @Test
    void noMissingRepeatedOrReorderedFrameIsAccepted() throws IOException {
        for (int i = 0; i < frames().size() - 1; i++) {
            List<byte[]> missing = encode(frames());
            List<byte[]> repeated = encode(frames());
            List<byte[]> reordered = encode(frames());
            repeated.add(i, missing.remove(i));
            Collections.swap(reordered, i, i + 1);
            for (List<byte[]> invalid : List.of(missing, repeated, reordered)) {
                assertFalse(isAccepted(transfer(invalid)), "frame " + i);
            }
        }
        assertFalse(isAccepted(transfer(encode(List.of(SESSION, END)))));
        assertFalse(isAccepted(transfer(encode(List.of(frames().get(1), SESSION, frames().get(2), END)))));
    }

    /** Any other exception would count as a storage failure, and stop the learner. */
    @Test
    void fuzzedFramesWithValidChecksumsCauseOnlyFormatExceptions() throws IOException {
        long seed = Long.getLong("zookit.seed", 1);
        Random random = new Random(seed);
        int rounds = 30_000;
        int accepted = 0;
        for (int round = 0; round < rounds; round++) {
            List<Frame> frames = frames();
            int index = random.nextInt(frames.size());
            int kind = frames.get(index).kind;
            byte[] payload = frames.get(index).payload.clone();
            int offset = random.nextInt(payload.length - 3);
            switch (random.nextInt(5)) {
                case 0 -> kind = random.nextInt(5);
                case 1 -> payload = Arrays.copyOf(payload, random.nextInt(payload.length + 9));
                case 2 ->
                    ByteBuffer.wrap(payload)
                            .putInt(offset, random.nextBoolean() ? Integer.MAX_VALUE : random.nextInt(-2, 3));
                default -> payload[offset] = (byte) random.nextInt();
            }
            frames.set(index, new Frame(kind, payload));
            try {
                accepted += isAccepted(transfer(encode(frames))) ? 1 : 0;
            } catch (RuntimeException e) {
                throw new AssertionError("seed " + seed + ", round " + round, e);
            }
        }
        assertTrue(accepted > 0 && accepted < rounds, accepted + " transfers were accepted");
    }
}
