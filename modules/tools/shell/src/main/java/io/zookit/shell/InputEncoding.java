package io.zookit.shell;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** Selects the charset of commands, and refuses those that could not be decoded. Text in znodes is always UTF-8. */
final class InputEncoding {
    /** What Java and JLine substitute for bytes that they cannot decode. */
    private static final char REPLACEMENT_CHARACTER = '\uFFFD';

    private InputEncoding() {}

    /** Returns the charset of standard input: the locale's for a terminal, and otherwise Java's default, as in ZooKeeper's shell. */
    static Charset of(Map<String, String> properties, boolean terminal) {
        String locale = properties.getOrDefault("native.encoding", "");
        Charset charset = (terminal && !locale.isEmpty() && Charset.isSupported(locale))
                ? Charset.forName(locale)
                : Charset.defaultCharset();
        return charset.equals(StandardCharsets.US_ASCII) ? StandardCharsets.UTF_8 : charset;
    }

    /** @throws CommandException if a word has lost characters */
    static void requireIntact(List<String> words) {
        for (String word : words) {
            if (word.indexOf(REPLACEMENT_CHARACTER) >= 0) {
                throw CommandException.failed(
                        "The command was not run, because it contains bytes that could not be decoded (U+FFFD)."
                                + " Convert the input to UTF-8, or set LC_ALL to an installed locale that matches the terminal (see locale -a)."
                                + " To store raw bytes, use -i FILE.");
            }
        }
    }
}
