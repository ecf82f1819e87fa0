package io.zookit.json;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;

/** Parses JSON. Objects become maps in document order, arrays become lists, whole numbers {@link Long}, and other numbers {@link Double}. */
public final class JsonReader {
    private static final JsonFactory JACKSON = new JsonFactory();

    private JsonReader() {}

    /**
     * Parses a document.
     *
     * @throws IllegalArgumentException if it is not valid JSON; the message does not quote the text
     */
    public static @Nullable Object read(String text) {
        try (JsonParser json = JACKSON.createParser(ObjectReadContext.empty(), text)) {
            json.nextToken();
            Object value = value(json);
            if (json.nextToken() != null) {
                throw new StreamReadException(json, "more than one value");
            }
            return value;
        } catch (JacksonException invalid) {
            throw new IllegalArgumentException("invalid JSON", invalid);
        }
    }

    private static @Nullable Object value(JsonParser json) {
        if (json.isExpectedStartObjectToken()) {
            Map<String, @Nullable Object> members = new LinkedHashMap<>();
            while (json.nextValue() != JsonToken.END_OBJECT) {
                members.put(json.currentName(), value(json));
            }
            return members;
        } else if (json.isExpectedStartArrayToken()) {
            List<@Nullable Object> elements = new ArrayList<>();
            while (json.nextToken() != JsonToken.END_ARRAY) {
                elements.add(value(json));
            }
            return elements;
        } else if (json.hasToken(JsonToken.VALUE_NUMBER_FLOAT)
                && json.getDoubleValue() != (long) json.getDoubleValue()) {
            return json.getDoubleValue();
        } else if (json.hasToken(JsonToken.VALUE_NUMBER_FLOAT) || json.hasToken(JsonToken.VALUE_NUMBER_INT)) {
            return json.getLongValue();
        } else if (json.hasToken(JsonToken.VALUE_STRING)) {
            return json.getString();
        }
        // Jackson throws for anything but a boolean, such as the end of an empty document.
        return json.hasToken(JsonToken.VALUE_NULL) ? null : json.getBooleanValue();
    }
}
