package io.zookit.planner;

import io.zookit.memberstatus.EnsembleConfig;
import io.zookit.memberstatus.MemberStatus;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds a response to {@code memb} from its keys, as a member of any release could send it. */
final class MembResponse {
    private final Map<String, String> values = new LinkedHashMap<>();

    /** Sets a key, unless the value is {@code null}. */
    MembResponse set(String key, Object value) {
        if (value != null) {
            values.put(key, value instanceof Enum ? value.toString().toLowerCase(Locale.ROOT) : value.toString());
        }
        return this;
    }

    /** Sets the membership, given in the format of {@code /zookeeper/config}. */
    MembResponse config(String text) {
        text.lines().map(line -> line.split("=", 2)).forEach(parts -> set("config." + parts[0], parts[1]));
        return this;
    }

    /** Sets a key to a membership without its addresses. */
    MembResponse memberIds(String key, String text) {
        EnsembleConfig members = EnsembleConfig.parse(text).orElseThrow();
        Stream<String> ids =
                members.servers().values().stream().map(line -> line.id() + (line.voter() ? "" : ":observer"));
        return set(key, Stream.concat(ids, members.groupLines().stream()).collect(Collectors.joining(",")));
    }

    MemberStatus build() {
        return MemberStatus.parse(
                        values.entrySet().stream().map(Object::toString).collect(Collectors.joining("\n")))
                .orElseThrow();
    }
}
