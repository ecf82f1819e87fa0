package io.zookit.monitoring.admin;

import io.zookit.spi.metrics.CommandAnswer;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds the named fields of a response, in insertion order. */
public final class ResponseFields {
    private final Map<String, @Nullable Object> facts = new LinkedHashMap<>();

    /** Creates an empty response. */
    public ResponseFields() {}

    public ResponseFields put(String name, @Nullable Object value) {
        facts.put(name, value);
        return this;
    }

    ResponseFields putAll(Map<String, ? extends Object> values) {
        facts.putAll(values);
        return this;
    }

    public Map<String, @Nullable Object> facts() {
        return facts;
    }

    public CommandAnswer answer() {
        return new CommandAnswer(facts, null);
    }
}
