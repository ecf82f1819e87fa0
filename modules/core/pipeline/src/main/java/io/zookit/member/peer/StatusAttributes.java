package io.zookit.member.peer;

import io.zookit.health.MemberStatus;
import io.zookit.health.MemberStatus.PeerField;
import io.zookit.member.state.MemberAttributes;
import io.zookit.member.state.MemberRole;
import io.zookit.model.Zxid;
import io.zookit.spi.consensus.MemberReport;
import io.zookit.wire.Endpoint;
import io.zookit.wire.MembershipRules;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Publishes and reads the information that ensemble members share for status queries. Each member publishes its client
 * addresses, because {@code server.N} lines may omit them. The leader also publishes its epoch, so that other members
 * can identify the leader to a tool that cannot reach it.
 */
public final class StatusAttributes {
    private static final String PLAIN = "client.address";
    private static final String SECURE = "client.secureAddress";
    private static final String LED_EPOCH = "leader.epoch";
    private static final String REFUSES_MOVES = "moves.refused";

    private StatusAttributes() {}

    /**
     * Publishes the bound addresses of this server; {@code null} for a port that it does not have.
     *
     * @param secureHost the TLS port's host as configured, because a certificate has the name rather than its address
     */
    public static void publish(
            MemberAttributes attributes,
            @Nullable InetSocketAddress plain,
            @Nullable InetSocketAddress secure,
            Optional<String> secureHost) {
        // Port 0 stands for a member without any client port.
        if (plain != null && plain.getPort() != 0) {
            attributes.put(PLAIN, new Endpoint(plain.getHostString(), plain.getPort()).toString());
        }
        if (secure != null) {
            attributes.put(
                    SECURE, new Endpoint(secureHost.orElse(secure.getHostString()), secure.getPort()).toString());
        }
    }

    /** Publishes that this server leads an epoch. */
    public static void publishLeadership(MemberAttributes attributes, long epoch) {
        attributes.put(LED_EPOCH, Long.toString(epoch));
        // The leader's digest is the reference.
        DigestReports.publish(attributes, 0);
    }

    /** Publishes that this server refuses conditional moves when it leads. */
    public static void publishRefusesMoves(MemberAttributes attributes) {
        attributes.put(REFUSES_MOVES, "true");
    }

    /** Returns whether the current leader has published that it refuses conditional moves. */
    public static boolean leaderRefusesMoves(List<MemberReport> reports, MemberRole role) {
        for (MemberReport member : reports) {
            if (member.attributes().containsKey(REFUSES_MOVES) && leads(member, role)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether a member has published that it leads the current epoch. */
    public static boolean leads(MemberReport member, MemberRole role) {
        return Long.toString(Zxid.epoch(role.epochZxid()))
                .equals(member.attributes().get(LED_EPOCH));
    }

    /**
     * Adds the members' client addresses to a status. While this server has a leader, also adds which member is the
     * leader and which members are connected to it.
     */
    public static void describe(long self, List<MemberReport> reports, MemberRole role, MemberStatus.Builder status) {
        String epoch = Long.toString(Zxid.epoch(role.epochZxid()));

        for (MemberReport member : reports) {
            if (member.id() == self) {
                status.setText(
                        MemberStatus.Field.UNAPPLIED_LINES,
                        member.attributes().get(MembershipRules.UNAPPLIED_ATTRIBUTE));
            }
            status.peer(member.id(), PeerField.ADDRESS, member.attributes().get(PLAIN))
                    .peer(
                            member.id(),
                            PeerField.SECURE_ADDRESS,
                            member.attributes().get(SECURE));
            // A member has no attributes if the leader does not support member reports. Its state is then unknown.
            if (role.serves() && !member.attributes().isEmpty()) {
                status.set(
                        MemberStatus.Field.LEADER,
                        epoch.equals(member.attributes().get(LED_EPOCH)) ? member.id() : null);
                status.peer(member.id(), PeerField.CONNECTED, member.connected());
            }
        }
    }
}
