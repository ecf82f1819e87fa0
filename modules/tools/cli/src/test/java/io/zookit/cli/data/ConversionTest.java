package io.zookit.cli.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.cli.TestTools;
import io.zookit.cli.common.DataLocation;
import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.ToolContext;
import io.zookit.kernel.PluginSource;
import io.zookit.kernel.Plugins;
import io.zookit.kernel.Surroundings;
import io.zookit.model.Acl;
import io.zookit.model.OpCode;
import io.zookit.model.PersistedStat;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.spi.PluginContext;
import io.zookit.spi.Setting;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageProvider;
import io.zookit.spi.storage.TransactionLog;
import io.zookit.spi.storage.ValueStore;
import io.zookit.storage.files.FilesStorageProvider;
import io.zookit.storage.mapdb.MapdbStorageProvider;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.TxnCodec;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Conversions whose copy is written successfully, but is hard to read back. */
final class ConversionTest {
    private static final int DATA_BYTES = 1000;

    @TempDir
    Path directory = Path.of("");

    /** Runs when a snapshot of the target is read. */
    private Runnable onSnapshotRead = () -> {};

    private final ReferenceQueue<byte[]> collected = new ReferenceQueue<>();
    private @Nullable Reference<byte[]> writtenData;

    private final PluginSource plugins = PluginSource.instances(new FilesStorageProvider(), new WatchedProvider());
    private final ToolContext tools = TestTools.context(plugins);

    /** Wraps the storage {@code mapdb} to observe snapshot reads and the written data. */
    private final class WatchedProvider implements StorageProvider {
        private final StorageProvider delegate = new MapdbStorageProvider();

        @Override
        public String id() {
            return delegate.id();
        }

        @Override
        public List<Setting> settings() {
            return delegate.settings();
        }

        @Override
        public Storage create(PluginContext context) {
            return new Watched(delegate.create(context));
        }
    }

    private final class Watched implements Storage {
        private final Storage delegate;

        Watched(Storage delegate) {
            this.delegate = delegate;
        }

        @Override
        public void open() {
            delegate.open();
        }

        @Override
        public List<String> repairs() {
            return delegate.repairs();
        }

        @Override
        public String location() {
            return delegate.location();
        }

        @Override
        public TransactionLog log() {
            return delegate.log();
        }

        @Override
        public SnapshotStore snapshots() {
            return new WatchedSnapshots(delegate.snapshots());
        }

        @Override
        public ValueStore values() {
            return delegate.values();
        }

        @Override
        public void close() {
            delegate.close();
        }
    }

    private final class WatchedSnapshots implements SnapshotStore {
        private final SnapshotStore delegate;

        WatchedSnapshots(SnapshotStore delegate) {
            this.delegate = delegate;
        }

        @Override
        public List<Long> zxids() {
            return delegate.zxids();
        }

        @Override
        public SnapshotWriter write(long zxid) {
            return new WatchedWriter(delegate.write(zxid));
        }

        @Override
        public void read(long zxid, SnapshotSink sink) {
            onSnapshotRead.run();
            delegate.read(zxid, sink);
        }

        @Override
        public long retain(int count) {
            return delegate.retain(count);
        }
    }

    private final class WatchedWriter implements SnapshotWriter {
        private final SnapshotWriter delegate;

        WatchedWriter(SnapshotWriter delegate) {
            this.delegate = delegate;
        }

        @Override
        public void session(long id, int timeoutMillis) {
            delegate.session(id, timeoutMillis);
        }

        @Override
        public void node(String path, @Nullable ByteBuffer data, List<Acl> acl, PersistedStat stat) {
            if (data != null && data.remaining() == DATA_BYTES) {
                writtenData = new WeakReference<>(data.array(), collected);
            }
            delegate.node(path, data, acl, stat);
        }

        @Override
        public void end(@Nullable Long digest) {
            delegate.end(digest);
        }

        @Override
        public void close() {
            delegate.close();
        }
    }

    private String run(int exitCode, String... arguments) {
        StringWriter text = new StringWriter();
        CommandLine line = TestTools.commandLine(plugins);
        line.setOut(new PrintWriter(text)).setErr(new PrintWriter(text));
        assertEquals(exitCode, line.execute(arguments), text.toString());
        return text.toString();
    }

    private void write(String location, String path) {
        try (Storage storage = Plugins.loadStorage(
                DataLocation.parse(location, tools).config(), tools.pluginSource(), Surroundings.ofMachine("test"))) {
            storage.open();
            Txn txn = new Txn.Create(OpCode.CREATE2, path, new byte[DATA_BYTES], Acl.OPEN_UNSAFE, false, 0, 1);
            JuteWriter record = new JuteWriter(100);
            TxnCodec.write(record, new TxnHeader(1, 1, 1, 1), txn, null);
            storage.log().append(1, record.toByteArray());
            storage.log().sync();
        }
    }

    private List<String> files() throws IOException {
        try (Stream<Path> files = Files.walk(directory.resolve("target"))) {
            return files.map(Path::toString).sorted().toList();
        }
    }

    @BeforeEach
    void writeBoth() {
        write("files:" + directory.resolve("source"), "/new");
        write("mapdb:" + directory.resolve("target"), "/old");
    }

    /** Neither an exception nor an error may leave the old data under another name. */
    @Test
    void anyFailureLeavesTheTargetUnchanged() throws IOException {
        List<String> before = files();
        String from = "files:" + directory.resolve("source");
        String to = "mapdb:" + directory.resolve("target");
        onSnapshotRead = () -> {
            throw new OutOfMemoryError("Java heap space (simulated)");
        };
        String text = run(ExitCodes.NO_DATA_ACCESS, "convert", "--set-aside", from, to);
        assertTrue(text.contains("JVMFLAGS"), text);
        assertEquals(before, files());
        onSnapshotRead = () -> {};
        run(ExitCodes.NORMAL, "convert", "--set-aside", from, to);
    }

    /** Apache ZooKeeper's dataDir does not show that the log is elsewhere. */
    @Test
    void aSourceWithoutALogNeedsItsLogDirectory() {
        String snapshotOnly = "files:" + directory.resolve("snapshot");
        String text = run(ExitCodes.NORMAL, "convert", "files:" + directory.resolve("source"), snapshotOnly);
        assertFalse(text.contains("no transaction log"), text);
        text = run(ExitCodes.NO_DATA_ACCESS, "convert", snapshotOnly, "mapdb:" + directory.resolve("new"));
        assertTrue(text.contains("no transaction log"), text);
        assertTrue(Files.notExists(directory.resolve("new")));
        run(
                ExitCodes.NORMAL,
                "convert",
                snapshotOnly + "," + directory.resolve("snapshot"),
                "mapdb:" + directory.resolve("new"));
    }

    /** Two trees of half the memory each would not fit. */
    @Test
    void theSourceTreeIsReleasedBeforeTheCopyIsRead() {
        onSnapshotRead = () -> {
            assertNotNull(writtenData);
            Reference<?> cleared = null;
            for (int attempt = 0; attempt < 10 && cleared == null; attempt++) {
                System.gc();
                cleared = pollCollected();
            }
            assertNotNull(cleared, "the data that was written is still held");
        };
        run(ExitCodes.NORMAL, "convert", "files:" + directory.resolve("source"), "mapdb:" + directory.resolve("new"));
    }

    private @Nullable Reference<?> pollCollected() {
        try {
            return collected.remove(100);
        } catch (InterruptedException ended) {
            throw new IllegalStateException(ended);
        }
    }
}
