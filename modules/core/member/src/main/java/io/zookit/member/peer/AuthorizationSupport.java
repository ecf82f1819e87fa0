package io.zookit.member.peer;

import io.zookit.member.state.MemberAttributes;
import io.zookit.spi.consensus.MemberReport;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks which members have this server's authorization plugins, and warns about those that lack one. It compares the
 * ids of the plugins, not their policies.
 *
 * <p>Not thread-safe; used while the pipeline is built, and then only by the state thread.
 */
public final class AuthorizationSupport {
    private static final Logger LOG = LoggerFactory.getLogger(AuthorizationSupport.class);
    private static final String ATTRIBUTE = "authorization.plugins";

    private final Set<String> ids;
    private final long serverId;
    private List<Long> lacking = List.of();

    /** Publishes the ids of this server's plugins to the other members, and subscribes to theirs. */
    public AuthorizationSupport(Set<String> ids, long serverId, MemberAttributes attributes) {
        this.ids = new TreeSet<>(ids);
        this.serverId = serverId;
        if (isRequired()) {
            attributes.put(ATTRIBUTE, String.join(",", this.ids));
            attributes.onReports(this::reported);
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

    private void reported(List<MemberReport> members) {
        List<Long> before = lacking;
        // A member without attributes may only be starting.
        lacking = members.stream()
                .filter(member ->
                        member.id() != serverId && !member.attributes().isEmpty() && !isEnforcedBy(member))
                .map(MemberReport::id)
                .toList();
        if (!before.containsAll(lacking)) {
            LOG.warn(
                    "Members {} lack some of the authorization plugins {}, so their clients can bypass the policy; set plugin.authorization on every member",
                    lacking,
                    ids);
        }
    }
}
