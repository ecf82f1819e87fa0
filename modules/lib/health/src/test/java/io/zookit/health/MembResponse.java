package io.zookit.health;

import io.zookit.memberstatus.Election;
import io.zookit.memberstatus.MemberStatus;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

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

    MembResponse peer(long id, String key, Object value) {
        return set("peer." + id + "." + key, value);
    }

    MembResponse elections(List<Election> elections) {
        for (int i = 0; i < elections.size(); i++) {
            Election election = elections.get(i);
            Election.Result result = election.result();
            String outcome = result == null
                    ? "running"
                    : result.durationMillis() + "," + result.epoch() + (result.leader() == null ? ",lost" : ",won");
            set("election." + i, election.startMillis() + "," + outcome + "," + election.reason());
        }
        return this;
    }

    MemberStatus build() {
        return MemberStatus.parse(
                        values.entrySet().stream().map(Object::toString).collect(Collectors.joining("\n")))
                .orElseThrow();
    }
}
