package io.zookit.pipeline.member.peer;

import io.zookit.pipeline.member.state.MemberAttributes;
import io.zookit.spi.consensus.MemberReport;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Tracks which members have this server's authorization plugins. It compares the
 * ids of the plugins, not their policies.
 *
 * <p>Not thread-safe; used while the pipeline is built, and then only by the state thread.
 */
public final class AuthorizationSupport {
    private static final String ATTRIBUTE = "authorization.plugins";

    private final Set<String> ids;

    /** Publishes the ids of this server's plugins to the other members. */
    public AuthorizationSupport(Set<String> ids, MemberAttributes attributes) {
        this.ids = new TreeSet<>(ids);

        if (isRequired()) {
            attributes.put(ATTRIBUTE, String.join(",", this.ids));
        }
    }

    /** Returns whether this server has an authorization plugin. */
    boolean isRequired() {
        return !ids.isEmpty();
    }

    /** Returns whether a member has reported all of this server's plugins. */
    boolean isEnforcedBy(MemberReport member) {
        return List.of(member.attributes().getOrDefault(ATTRIBUTE, "").split(",", -1))
                .containsAll(ids);
    }
}
