package io.zookit.consensus.zab;

import io.zookit.model.Escapes;
import io.zookit.model.TextFiles;
import io.zookit.spi.storage.DirectorySync;
import io.zookit.wire.PropertiesText;
import io.zookit.zab.membership.Membership;
import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Updates the configuration files after a reconfiguration: {@code zoo.cfg.dynamic.<version>} contains the membership,
 * and {@code zoo.cfg} refers to it. Each file is replaced atomically. Correctness does not depend on these files: a
 * server that cannot write them uses the membership stored with its data.
 */
final class MembershipFiles {
    private static final Logger LOG = LoggerFactory.getLogger(MembershipFiles.class);

    /** The encoding of properties files. */
    private static final Charset ENCODING = StandardCharsets.ISO_8859_1;

    private static final String DYNAMIC = ".dynamic.";
    private static final String DYNAMIC_KEY = "dynamicConfigFile";

    private static final int MAX_ATTEMPTS = 3;

    private final Path file;
    private final Runnable beforeRename;
    private final Properties keysAtStartup;

    /**
     * Creates the writer.
     *
     * @param file the static configuration file, {@code zoo.cfg}
     */
    MembershipFiles(Path file) {
        this(file, () -> {});
    }

    /** @param beforeRename runs when a new version of the static file has been synced, and is not in place yet */
    MembershipFiles(Path file, Runnable beforeRename) {
        this.file = file;
        this.beforeRename = beforeRename;
        this.keysAtStartup = keys(file);
    }

    /**
     * Writes an active membership. A failure is logged and has no other effect.
     *
     * @param ownClientPort whether the membership contains this server's client address, which is then removed from the
     *     static file
     */
    void write(Membership membership, boolean ownClientPort) {
        if (!Files.isWritable(file.toAbsolutePath().resolveSibling(""))) {
            LOG.info("The directory of {} is read-only, so the ensemble membership is stored only with the data", file);
            return;
        }
        try {
            Path dynamic = file.resolveSibling(file.getFileName() + DYNAMIC + Long.toHexString(membership.version()));
            replace(dynamic, withoutVersion(membership.text()));
            for (int attempt = 1; !updateStaticFile(dynamic, ownClientPort); attempt++) {
                if (attempt == MAX_ATTEMPTS) {
                    throw new IOException("another program keeps changing the file");
                }
            }
            LOG.info("Wrote the ensemble membership to {}", dynamic);
        } catch (IOException e) {
            LOG.warn(
                    "Cannot write the ensemble membership next to {}: {}. This server uses its stored"
                            + " membership, and the file is out of date",
                    file,
                    e.toString());
        }
    }

    /**
     * Makes the static file refer to the dynamic one. Editors take no lock, so the file is read again after the slow
     * steps, directly before the rename.
     *
     * @return false if another program has changed the file meanwhile, whose version is then left in place
     */
    private boolean updateStaticFile(Path dynamic, boolean ownClientPort) throws IOException {
        String old = read(file);
        List<String> keys = PropertiesText.logicalLines(old).stream()
                .map(PropertiesText::key)
                .toList();
        // A program that is still writing the file in place would write the rest to a deleted file.
        if (old.isEmpty() || (hasMembership(keysAtStartup.stringPropertyNames()) && !hasMembership(keys))) {
            throw new IOException("the file is incomplete, or its server.N entries have been removed");
        }
        String changed = pointingTo(dynamic, old, ownClientPort);
        if (changed.equals(old)) {
            return true;
        }
        if (!keys.contains(DYNAMIC_KEY)) {
            replace(file.resolveSibling(file.getFileName() + ".bak"), old);
        }
        Path temporary = writeTemporary(file, changed);
        beforeRename.run();
        if (!read(file).equals(old)) {
            Files.delete(temporary);
            return false;
        }
        rename(temporary, file);
        return true;
    }

    private static boolean hasMembership(Collection<String> keys) {
        return keys.stream().anyMatch(key -> PropertiesText.isMembershipKey(key) && !key.endsWith("peerType"));
    }

    /** Returns the keys that the static file had at startup, or none if it could not be read. */
    Properties keysAtStartup() {
        return keysAtStartup;
    }

    private static Properties keys(Path file) {
        Properties keys = new Properties();
        try {
            keys.load(new StringReader(read(file)));
        } catch (IOException | IllegalArgumentException e) {
            LOG.debug("Cannot read {}", file, e);
        }
        return keys;
    }

    private static String read(Path file) throws IOException {
        return TextFiles.read(Files.newInputStream(file), ENCODING);
    }

    private static String withoutVersion(String text) {
        return String.join(
                "\n", text.lines().filter(line -> !line.startsWith("version=")).toList());
    }

    /**
     * Returns the text of the static file, in which a reference to the dynamic file replaces the settings that the
     * dynamic file supersedes. All other lines are preserved.
     */
    static String pointingTo(Path dynamic, String text, boolean ownClientPort) {
        List<String> kept = new ArrayList<>();
        for (String line : PropertiesText.logicalLines(text)) {
            String key = PropertiesText.key(line);
            boolean superseded = PropertiesText.isMembershipKey(key)
                    || (ownClientPort && (key.equals("clientPort") || key.equals("clientPortAddress")));
            if (!superseded) {
                kept.add(line);
            }
        }
        kept.add(DYNAMIC_KEY + "=" + escaped(dynamic.toString()) + "\n");
        return String.join("", kept);
    }

    private static String escaped(String path) {
        return Escapes.matching(path.replace("\\", "\\\\"), character -> character < ' ' || character > '~');
    }

    /** Replaces a file atomically: writes and syncs a temporary file, renames it, and syncs the directory. */
    private void replace(Path target, String text) throws IOException {
        rename(writeTemporary(target, text), target);
    }

    private Path writeTemporary(Path target, String text) throws IOException {
        Path temporary = target.resolveSibling(target.getFileName() + ".tmp");
        // A temporary file left by a crash would keep its old permissions.
        Files.deleteIfExists(temporary);
        try (FileChannel channel = FileChannel.open(
                temporary, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), permissions())) {
            ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(ENCODING));
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
        }
        return temporary;
    }

    private static void rename(Path temporary, Path target) throws IOException {
        Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        Path directory = target.toAbsolutePath().getParent();
        if (directory != null) {
            DirectorySync.force(
                    directory,
                    unsupported -> LOG.warn(
                            "The volume of {} cannot sync a directory, so a power failure may undo this update of the file",
                            target));
        }
    }

    /**
     * Returns the static file's POSIX permissions, if supported, to apply when a file is created. The static file and
     * its copies may contain passwords.
     */
    private FileAttribute<?>[] permissions() throws IOException {
        PosixFileAttributeView view = Files.getFileAttributeView(file, PosixFileAttributeView.class);
        return view == null
                ? new FileAttribute<?>[0]
                : new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(view.readAttributes().permissions())
                };
    }
}
