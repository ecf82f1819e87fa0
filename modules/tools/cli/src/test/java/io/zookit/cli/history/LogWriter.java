package io.zookit.cli.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.zookit.config.Config;
import io.zookit.history.History;
import io.zookit.history.IndexDirectory;
import io.zookit.history.QueryLimits;
import io.zookit.kernel.PluginSource;
import io.zookit.kernel.Plugins;
import io.zookit.kernel.Surroundings;
import io.zookit.model.Acl;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.model.ZnodePath;
import io.zookit.model.Zxid;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.tree.DataTree;
import io.zookit.tree.TreeListener;
import io.zookit.tree.TreeOptions;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.TxnCodec;
import java.nio.file.Path;

/** Writes the transaction log of a {@code mapdb} storage, as input for the commands. */
final class LogWriter implements AutoCloseable {
    final Storage storage;
    long session = 0x12;

    private final Path directory;
    private final DataTree tree = new DataTree(new TreeOptions(true, true));
    private long zxid = Zxid.of(1, 0);
    private long timeMillis = 1_700_000_000_000L;

    LogWriter(Path directory) {
        this.directory = directory;
        Config config = Config.builder()
                .set("plugin.storage", "mapdb")
                .set("preAllocSize", 256)
                .set("txnLogSizeLimitInKb", 256)
                .set("forceSync", "no")
                .dataDir(directory)
                .build();
        storage = Plugins.loadStorage(
                config, PluginSource.services(getClass().getClassLoader()), Surroundings.ofMachine("test"));
        storage.open();
    }

    long write(Txn txn) {
        TxnHeader header = new TxnHeader(session, 0, ++zxid, timeMillis += 10);
        tree.apply(header, txn, TreeListener.NONE);
        JuteWriter record = new JuteWriter(100);
        TxnCodec.write(record, header, txn, tree.digest());
        storage.log().append(zxid, record.toByteArray());
        if (zxid % 7 == 0) {
            storage.log().sync();
        }
        return zxid;
    }

    long create(String path, String data) {
        int counter = tree.find(ZnodePath.parent(path)).cversion() + 1;
        return write(new Txn.Create(OpCode.CREATE, path, data.getBytes(UTF_8), Acl.OPEN_UNSAFE, false, 0, counter));
    }

    long set(String path, String data) {
        return set(path, data.getBytes(UTF_8));
    }

    long set(String path, byte[] data) {
        return write(
                new Txn.SetData(OpCode.SET_DATA, path, data, tree.find(path).version() + 1));
    }

    long delete(String path) {
        return write(new Txn.Delete(OpCode.DELETE, path));
    }

    void beginEpoch() {
        zxid = Zxid.of(Zxid.epoch(zxid) + 1, 0);
    }

    History history() {
        storage.log().sync();
        StorageArchive archive = storage.archive().orElseThrow();
        IndexDirectory indexes = new IndexDirectory(
                directory.resolve(IndexDirectory.NAME), archive.sortedTables().orElseThrow(), created -> {});
        return new History(archive, indexes, Long.MAX_VALUE, new QueryLimits(1 << 26, "", () -> {}));
    }

    @Override
    public void close() {
        storage.close();
    }
}
