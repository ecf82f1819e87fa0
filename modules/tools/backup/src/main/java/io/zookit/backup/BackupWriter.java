package io.zookit.backup;

import io.zookit.subtree.SavedZnode;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.DigestOutputStream;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;

/** Writes a backup to a temporary file, and renames it to the target when it is complete. */
final class BackupWriter implements AutoCloseable {
    private static final int BUFFER_BYTES = 64 * 1024;

    /** The highest level that uses zlib's fast algorithm. The default level takes twice the time. */
    private static final int COMPRESSION_LEVEL = 3;

    private final Path target;
    private final Path unfinished;
    private final Header header;
    private final DigestOutputStream file;
    private final DataOutputStream znodes;
    private final Deflater deflater = new Deflater(COMPRESSION_LEVEL);
    private final DeflaterOutputStream compressed;
    private long count;
    private long dataBytes;

    BackupWriter(Path target, Header header) throws IOException {
        byte[] head = header.toBytes();
        this.target = target;
        this.header = header;
        this.unfinished = TemporaryFiles.beside(target);
        OutputStream out = new BufferedOutputStream(Files.newOutputStream(unfinished), BUFFER_BYTES);
        this.file = new DigestOutputStream(out, BackupFormat.checksum());
        DataOutputStream plain = new DataOutputStream(file);
        plain.write(BackupFormat.beginMark());
        plain.writeInt(BackupFormat.VERSION);
        plain.writeInt(head.length);
        plain.write(head);
        this.compressed = new DeflaterOutputStream(file, deflater);
        this.znodes = new DataOutputStream(new BufferedOutputStream(compressed, BUFFER_BYTES));
    }

    void write(SavedZnode znode) throws IOException {
        byte[] bytes = BackupFormat.encode(znode);
        if (bytes.length - znode.dataBytes() > BackupFormat.METADATA_BYTES_MAX) {
            throw new BackupException(znode.path() + ": path and ACL exceed the backup format's limit of "
                    + BackupFormat.METADATA_BYTES_MAX + " bytes");
        }
        znodes.writeInt(bytes.length);
        znodes.write(bytes);
        count++;
        dataBytes += znode.dataBytes();
    }

    /** Completes the file, syncs it to disk and renames it. */
    BackupSummary finish() throws IOException {
        znodes.writeInt(BackupFormat.NO_MORE);
        znodes.writeLong(count);
        znodes.writeLong(dataBytes);
        znodes.flush();
        compressed.finish();
        file.write(BackupFormat.endMark());
        file.on(false);
        file.write(file.getMessageDigest().digest());
        file.close();
        try (FileChannel written = FileChannel.open(unfinished, StandardOpenOption.WRITE)) {
            written.force(true);
        }
        Files.move(unfinished, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        TemporaryFiles.forceDirectory(target);
        return new BackupSummary(header.zxid(), header.timeMillis(), header.source(), header.top(), count, dataBytes);
    }

    /** Deletes the temporary file if it was not finished. */
    @Override
    public void close() throws IOException {
        deflater.end();
        file.close();
        Files.deleteIfExists(unfinished);
    }
}
