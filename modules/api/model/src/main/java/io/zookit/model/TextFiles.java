package io.zookit.model;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.function.UnaryOperator;

/** Reads small text files as editors save them: with or without a byte order mark, and also in UTF-16 or UTF-32. */
public final class TextFiles {
    private static final int BYTES_MAX = 16 << 20;

    private TextFiles() {}

    /**
     * Reads and closes a file that is in UTF-8 by default. Malformed bytes become replacement characters.
     *
     * @throws IOException if the file is unreadable, larger than 16 MB or not text
     */
    public static String read(InputStream file) throws IOException {
        return read(file, StandardCharsets.UTF_8, UnaryOperator.identity());
    }

    /**
     * Reads and closes a file.
     *
     * @param encoding applies unless the file is in UTF-16 or UTF-32, even after the byte order mark of UTF-8
     * @param wide converts the text of a file in UTF-16 or UTF-32
     * @throws IOException if the file is unreadable, larger than 16 MB or not text
     */
    public static String read(InputStream file, Charset encoding, UnaryOperator<String> wide) throws IOException {
        byte[] bytes;
        try (InputStream input = file) {
            bytes = input.readNBytes(BYTES_MAX + 1);
        }
        if (bytes.length > BYTES_MAX) {
            throw new IOException(
                    "it is larger than " + (BYTES_MAX >> 20) + " MB, which is too large for a configuration file");
        }
        if (startsWith(bytes, 0xef, 0xbb, 0xbf)) {
            return new String(bytes, 3, bytes.length - 3, encoding);
        }
        if (startsWith(bytes, 0xff, 0xfe, 0, 0) || startsWith(bytes, 0, 0, 0xfe, 0xff)) {
            return wide.apply(decode(bytes, Charset.forName("UTF-32")));
        }
        if (startsWith(bytes, 0xff, 0xfe) || startsWith(bytes, 0xfe, 0xff)) {
            return wide.apply(decode(bytes, StandardCharsets.UTF_16));
        }
        String text = new String(bytes, encoding);
        if (text.indexOf('\0') < 0) {
            return text;
        }
        // No byte order mark. An ASCII character in UTF-16 has a zero byte, whose position gives the byte order.
        return wide.apply(decode(bytes, bytes[0] == 0 ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE));
    }

    /**
     * Reads and closes a file that holds one value, such as a password. Line breaks at its end, and the blank lines among them, are not part of the value.
     *
     * @throws IOException if the file is unreadable, larger than 16 MB or not text
     */
    public static String readValue(InputStream file) throws IOException {
        String text = read(file);
        int end = text.stripTrailing().length();
        while (end < text.length() && text.charAt(end) != '\n' && text.charAt(end) != '\r') {
            end++;
        }
        return text.substring(0, end);
    }

    private static String decode(byte[] bytes, Charset encoding) throws IOException {
        String binary = "it contains binary data. Save the file as plain text, in UTF-8 or ASCII";
        try {
            String text = encoding.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
            if (text.indexOf('\0') >= 0) {
                throw new IOException(binary);
            }
            return text;
        } catch (CharacterCodingException malformed) {
            throw new IOException(binary, malformed);
        }
    }

    private static boolean startsWith(byte[] bytes, int... mark) {
        for (int i = 0; i < mark.length; i++) {
            if (i >= bytes.length || (bytes[i] & 0xff) != mark[i]) {
                return false;
            }
        }
        return true;
    }
}
