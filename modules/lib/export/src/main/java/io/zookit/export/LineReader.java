package io.zookit.export;

import io.zookit.model.Utf8;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Reads lines of UTF-8. Unlike a {@code BufferedReader}, it bounds their length, and can return to a line. Not thread-safe. */
final class LineReader {
    private static final int BUFFER_BYTES = 4096;
    private static final String BYTE_ORDER_MARK = Character.toString(0xfeff);

    /**
     * A line without its terminator.
     *
     * @param number counts from 1
     * @param offset the position of its first byte
     * @param terminated false if the file ends without a line break
     */
    record Line(long number, long offset, String text, boolean terminated) {
        boolean isBlankOrComment() {
            return text.isBlank() || text.stripLeading().startsWith("#");
        }
    }

    private final ByteSource source;
    private final long lineBytesMax;
    private final byte[] window = new byte[BUFFER_BYTES];
    private final ByteBuffer buffer = ByteBuffer.wrap(window).limit(0);
    private long bufferOffset;
    private long number = 1;

    LineReader(ByteSource source, long lineBytesMax) {
        this.source = source;
        this.lineBytesMax = lineBytesMax;
    }

    /** Continues at a line that was read before. */
    void seek(long lineOffset, long lineNumber) {
        number = lineNumber;
        if (lineOffset >= bufferOffset && lineOffset < bufferOffset + buffer.limit()) {
            buffer.position((int) (lineOffset - bufferOffset));
        } else {
            bufferOffset = lineOffset;
            buffer.limit(0);
        }
    }

    /** Returns the next line, or {@code null} at the end of the file. */
    @Nullable
    Line next() {
        long offset = bufferOffset + buffer.position();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        while (fill()) {
            int start = buffer.position();
            int end = start;
            while (end < buffer.limit() && window[end] != '\n' && window[end] != '\r') {
                end++;
            }
            bytes.write(window, start, end - start);
            buffer.position(end);
            if (bytes.size() > lineBytesMax) {
                throw ExportException.tooLarge(number, "is longer than " + lineBytesMax + " bytes");
            }
            if (buffer.hasRemaining()) {
                if (buffer.get() == '\r' && fill() && buffer.get(buffer.position()) == '\n') {
                    buffer.get();
                }
                return decode(offset, bytes, true);
            }
        }
        return bytes.size() == 0 ? null : decode(offset, bytes, false);
    }

    /** Returns whether a byte is available. */
    private boolean fill() {
        if (!buffer.hasRemaining()) {
            bufferOffset += buffer.limit();
            try {
                source.read(buffer.clear(), bufferOffset);
            } catch (IOException unreadable) {
                throw new UncheckedIOException(unreadable);
            }
            buffer.flip();
        }
        return buffer.hasRemaining();
    }

    private Line decode(long offset, ByteArrayOutputStream bytes, boolean terminated) {
        String problem = terminated
                ? "is not valid UTF-8; save the file in that encoding"
                : "is cut short, or is not valid UTF-8";
        String text = Utf8.decode(bytes.toByteArray()).orElseThrow(() -> new ExportException(number, problem));
        // Sorting can move the mark away from the first line.
        return new Line(number++, offset, text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text, terminated);
    }
}
