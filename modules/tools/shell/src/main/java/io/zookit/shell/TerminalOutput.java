package io.zookit.shell;

import io.zookit.model.Escapes;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.stream.Collectors;

/**
 * Replaces control characters with visible escapes in everything that commands print to a terminal. Data and ACL ids come from other clients, and
 * a terminal would execute the escape sequences in them. Output to a pipe or a file does not pass through here.
 */
final class TerminalOutput extends OutputStream {
    private static final HexFormat HEX = HexFormat.of();

    private final PrintStream terminal;

    private TerminalOutput(PrintStream terminal) {
        this.terminal = terminal;
    }

    static PrintStream escaping(PrintStream terminal) {
        return new PrintStream(new TerminalOutput(terminal), true, StandardCharsets.UTF_8);
    }

    /** Escapes as JSON does, so JSON output stays valid. Tabs and line ends are kept. */
    static String escape(CharSequence text) {
        return Arrays.stream(text.toString().split("\r\n", -1))
                .map(line -> Escapes.matching(line, TerminalOutput::needsEscape))
                .collect(Collectors.joining("\r\n"));
    }

    private static boolean needsEscape(int character) {
        return character != '\n' && character != '\t' && (Character.isISOControl(character) || reordersText(character));
    }

    /** The embeddings, overrides and isolates of the Unicode bidirectional algorithm. */
    private static boolean reordersText(int character) {
        return (character >= 0x202a && character <= 0x202e) || (character >= 0x2066 && character <= 0x2069);
    }

    @Override
    public void write(int oneByte) {
        write(new byte[] {(byte) oneByte}, 0, 1);
    }

    /** A {@link PrintStream} does not split a character across writes, so each write is decoded by itself. Invalid UTF-8 is shown in hex. */
    @Override
    public void write(byte[] bytes, int offset, int length) {
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        ByteBuffer input = ByteBuffer.wrap(bytes, offset, length);
        CharBuffer decoded = CharBuffer.allocate(length);
        StringBuilder text = new StringBuilder(length);
        while (input.hasRemaining()) {
            CoderResult result = decoder.reset().decode(input, decoded.clear(), true);
            text.append(escape(decoded.flip()));
            if (result.isError()) {
                text.append("\\x").append(HEX.toHexDigits(input.get()));
            }
        }
        terminal.print(text);
    }

    @Override
    public void flush() {
        terminal.flush();
    }
}
