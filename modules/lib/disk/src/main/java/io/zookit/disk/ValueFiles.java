package io.zookit.disk;

import io.zookit.model.Check;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.ValueStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores small named values, such as epochs, each in its own file. A file consists of a header line with the name, the
 * length and a CRC32C checksum, followed by the bytes. A write creates a temporary file, forces it, renames it and then
 * forces the directory. Only the owner can read the file of a value whose name ends with {@code Secret}.
 */
public final class ValueFiles implements ValueStore {
    private static final Logger LOGGER = LoggerFactory.getLogger(ValueFiles.class);
    private static final String PREFIX = "value.";
    private static final String MAGIC = "zookit-value-1";
    private static final int VALUE_BYTES_MAX = 64 * 1024;
    private static final Pattern NAME = Pattern.compile("[A-Za-z]+");
    private static final int NAME_LENGTH_MAX = 100;
    private static final int HEADER_BYTES_MAX = 256;

    private final DiskCalls disk;
    private final Path directory;
    private final Set<String> plain;

    /**
     * @param directory the directory for the files
     * @param plain the names of values that are stored without a header line or file name prefix; corruption of these
     *     values is not detected
     */
    public ValueFiles(DiskCalls disk, Path directory, Set<String> plain) {
        this.disk = disk;
        this.directory = directory;
        this.plain = plain;
    }

    @Override
    public byte @Nullable [] get(String name) {
        Path path = path(name);
        byte[] content;
        try (DiskFile file = disk.open(path, DiskCalls.Access.READ)) {
            long length = file.length();
            if (length > HEADER_BYTES_MAX + VALUE_BYTES_MAX) {
                throw damaged(path, "it is " + length + " bytes long");
            }
            content = new byte[(int) length];
            file.read(ByteBuffer.wrap(content), 0);
        } catch (NoSuchFileException neverWritten) {
            return null;
        } catch (IOException e) {
            throw DiskFailure.ofRead("read", path, e);
        }
        if (isSecret(name)) {
            protect(path);
        }
        if (plain.contains(name)) {
            return content;
        }
        int headerBytes = new String(content, StandardCharsets.ISO_8859_1).indexOf('\n') + 1;
        byte[] value = Arrays.copyOfRange(content, headerBytes, content.length);
        if (!new String(content, 0, headerBytes, StandardCharsets.UTF_8).equals(header(name, value))) {
            throw damaged(path, "the header line does not match the content");
        }
        return value;
    }

    @Override
    public void put(String name, byte[] value) {
        Path path = path(name);
        Check.state(value.length <= VALUE_BYTES_MAX, "a value must not exceed 64 KiB");
        Path unfinished = UnfinishedFiles.of(path);
        byte[] header = plain.contains(name) ? new byte[0] : header(name, value).getBytes(StandardCharsets.UTF_8);
        ByteBuffer content = ByteBuffer.allocate(header.length + value.length);
        content.put(header).put(value).flip();
        try {
            try (DiskFile file =
                    isSecret(name) ? disk.createPrivate(unfinished) : disk.open(unfinished, DiskCalls.Access.CREATE)) {
                file.write(content, 0);
                file.force();
            }
            disk.rename(unfinished, path);
            disk.forceDirectory(directory);
        } catch (IOException e) {
            throw DiskFailure.of("write", path, e);
        }
    }

    private static boolean isSecret(String name) {
        return name.endsWith("Secret");
    }

    /** Restricts a secret that an earlier release, or a copy of the directory, left readable by others. */
    private void protect(Path path) {
        try {
            disk.makePrivate(path);
        } catch (IOException e) {
            LOGGER.warn("Cannot restrict {} to its owner: {}. Run chmod 600 on the file", path, e.toString());
        }
    }

    private Path path(String name) {
        // Allow only letters, so that a name can never select an arbitrary file.
        if (!NAME.matcher(name).matches() || name.length() > NAME_LENGTH_MAX) {
            throw new IllegalArgumentException(
                    "a value's name has letters only, at most " + NAME_LENGTH_MAX + ": " + name);
        }
        return directory.resolve(plain.contains(name) ? name : PREFIX + name);
    }

    private static String header(String name, byte[] value) {
        CRC32C crc = new CRC32C();
        crc.update(value);
        return MAGIC + " " + name + " " + value.length + " " + Long.toHexString(crc.getValue()) + "\n";
    }

    private static StorageException damaged(Path path, String problem) {
        return new CorruptStorageException(path + " is corrupt: " + problem);
    }
}
