package io.zookit.damage;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.storagehost.layout.StoredData;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The files below a directory at one moment, by relative name. */
record DirectoryImage(NavigableMap<String, byte[]> files) {
    /** Copies a directory. If its server is running and idle, the result is what a kill would leave. */
    static DirectoryImage of(Path directory) throws IOException {
        NavigableMap<String, byte[]> files = new TreeMap<>();
        add(directory, directory.toFile(), files);
        return new DirectoryImage(files);
    }

    private static void add(Path root, File directory, Map<String, byte[]> files) throws IOException {
        for (File file : Objects.requireNonNull(directory.listFiles())) {
            if (file.isDirectory()) {
                add(root, file, files);
                continue;
            }
            if (!file.isFile()) {
                // It is the socket for tools.
                continue;
            }
            try {
                files.put(root.relativize(file.toPath()).toString(), Files.readAllBytes(file.toPath()));
            } catch (NoSuchFileException renamed) {
                // It was a temporary file of the running server.
            }
        }
    }

    /** Replaces the content of a directory. */
    void restore(Path directory) throws IOException {
        try (Stream<Path> old = Files.walk(directory)) {
            for (Path path : old.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            Path path = directory.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.write(path, file.getValue());
        }
    }

    /** Asserts that a directory still has these bytes. Locking may add empty files. */
    void assertUnchanged(Path directory) throws IOException {
        NavigableMap<String, byte[]> now = of(directory).files();
        files.forEach((name, content) -> assertArrayEquals(content, now.remove(name), name));
        now.forEach((name, content) -> assertEquals(0, content.length, name));
    }

    /** Returns the logs or the snapshots, oldest first. */
    List<String> numbered(String prefix) {
        return files.keySet().stream()
                .filter(name -> zxid(name) >= 0
                        && Path.of(name).getFileName().toString().startsWith(prefix))
                .sorted(Comparator.comparingLong(DirectoryImage::zxid))
                .toList();
    }

    String newest(String prefix) {
        return numbered(prefix).get(numbered(prefix).size() - 1);
    }

    static long zxid(String name) {
        // The names of a byte storage have a further number.
        return StoredData.zxidOf(Path.of(name.replaceFirst("((log|snapshot)\\.\\p{XDigit}+)\\.\\p{XDigit}+$", "$1")));
    }
}
