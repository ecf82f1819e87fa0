package io.zookit.damage;

import io.zookit.cli.ToolRun;
import io.zookit.client.Client;
import io.zookit.client.ClientOptions;
import io.zookit.config.Config;
import io.zookit.disk.DiskCalls;
import io.zookit.integrity.StoredValues;
import io.zookit.kernel.PluginSource;
import io.zookit.kernel.Plugins;
import io.zookit.kernel.Surroundings;
import io.zookit.localserver.LocalServer;
import io.zookit.memberstatus.MemberStatus;
import io.zookit.model.Zxid;
import io.zookit.ports.Ports;
import io.zookit.server.data.DataDirectory;
import io.zookit.spi.ServerClock;
import io.zookit.spi.consensus.Role;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.storagehost.framed.FramedStorage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A server with a storage {@link Layout} on a {@link FailingDisk}, and access to its files and to the tool. */
final class Server extends LocalServer {
    private static final int BUILT_IN_ZNODES = 4;

    final Path dataDir;
    final FailingDisk disk = new FailingDisk();
    private final Path configFile;

    Server(Path directory, Layout layout) throws IOException {
        super(directory.resolve("data"), PluginSource.instances());
        on(disk);
        dataDir = Files.createDirectories(directory.resolve("data"));
        configFile = directory.resolve("zoo.cfg");
        set("dataLogDir", dataDir.resolve(layout.logDirectory))
                .set("clientPort", Ports.free())
                .set("plugin.transport", "selector")
                .set("plugin.storage", layout.storage)
                .set("snapshot.afterRestart", false)
                .set("preAllocSize", 32)
                .set("txnLogSizeLimitInKb", 32)
                .set(
                        "storage.encrypted.keyFile",
                        Files.writeString(
                                directory.resolve("keys"), Base64.getEncoder().encodeToString(new byte[32])))
                .set("4lw.commands.whitelist", "*")
                .set("tickTime", 2_000);
    }

    /** Replaces {@link #disk} from the next start on. */
    Server on(DiskCalls other) {
        usePlugins(StoragePlugins.on(other));
        return this;
    }

    /** Uninstalls a storage plugin from the next start on. */
    Server without(String storage) {
        usePlugins(StoragePlugins.on(disk, storage));
        return this;
    }

    @Override
    public Server set(String key, @Nullable Object value) {
        super.set(key, value);
        return this;
    }

    /** Writes the file for a tool. The server does not get it, and so cannot save its membership there. */
    Path configFile() {
        return writeSettings(configFile);
    }

    private Path writeSettings(Path file) {
        try {
            return Files.write(
                    file, settings().entrySet().stream().map(Object::toString).toList());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    Config config() {
        return config(configFile);
    }

    private Config config(Path file) {
        return settings().containsKey("dynamicConfigFile")
                ? Config.read(List.of(writeSettings(file).toString()), Map.of())
                : super.startupConfig();
    }

    DataDirectory directory() {
        return new DataDirectory(config(), plugins());
    }

    /** Returns an unopened storage on this server's files. */
    Storage storage() {
        return Plugins.loadStorage(config(), plugins(), Surroundings.ofMachine("test"));
    }

    @Override
    protected Config startupConfig() {
        return config(configFile.resolveSibling("server.cfg"));
    }

    @Override
    public Server start() {
        super.start();
        return this;
    }

    @Override
    public Server awaitServing() {
        super.awaitServing();
        return this;
    }

    Client connect() {
        return Client.connect(ClientOptions.of(awaitServing().connectString()));
    }

    long zxid() {
        return MemberStatus.parse(command("memb")).orElseThrow().data().zxid();
    }

    /** Returns whether the server serves at least so many znodes besides the built-in ones. */
    boolean servesZnodes(int count) {
        Long znodes = MemberStatus.parse(command("memb")).orElseThrow().data().znodes();
        return role() != Role.LOOKING && znodes != null && znodes >= count + BUILT_IN_ZNODES;
    }

    void awaitStatus(String text) {
        await(text, () -> command("memb").contains(text));
    }

    boolean hasMetric(String name, long value) {
        return command("mntr").contains("zk_" + name + "\t" + value + "\n");
    }

    /** Runs a command of the tool on this server's configuration. */
    ToolRun tool(String command, String... more) {
        return ToolRun.with(
                plugins(),
                Stream.concat(Stream.of(command, configFile()), Stream.of(more)).toArray());
    }

    /** Converts the data in place, to the storage that is configured now. */
    ToolRun convertFrom(String storage, String... options) throws IOException {
        Path source = Files.writeString(
                configFile.resolveSibling("source.cfg"), Files.readString(configFile()) + "plugin.storage=" + storage);
        return ToolRun.with(
                plugins(),
                Stream.concat(Stream.of("convert", source, configFile), Stream.of(options))
                        .toArray());
    }

    List<Path> setAside() throws IOException {
        try (Stream<Path> entries = Files.list(dataDir)) {
            return entries.filter(entry -> entry.getFileName().toString().startsWith("data.until-"))
                    .toList();
        }
    }

    void takeSnapshot() throws IOException {
        List<String> before = snapshotFiles();
        Files.createFile(dataDir.resolve("snapshot-request"));
        await(
                "a snapshot",
                () -> !snapshotFiles().equals(before)
                        && dataDir.toFile().list((parent, name) -> name.startsWith("snapshot-request")).length == 0);
    }

    private List<String> snapshotFiles() {
        try {
            return image().numbered("snapshot");
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    DirectoryImage image() throws IOException {
        return DirectoryImage.of(dataDir);
    }

    /** Returns what a kill leaves of this idle server, once it has recorded its last zxid as durable. */
    DirectoryImage crashImage() throws IOException {
        long zxid = zxid();
        await("the durable position", () -> durableZxid() >= zxid);
        return image();
    }

    /**
     * Waits until the log of this member has a transaction, and its first commit is recorded. A member applies what the others have
     * committed without waiting for its own disk, and a stop drops the writes that are still queued.
     */
    void awaitStored(long zxid) {
        await("server " + port() + " to store " + Zxid.text(zxid), () -> {
            long durable = durableZxid();
            return durable >= zxid || (durable > 0 && hasLogged(zxid));
        });
    }

    /** Reads the log if the storage allows that, because the durable position follows it only after two seconds. */
    private boolean hasLogged(long zxid) {
        StorageArchive archive = storage().archive().orElse(null);
        return archive != null && archive.segments().stream().anyMatch(segment -> reaches(archive, segment, zxid));
    }

    private static boolean reaches(StorageArchive archive, StorageArchive.Segment segment, long zxid) {
        try (LogReader reader = archive.read(segment).orElse(null)) {
            while (reader != null && reader.next()) {
                if (reader.zxid() >= zxid) {
                    return true;
                }
            }
            return false;
        } catch (CorruptStorageException partlyWritten) {
            return false;
        }
    }

    private long durableZxid() {
        Path engine = dataDir.resolve(FileEngine.ID);
        if (!Files.exists(engine)) {
            return StoredValues.read(StoredValues.withoutOpening(storage()), "").durableZxid();
        }
        // The values have no lock, and the directory in place of the log has no segments.
        try (FramedStorage values = new FramedStorage(new FileEngine(), engine, dataDir, ServerClock.system())) {
            values.openForReading();
            return StoredValues.read(values.values(), "").durableZxid();
        }
    }
}
