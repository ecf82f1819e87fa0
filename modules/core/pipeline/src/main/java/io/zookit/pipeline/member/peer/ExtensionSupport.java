package io.zookit.pipeline.member.peer;

import io.zookit.operation.Extensions;
import io.zookit.pipeline.member.state.MemberAttributes;
import io.zookit.pipeline.member.state.MemberRole;
import io.zookit.spi.consensus.MemberReport;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks which members of the ensemble have this server's protocol extensions.
 *
 * <p>A write that uses an extension requires that extension only on this server and on the leader. However, any voter
 * could become the leader, so this server announces its extensions to new clients only if no voter is known to lack
 * them. For a disconnected member, the last known state applies, and a member that has never connected is ignored. The
 * failure of a member therefore does not withdraw the announcement.
 *
 * <p>Only the leader can apply authorization plugins to such a write. A member that lacks one of this server's
 * authorization plugins therefore counts as lacking the extensions.
 *
 * <p>Not thread-safe; used while the pipeline is built, and then only by the state thread.
 */
public final class ExtensionSupport {

    private static final Logger LOG = LoggerFactory.getLogger(ExtensionSupport.class);

    private static final String ATTRIBUTE = "protocol.extensions";

    private final MemberRole role;
    private final Extensions extensions;
    private final AuthorizationSupport authorization;
    private final Set<Long> lacking = new TreeSet<>();
    private List<MemberReport> members = List.of();

    /**
     * Registers the extensions, publishes their names to the other members, and subscribes to the names that those
     * members publish.
     *
     * @param register creates the extensions, which are announced while its argument returns true
     */
    public ExtensionSupport(
            Function<BooleanSupplier, Extensions> register,
            MemberRole role,
            MemberAttributes attributes,
            AuthorizationSupport authorization) {
        this.role = role;
        this.authorization = authorization;
        extensions = register.apply(this::isAnnounced);
        if (!extensions.names().isEmpty()) {
            attributes.put(ATTRIBUTE, String.join(",", extensions.names()));
            attributes.onReports(this::onReports);
        }
    }

    /** Returns the extensions of this server. */
    public Extensions extensions() {
        return extensions;
    }

    private void onReports(List<MemberReport> reports) {
        Set<Long> before = Set.copyOf(lacking);
        members = reports;
        lacking.clear();
        for (MemberReport member : reports) {
            boolean isKnown = member.connected() || !member.attributes().isEmpty() || before.contains(member.id());
            if (member.voter() && !supports(member) && isKnown) {
                lacking.add(member.id());
            }
        }
        if (lacking.isEmpty() && !before.isEmpty()) {
            LOG.info(
                    "All voters now support the protocol extensions {}; announcing the extensions to clients",
                    extensions.names());
        } else if (!lacking.equals(before)) {
            LOG.info(
                    "Members {} have not reported the protocol extensions {}{}; not announcing the extensions to clients",
                    lacking,
                    extensions.names(),
                    authorization.isRequired() ? " or the authorization plugins" : "");
        }
    }

    /**
     * Returns whether the server that orders writes (this server or its leader) can execute writes that use this
     * server's extensions.
     */
    public boolean isLeaderCapable() {
        // The leader is always among the connected members, but cannot be identified until it has published its epoch.
        // It is therefore also considered capable if no voter lacks the extensions. Those reports may predate
        // a restart of the leader, which is not good enough for authorization.
        return !role.forwards()
                || (!authorization.isRequired() && !members.isEmpty() && lacking.isEmpty())
                || members.stream().anyMatch(member -> StatusAttributes.leads(member, role) && supports(member));
    }

    private boolean supports(MemberReport member) {
        return List.of(member.attributes().getOrDefault(ATTRIBUTE, "").split(",", -1))
                        .containsAll(extensions.names())
                && authorization.isEnforcedBy(member);
    }

    private boolean isAnnounced() {
        return !members.isEmpty() && lacking.isEmpty();
    }
}
