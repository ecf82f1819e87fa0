package io.zookit.http;

import io.zookit.json.JsonWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Formats the JSON of HTTP responses in the same layout as Apache ZooKeeper's admin server. */
public final class Json {
    private Json() {}

    /** Returns a body that is encoded while it is sent, so a large response is never held in memory as text. */
    static HttpBody body(Object value) {
        ByteCounter counter = new ByteCounter();
        try {
            write(value, counter);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return new HttpBody() {
            @Override
            public long length() {
                return counter.bytes;
            }

            @Override
            public void writeTo(OutputStream out) throws IOException {
                write(value, out);
            }
        };
    }

    /** Returns a value as JSON text. */
    public static String text(@Nullable Object value) {
        return JsonWriter.text(value, JsonWriter.Style.INDENTED);
    }

    private static void write(Object value, OutputStream out) throws IOException {
        JsonWriter.write(value, JsonWriter.Style.INDENTED, new OutputStreamWriter(out, StandardCharsets.UTF_8));
    }

    private static final class ByteCounter extends OutputStream {
        long bytes;

        @Override
        public void write(int one) {
            bytes++;
        }

        @Override
        public void write(byte[] part, int from, int count) {
            bytes += count;
        }
    }
}
