package io.zookit.pipeline.member.peer;

import io.zookit.memberstatus.MemberStatus.Peer;
import io.zookit.model.Zxid;
import io.zookit.pipeline.member.state.MemberAttributes;
import io.zookit.pipeline.member.state.MemberRole;
import io.zookit.spi.consensus.MemberReport;
import io.zookit.wire.Endpoint;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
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

    /** Returns the members' client addresses and, while this server has a leader, whether they are connected to it. */
    public static Map<Long, Peer> peers(List<MemberReport> reports, MemberRole role) {
        Map<Long, Peer> peers = new TreeMap<>();
        for (MemberReport member : reports) {
            // A member has no attributes if the leader does not support member reports. Its state is then unknown.
            Boolean connected = (role.serves() && !member.attributes().isEmpty()) ? member.connected() : null;
            peers.put(member.id(), new Peer(connected, address(member, PLAIN), address(member, SECURE)));
        }
        return peers;
    }

    private static @Nullable Endpoint address(MemberReport member, String attribute) {
        return Optional.ofNullable(member.attributes().get(attribute))
                .flatMap(Endpoint::parse)
                .orElse(null);
    }
}
