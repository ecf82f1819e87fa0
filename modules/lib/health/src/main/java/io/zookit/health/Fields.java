package io.zookit.health;

import io.zookit.json.JsonReader;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A JSON object in the result of a query. Members of other builds may report fewer or more fields, so every accessor accepts a missing one.
 *
 * @param map the values in order; whole numbers are {@link Long}
 */
public record Fields(Map<String, @Nullable Object> map) {
    /** Creates an empty, modifiable object. */
    public Fields() {
        this(new LinkedHashMap<>());
    }

    /** Parses a result. */
    public static Fields parse(byte[] json) {
        return of(JsonReader.read(new String(json, StandardCharsets.UTF_8)));
    }

    @SuppressWarnings("unchecked") // The keys of a JSON object are strings.
    private static Fields of(@Nullable Object value) {
        return value instanceof Map<?, ?> object ? new Fields((Map<String, @Nullable Object>) object) : new Fields();
    }

    public boolean has(String name) {
        return map.get(name) != null;
    }

    /** Returns a value as text, or an empty string. */
    public String text(String name) {
        return Objects.toString(map.get(name), "");
    }

    /** Returns a number, or 0. */
    public double number(String name) {
        return map.get(name) instanceof Number number ? number.doubleValue() : 0;
    }

    /** Returns a server id. One that a double would round is encoded as a string. */
    long id(String name) {
        return Long.parseLong(text(name));
    }

    public boolean flag(String name) {
        return Boolean.TRUE.equals(map.get(name));
    }

    public List<?> list(String name) {
        return map.get(name) instanceof List<?> list ? list : List.of();
    }

    public List<Fields> rows(String name) {
        return list(name).stream().map(Fields::of).toList();
    }

    public Fields put(String name, @Nullable Object value) {
        map.put(name, value);
        return this;
    }

    Fields putRows(String name, Collection<Fields> rows) {
        return put(name, rows.stream().map(Fields::map).toList());
    }
}
