package io.zookit.zab.membership;

import io.zookit.wire.KnownMemberships;
import io.zookit.wire.MembershipFormatException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * The memberships in a vote.
 *
 * @param known the memberships whose quorums a provisional sender needs too
 */
public record VotedMembership(Membership active, KnownMemberships known) {
    /** Parses the configuration text of a vote. Returns {@code null} if it is absent or malformed. */
    public static @Nullable VotedMembership in(byte @Nullable [] config) {
        if (config == null) {
            return null;
        }
        String text = new String(config, StandardCharsets.UTF_8);
        try {
            KnownMemberships known = KnownMemberships.parseVote(text);
            known.all().forEach(Membership::of);
            return new VotedMembership(Membership.parse(text), known);
        } catch (MembershipFormatException malformed) {
            return null;
        }
    }

    /** Returns whether the sender would assign a new version as the leader. */
    public boolean isProvisional() {
        return active.version() == 0 || known.committed() != null;
    }
}
