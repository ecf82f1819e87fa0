package io.zookit.shell;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** Decodes commands, and refuses those that could not be decoded. Text in znodes is always UTF-8. */
record InputEncoding(Charset charset, boolean terminal) {
    /** What Java and JLine substitute for bytes that they cannot decode. */
    private static final char REPLACEMENT_CHARACTER = '\uFFFD';

    /** Returns the encoding of standard input: the locale's for a terminal, and otherwise Java's default, as in ZooKeeper's shell. */
    static InputEncoding of(Map<String, String> properties, boolean terminal) {
        String locale = properties.getOrDefault("native.encoding", "");
        Charset charset = (terminal && !locale.isEmpty() && Charset.isSupported(locale))
                ? Charset.forName(locale)
                : Charset.defaultCharset();
        return new InputEncoding(
                charset.equals(StandardCharsets.US_ASCII) ? StandardCharsets.UTF_8 : charset, terminal);
    }

    /** Decodes a line. Bytes that are invalid or ambiguous become U+FFFD. */
    String decode(byte[] line) {
        // A piped file may be in UTF-8 whatever the locale, and its bytes are often valid in the other charset too.
        boolean ambiguous = !terminal
                && !charset.equals(StandardCharsets.UTF_8)
                && new String(line, StandardCharsets.UTF_8).indexOf(REPLACEMENT_CHARACTER) < 0;
        return new String(line, ambiguous ? StandardCharsets.US_ASCII : charset);
    }

    /** @throws CommandException if a word has lost characters */
    static void requireIntact(List<String> words) {
        for (String word : words) {
            if (word.indexOf(REPLACEMENT_CHARACTER) >= 0) {
                throw CommandException.failed(
                        "The command was not run, because it contains bytes that could not be decoded (U+FFFD)."
                                + " For typed text, set LC_ALL to an installed locale that matches the terminal (see locale -a)."
                                + " Convert piped text to UTF-8, and add -Dfile.encoding=UTF-8 to CLIENT_JVMFLAGS."
                                + " To store raw bytes, use -i FILE.");
            }
        }
    }
}
