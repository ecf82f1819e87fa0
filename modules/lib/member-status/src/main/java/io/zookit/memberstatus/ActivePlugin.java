package io.zookit.memberstatus;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A plugin that a member has loaded.
 *
 * @param kind the kind, as in {@code plugin.<kind>}
 * @param version the version, or an empty string if it is unknown
 */
public record ActivePlugin(String kind, String id, String version) {
    public Map<String, @Nullable Object> fields() {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("kind", kind);
        fields.put("id", id);
        fields.put("version", version.isEmpty() ? null : version);
        return fields;
    }
}
