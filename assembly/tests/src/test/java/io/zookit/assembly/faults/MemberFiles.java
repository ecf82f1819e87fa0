package io.zookit.assembly.faults;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.config.Config;
import io.zookit.kernel.PluginSource;
import io.zookit.kernel.Plugins;
import io.zookit.kernel.Surroundings;
import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** The files of a Zookit member with the storage {@code mapdb} or {@code files}. The lists omit empty files. */
public record MemberFiles(Path dataDir, String storage) {
    /** Returns the files of one type, {@code log} or {@code snapshot}, without the placeholder of {@code mapdb}. */
    List<Path> newestFirst(String type) {
        Comparator<Path> byZxid = Comparator.comparingLong(
                file -> Long.parseLong(file.getFileName().toString().substring(type.length() + 1), 16));
        return matching(type + "\\.(?!0{16})[0-9a-f]+").stream()
                .sorted(byZxid.reversed())
                .toList();
    }

    List<Path> values() {
        return matching("value\\.(?!layout)\\w+|\\w+Epoch");
    }

    private List<Path> matching(String regex) {
        // A directory that release 1.4.0 has created keeps its layout.
        Path inner = dataDir.resolve("version-2/mapdb-1");
        return Distribution.list(Files.isDirectory(inner) ? inner : inner.getParent()).stream()
                .filter(file -> file.getFileName().toString().matches(regex)
                        && file.toFile().length() > 0)
                .toList();
    }

    /** Changes a znode's data in the newest snapshot, and leaves all checksums valid. The member must not be running. */
    void alter(String path) throws IOException {
        List<URL> jars = new ArrayList<>();
        for (Path jar : Distribution.list(Distribution.built().plugins().resolve("storage-" + storage))) {
            jars.add(jar.toUri().toURL());
        }
        Config config = Config.of(Map.of("dataDir", dataDir.toString(), "clientPort", "0", "plugin.storage", storage));
        try (URLClassLoader loader =
                        new URLClassLoader(jars.toArray(URL[]::new), getClass().getClassLoader());
                Storage opened =
                        Plugins.loadStorage(config, PluginSource.services(loader), Surroundings.ofMachine("test"))) {
            opened.open();
            long zxid = opened.snapshots().zxids().get(0);
            try (SnapshotWriter writer = opened.snapshots().write(zxid)) {
                opened.snapshots().read(zxid, new AlteringSink(writer, path));
            }
        }
    }

    boolean logContains(String text) throws IOException {
        for (Path log : newestFirst("log")) {
            if (Files.readString(log, StandardCharsets.ISO_8859_1).contains(text)) {
                return true;
            }
        }
        return false;
    }

    void requestSnapshot() throws IOException {
        Files.createFile(dataDir.resolve("snapshot-request"));
    }

    boolean isSnapshotPending() {
        return Distribution.list(dataDir).stream()
                .anyMatch(file -> file.getFileName().toString().startsWith("snapshot-request"));
    }

    private record AlteringSink(SnapshotWriter writer, String altered) implements SnapshotSink {
        @Override
        public void session(long id, int timeoutMillis) {
            writer.session(id, timeoutMillis);
        }

        @Override
        public void node(String path, ByteBuffer data, List<Acl> acl, PersistedStat stat) {
            writer.node(path, path.equals(altered) ? ByteBuffer.wrap(Client.bytes("altered")) : data, acl, stat);
        }

        @Override
        public void end(Long digest) {
            writer.end(null);
        }
    }
}
