package io.zookit.config;

import io.zookit.model.Escapes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;

/**
 * Reads and decodes a configuration file in any of the encodings that editors commonly use.
 *
 * <p>Apache ZooKeeper reads {@code zoo.cfg} as ISO 8859-1, like any properties file, even if a directory name in the
 * file was saved in another encoding. Zookit does the same, so that both servers find the data in the same directory.
 * Zookit also decodes files that Apache ZooKeeper cannot read: it skips a UTF-8 byte order mark, and supports UTF-16
 * and UTF-32.
 */
final class TextFile {
    /** The maximum file size, which is far larger than any real configuration. */
    static final int BYTES_MAX = 16 << 20;

    private TextFile() {}

    /**
     * Reads and decodes a file.
     *
     * @throws IOException if the file is unreadable, too large or not text
     */
    static String read(Path file) throws IOException {
        byte[] bytes;
        try (InputStream input = Files.newInputStream(file)) {
            bytes = input.readNBytes(BYTES_MAX + 1);
        }
        if (bytes.length > BYTES_MAX) {
            throw new IOException(
                    "it is larger than " + (BYTES_MAX >> 20) + " MB, which is too large for a configuration file");
        }
        return decoded(bytes);
    }

    /** Decodes the content of a file. */
    static String decoded(byte[] bytes) throws IOException {
        if (begins(bytes, 0xef, 0xbb, 0xbf)) {
            return new String(bytes, 3, bytes.length - 3, StandardCharsets.ISO_8859_1);
        }
        if (begins(bytes, 0xff, 0xfe, 0, 0) || begins(bytes, 0, 0, 0xfe, 0xff)) {
            return strict(bytes, Charset.forName("UTF-32"));
        }
        if (begins(bytes, 0xff, 0xfe) || begins(bytes, 0xfe, 0xff)) {
            return strict(bytes, StandardCharsets.UTF_16);
        }
        String text = new String(bytes, StandardCharsets.ISO_8859_1);
        if (text.indexOf('\0') < 0) {
            return text;
        }
        // No byte order mark. An ASCII character in UTF-16 has a zero byte, whose position gives the byte order.
        return strict(bytes, bytes[0] == 0 ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE);
    }

    private static String strict(byte[] bytes, Charset encoding) throws IOException {
        try {
            String text = encoding.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
            if (text.indexOf('\0') < 0) {
                return escaped(text);
            }
        } catch (CharacterCodingException malformed) {
            // Fall through to the exception below, which also covers text that contains NUL characters.
        }
        throw new IOException("it contains binary data. Save the file as plain text, in UTF-8 or ASCII");
    }

    /**
     * Replaces non-ASCII characters with Unicode escapes, so that those characters are not later decoded as ISO 8859-1.
     */
    private static String escaped(String text) {
        return Escapes.matching(text, character -> character >= 0x80);
    }

    /** Decodes each line of a file's text that is valid UTF-8, and replaces its non-ASCII characters with escapes. */
    static String withUtf8Lines(String text) {
        return text.lines()
                .map(line -> legible(line).equals(line) ? line : escaped(legible(line)))
                .collect(Collectors.joining("\n"));
    }

    private static boolean begins(byte[] bytes, int... mark) {
        for (int i = 0; i < mark.length; i++) {
            if (i >= bytes.length || (bytes[i] & 0xff) != mark[i]) {
                return false;
            }
        }
        return true;
    }

    /**
     * Prepares text for display. Text that was read as ISO 8859-1 but is valid UTF-8 is decoded as UTF-8.
     *
     * @param text a part of a file's content
     */
    static String legible(String text) {
        if (text.chars().allMatch(c -> c < 0x80) || text.chars().anyMatch(c -> c > 0xff)) {
            return text;
        }
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(text.getBytes(StandardCharsets.ISO_8859_1)))
                    .toString();
        } catch (CharacterCodingException anotherEncoding) {
            return text;
        }
    }
}
