package io.zookit.testserver;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * Lists the entries of a jar in memory from its central directory, which the JDK reads only for files. A server uses few of
 * the bundled classes, so an entry is decompressed only when it is read.
 */
final class NestedJar {
    private NestedJar() {}

    /** An entry whose local header starts at {@code offset}. */
    record Entry(String name, byte[] jar, int offset) implements Supplier<byte[]> {
        @Override
        public byte[] get() {
            try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(jar, offset, jar.length - offset))) {
                in.getNextEntry();
                return in.readAllBytes();
            } catch (IOException failure) {
                throw new UncheckedIOException("Cannot read " + name + " from the jar of zookit-test-server", failure);
            }
        }
    }

    static List<Entry> entries(byte[] jar) {
        ByteBuffer bytes = ByteBuffer.wrap(jar).order(ByteOrder.LITTLE_ENDIAN);
        int end = jar.length - ZipEntry.ENDHDR;
        while (bytes.getInt(end) != ZipEntry.ENDSIG) {
            end--;
        }
        List<Entry> entries = new ArrayList<>();
        for (int header = bytes.getInt(end + ZipEntry.ENDOFF); header < end; ) {
            int nameBytes = bytes.getChar(header + ZipEntry.CENNAM);
            String name = new String(jar, header + ZipEntry.CENHDR, nameBytes, UTF_8);
            entries.add(new Entry(name, jar, bytes.getInt(header + ZipEntry.CENOFF)));
            header += ZipEntry.CENHDR
                    + nameBytes
                    + bytes.getChar(header + ZipEntry.CENEXT)
                    + bytes.getChar(header + ZipEntry.CENCOM);
        }
        return entries;
    }
}
