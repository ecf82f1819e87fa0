package io.zookit.monitoring.audit;

import io.zookit.model.Escapes;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * An audit event, formatted as one line of tab-separated {@code name=value} pairs in the field order of Apache
 * ZooKeeper's audit log. Absent fields are omitted.
 *
 * <p>A value may be arbitrary client input. Control characters are written as Java Unicode escapes, so that a value
 * cannot end the line or forge another field.
 */
final class AuditEvent {
    /** The result of the audited operation. */
    enum Result {
        SUCCESS,
        FAILURE,
        /** The operation has started, and the server will no longer be running to log its result. */
        INVOKED
    }

    private final StringBuilder line = new StringBuilder();

    AuditEvent with(String name, @Nullable String value) {
        if (value != null) {
            line.append(name).append('=').append(Escapes.unprintable(value)).append('\t');
        }
        return this;
    }

    String ended(Result result) {
        return line + "result=" + result.name().toLowerCase(Locale.ROOT);
    }
}
