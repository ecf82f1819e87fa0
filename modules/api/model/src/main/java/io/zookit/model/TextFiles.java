package io.zookit.model;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/**
 * Turns a small file that a user has saved into text. The byte order mark of UTF-8 is removed. Malformed bytes become
 * replacement characters, so that they do no harm in a comment. Line ends are preserved; {@link String#lines} accepts all of them.
 */
public final class TextFiles {
    private static final int BYTES_MAX = 16 << 20;

    private TextFiles() {}

    /**
     * Reads and closes a file in UTF-8.
     *
     * @throws IOException if the file is unreadable, larger than 16 MB, in UTF-16 or not text
     */
    public static String read(InputStream file) throws IOException {
        return read(file, StandardCharsets.UTF_8);
    }

    /** Like {@link #read(InputStream)}, for a format with another encoding, such as that of {@code zoo.cfg}. */
    public static String read(InputStream file, Charset encoding) throws IOException {
        try (file) {
            String text = new String(file.readNBytes(BYTES_MAX), encoding);
            if (file.read() >= 0) {
                throw new IOException("it is larger than 16 MB, which is too large for a configuration file");
            }
            if (text.indexOf('\0') >= 0) {
                throw new IOException("it is encoded in UTF-16, or contains binary data. Save it as UTF-8");
            }
            String mark = new String("\ufeff".getBytes(StandardCharsets.UTF_8), encoding);
            return text.startsWith(mark) ? text.substring(mark.length()) : text;
        }
    }

    /** Like {@link #read(InputStream)}, for one value such as a password, without the line breaks and blank lines after it. */
    public static String readValue(InputStream file) throws IOException {
        String text = read(file);
        int end = text.stripTrailing().length();
        return text.substring(0, end) + text.substring(end).split("[\r\n]", 2)[0];
    }
}
