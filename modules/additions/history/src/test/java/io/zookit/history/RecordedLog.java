package io.zookit.history;

import io.zookit.config.Config;
import io.zookit.kernel.PluginSource;
import io.zookit.kernel.Plugins;
import io.zookit.kernel.Surroundings;
import io.zookit.model.Acl;
import io.zookit.model.OpCode;
import io.zookit.model.PersistedStat;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.model.ZnodePath;
import io.zookit.model.Zxid;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.tree.DataTree;
import io.zookit.tree.SnapshotWalk;
import io.zookit.tree.TreeListener;
import io.zookit.tree.TreeOptions;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.TxnCodec;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Writes transactions to an open storage and to the server's tree, which is the reference for what the history must show. */
final class RecordedLog implements AutoCloseable {
    record Node(byte @Nullable [] data, List<Acl> acl, PersistedStat stat) {
        @Override
        public String toString() {
            return Arrays.toString(data) + acl + stat;
        }
    }

    private static final int SEGMENT_KILOBYTES = 256;

    final Path directory;
    final Storage storage;
    final DataTree tree = new DataTree(new TreeOptions(true, true));
    long zxid = Zxid.of(1, 0);
    long timeMillis = 1_900_000_000_000L;
    long session = 0x12;

    /** While false, transactions reach only the tree, like those that a member misses. */
    boolean logging = true;

    private boolean rollPending;

    RecordedLog(String storageId, Path directory) {
        this(storageId, directory, UnaryOperator.identity());
    }

    /** @param layer wraps the unopened storage */
    RecordedLog(String storageId, Path directory, UnaryOperator<Storage> layer) {
        this.directory = directory;
        storage = layer.apply(load(storageId));
        storage.open();
    }

    private Storage load(String storageId) {
        Config config = Config.builder()
                .set("plugin.storage", storageId)
                .set("preAllocSize", SEGMENT_KILOBYTES)
                .set("txnLogSizeLimitInKb", SEGMENT_KILOBYTES)
                .set("forceSync", "no")
                .dataDir(directory)
                .build();
        return Plugins.loadStorage(
                config, PluginSource.services(RecordedLog.class.getClassLoader()), Surroundings.ofMachine("test"));
    }

    StorageArchive archive() {
        return storage.archive().orElseThrow();
    }

    IndexDirectory indexes() {
        return new IndexDirectory(
                directory.resolve(IndexDirectory.NAME),
                load("mapdb").archive().flatMap(StorageArchive::sortedTables).orElseThrow(),
                created -> {});
    }

    History history() {
        return history(indexes(), new QueryLimits(1 << 26, "", () -> {}));
    }

    History history(@Nullable IndexDirectory indexes, QueryLimits limits) {
        storage.log().sync();
        return new History(archive(), indexes, Long.MAX_VALUE, limits);
    }

    long write(Txn txn) {
        TxnHeader header = new TxnHeader(session, 0, ++zxid, timeMillis += 10);
        tree.apply(header, txn, TreeListener.NONE);
        if (logging) {
            JuteWriter record = new JuteWriter(100);
            TxnCodec.write(record, header, txn, tree.digest());
            // The mapdb storage may postpone a roll, but not for a record that exceeds a segment. Decoding ignores the
            // padding.
            boolean padded = rollPending && !(txn instanceof Txn.CloseSession);
            rollPending &= !padded;
            storage.log()
                    .append(
                            zxid,
                            Arrays.copyOf(record.toByteArray(), padded ? SEGMENT_KILOBYTES << 10 : record.size()));
            if (zxid % 7 == 0) {
                storage.log().sync();
            }
        }
        return zxid;
    }

    Txn.Create creation(OpCode type, String path, String data, boolean ephemeral) {
        int counter = Objects.requireNonNull(tree.find(ZnodePath.parent(path))).cversion() + 1;
        long ttlMillis = type == OpCode.CREATE_TTL ? 60_000 : 0;
        return new Txn.Create(type, path, bytes(data), Acl.OPEN_UNSAFE, ephemeral, ttlMillis, counter);
    }

    long create(String path, String data) {
        return write(creation(OpCode.CREATE, path, data, false));
    }

    long set(String path, String data) {
        return set(path, bytes(data));
    }

    long set(String path, byte[] data) {
        int version = Objects.requireNonNull(tree.find(path)).version() + 1;
        return write(new Txn.SetData(OpCode.SET_DATA, path, data, version));
    }

    long delete(String path) {
        return write(new Txn.Delete(OpCode.DELETE, path));
    }

    void beginEpoch() {
        zxid = Zxid.of(Zxid.epoch(zxid) + 1, 0);
    }

    void snapshot() {
        snapshot(zxid);
    }

    /** Stores the current tree under a zxid, and starts a new log file. An earlier zxid makes a fuzzy snapshot without a digest. */
    void snapshot(long name) {
        storage.log().sync();
        storage.log().roll();
        rollPending = true;
        try (SnapshotWriter writer = storage.snapshots().write(name)) {
            nodes().forEach((path, node) -> writer.node(
                    path, node.data() == null ? null : ByteBuffer.wrap(node.data()), node.acl(), node.stat()));
            writer.end(name == zxid ? tree.digest() : null);
        }
    }

    NavigableMap<String, Node> nodes() {
        NavigableMap<String, Node> nodes = new TreeMap<>();
        SnapshotWalk walk = tree.startWalk((path, content, offset, length, acl, stat) -> nodes.put(
                path.toString(),
                new Node(length < 0 ? null : Arrays.copyOfRange(content, offset, offset + length), acl, stat)));
        boolean complete = false;
        while (!complete) {
            complete = walk.step(1_000);
        }
        return nodes;
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        storage.close();
    }
}
