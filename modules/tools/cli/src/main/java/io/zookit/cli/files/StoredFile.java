package io.zookit.cli.files;

import io.zookit.cli.common.DataLocation;
import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.RecoveredState;
import io.zookit.cli.common.ToolContext;
import io.zookit.cli.common.ToolException;
import io.zookit.server.data.OpenData;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.storagehost.Directories;
import io.zookit.storagehost.layout.StoredData;
import io.zookit.tree.BrokenSnapshotException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A single log or snapshot file at any location. The storage plugin reads the file through a copy or a link in a
 * temporary directory, so the original is not modified and a server may be running.
 *
 * @param path the file
 * @param storage the id of the storage plugin that reads it
 * @param folder the name of that plugin's directory
 */
record StoredFile(Path path, String storage, String folder) {
    private static final Pattern ZXID = Pattern.compile("(?:log|snapshot)\\.([0-9a-fA-F]{1,16})(?![0-9a-fA-F])");

    private static final String APACHE_LOG = "5a4b4c47";
    private static final String APACHE_SNAPSHOT = "5a4b534e";
    private static final String GZIP = "1f8b";
    private static final String SNAPPY = "82534e41";
    private static final int MAGIC_BYTES = 4;

    /** Detects the storage plugin that wrote a file, from its magic number or else from its directory name. */
    static StoredFile of(Path path) throws IOException {
        String magic = magic(path);
        if (magic.equals(APACHE_LOG)
                || magic.equals(APACHE_SNAPSHOT)
                || magic.startsWith(GZIP)
                || magic.equals(SNAPPY)) {
            return new StoredFile(path, StoredData.FILES, StoredData.folderName(StoredData.FILES));
        }
        if (StoredData.hasMapdbHeader(path).orElse(false)) {
            return new StoredFile(path, StoredData.MAPDB, StoredData.folderName(StoredData.MAPDB));
        }
        Optional<String> placeholder = StoredData.describePlaceholder(path);
        if (placeholder.isPresent()) {
            throw new ToolException(placeholder.get(), ExitCodes.FINDINGS);
        }
        Path folder = path.toAbsolutePath().getParent();
        String storage = folder == null ? "" : StoredData.storageOf(folder);
        if (folder == null || storage.isEmpty() || storage.equals(StoredData.FILES)) {
            throw new ToolException(
                    "Invalid magic number for " + path.getFileName()
                            + ": not a log or snapshot of Apache ZooKeeper or mapdb. A file of another storage engine must be in that engine's directory",
                    ExitCodes.INVALID);
        }
        return new StoredFile(path, storage, String.valueOf(folder.getFileName()));
    }

    private static String magic(Path path) throws IOException {
        try (InputStream in = Files.newInputStream(path)) {
            return HexFormat.of().formatHex(in.readNBytes(MAGIC_BYTES));
        }
    }

    /**
     * Returns whether this is a log in Apache ZooKeeper's format, which {@link ApacheLog} can read even if it is
     * corrupt.
     */
    boolean isApacheLog() throws IOException {
        return magic(path).equals(APACHE_LOG);
    }

    /** Loads the state from this file, which must be a snapshot. */
    RecoveredState state(ToolContext context) throws IOException {
        return read("snapshot", context, storage -> {
            List<Long> zxids = storage.snapshots().zxids();
            if (zxids.isEmpty()) {
                throw new ToolException(path + " is no snapshot", ExitCodes.FINDINGS);
            }
            return RecoveredState.ofSnapshot(storage, zxids.get(0));
        });
    }

    /**
     * Opens a storage that contains only this file, and applies a function to it.
     *
     * @param prefix the file name prefix, {@code log} or {@code snapshot}
     */
    <T> T read(String prefix, ToolContext context, Function<Storage, T> reading) throws IOException {
        Path temp = Files.createTempDirectory("zookit-file");
        try {
            Path copy = Files.createDirectory(temp.resolve(folder)).resolve(name(prefix));
            // Windows allows symbolic links only to privileged users.
            if (prefix.equals("snapshot")
                    && temp.getFileSystem().supportedFileAttributeViews().contains("posix")) {
                Files.createSymbolicLink(copy, path.toRealPath());
            } else {
                // Copy log files instead of linking them, because opening the storage truncates an incomplete last
                // write.
                Files.copy(path, copy);
            }
            try (OpenData opened =
                    DataLocation.parse(storage + ":" + temp, context).read()) {
                return reading.apply(opened.storage());
            }
        } catch (StorageException | BrokenSnapshotException unusable) {
            String reason = String.valueOf(unusable.getMessage())
                    .replace(temp + temp.getFileSystem().getSeparator(), "");
            throw new ToolException(path + ": " + reason, ExitCodes.FINDINGS);
        } finally {
            Directories.delete(temp);
        }
    }

    /**
     * Returns the file name that the storage expects. The actual name may differ, because users often add suffixes to
     * copies.
     */
    private String name(String prefix) throws IOException {
        String name = String.valueOf(path.getFileName());
        if (StoredData.zxidOf(path) >= 0 && name.startsWith(prefix)) {
            return name;
        }
        Matcher form = ZXID.matcher(name);
        String magic = magic(path);
        return prefix + "." + (form.find() ? form.group(1) : "0")
                + (magic.startsWith(GZIP) ? ".gz" : magic.equals(SNAPPY) ? ".snappy" : "");
    }
}
