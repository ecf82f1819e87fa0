package io.zookit.export;

import io.zookit.model.Acl;
import io.zookit.model.AclText;
import io.zookit.model.Escapes;
import io.zookit.model.Utf8;
import java.io.StringWriter;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;

/** Formats the lines of one export: one for each znode, and then the closing record. The caller encodes them in UTF-8. Not thread-safe. */
public final class ExportWriter {
    private final StringWriter line = new StringWriter();
    private final JsonGenerator generator = JsonFormat.JSON.createGenerator(ObjectWriteContext.empty(), line);
    private long checksum;

    /** Starts an export. */
    public ExportWriter() {}

    /** Returns the line of a znode, including the line feed. */
    public String line(SubtreeEntry entry) {
        checksum += JsonFormat.checksum(entry.relativePath());
        byte[] data = entry.data();
        return object(json -> {
            json.writeStringProperty(JsonFormat.PATH, entry.relativePath());
            if (data == null) {
                json.writeNullProperty(JsonFormat.DATA);
            } else {
                Optional<String> text = asText(data);
                json.writeStringProperty(
                        text.isPresent() ? JsonFormat.DATA : JsonFormat.DATA_BASE64,
                        text.orElseGet(() -> Base64.getEncoder().encodeToString(data)));
            }
            json.writeArrayPropertyStart(JsonFormat.ACL);
            for (Acl each : entry.acl()) {
                json.writeString(AclText.format(each));
            }
            json.writeEndArray();
            if (entry.counter() != 0) {
                json.writeNumberProperty(JsonFormat.COUNTER, entry.counter());
            }
        });
    }

    /** Returns the last line, including the line feed. */
    public String closingLine() {
        return object(json -> {
            json.writeStringProperty(JsonFormat.CLOSING, JsonFormat.CLOSING_VALUE);
            json.writeNumberProperty(JsonFormat.FORMAT, JsonFormat.VERSION);
            // A string, because jq rounds large numbers.
            json.writeStringProperty(JsonFormat.CHECKSUM, Long.toString(checksum));
        });
    }

    /** Decodes data that is valid UTF-8, and has no control characters other than tabs and line breaks. */
    private static Optional<String> asText(byte[] data) {
        return Utf8.decode(data).filter(text -> !hasControl(text));
    }

    private static boolean hasControl(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isISOControl(text.charAt(i)) && "\t\n\r".indexOf(text.charAt(i)) < 0) {
                return true;
            }
        }
        return false;
    }

    private String object(Consumer<JsonGenerator> fields) {
        line.getBuffer().setLength(0);
        generator.writeStartObject();
        fields.accept(generator);
        generator.writeEndObject();
        generator.flush();
        // JSON allows these characters in strings, but they would be invisible in an editor, or break or reorder the
        // line.
        return Escapes.unprintable(line.toString()) + "\n";
    }
}
