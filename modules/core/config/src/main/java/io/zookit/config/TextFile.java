package io.zookit.config;

import io.zookit.model.Escapes;
import io.zookit.model.TextFiles;
import io.zookit.model.Utf8;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;

/**
 * Reads a configuration file as ISO 8859-1, and recovers the text of one that was saved as UTF-8.
 *
 * <p>Apache ZooKeeper reads {@code zoo.cfg} as ISO 8859-1, like any properties file, even if a directory name in the
 * file was saved in another encoding. Zookit does the same, so that both servers find the data in the same directory.
 */
final class TextFile {

    private TextFile() {}

    /**
     * Reads and decodes a file.
     *
     * @throws IOException if the file is unreadable, too large or not text
     */
    static String read(Path file) throws IOException {
        return TextFiles.read(Files.newInputStream(file), StandardCharsets.ISO_8859_1);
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

    /**
     * Prepares text for display. Text that was read as ISO 8859-1 but is valid UTF-8 is decoded as UTF-8.
     *
     * @param text a part of a file's content
     */
    static String legible(String text) {
        if (text.chars().allMatch(c -> c < 0x80) || text.chars().anyMatch(c -> c > 0xff)) {
            return text;
        }
        return Utf8.decode(text.getBytes(StandardCharsets.ISO_8859_1)).orElse(text);
    }
}
