package io.zookit.client;

import io.zookit.model.ErrorCode;
import io.zookit.model.Stat;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.KeeperOpCodes;
import io.zookit.wire.WireFormatException;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Detects a ClickHouse Keeper server and implements the parts of its protocol that the client uses.
 *
 * <p>Keeper closes the connection when it receives this client's protocol version. A closed connection does not
 * identify Keeper, because other servers also close connections, for example during an election. Until a handshake
 * succeeds, every third attempt therefore uses version 0, which Keeper accepts. If such an attempt reaches a server
 * that is not Keeper, the client reconnects with its normal version so that it can still use Zookit's protocol
 * extensions.
 *
 * <p>Each connection calls {@link #beginHandshake}, then {@link #handshakeAccepted}, and then {@link #identify} if that call requests it.
 */
final class KeeperProtocol {

    static final String FLAGS_PATH = "/keeper/feature_flags";
    static final String VERSION_PATH = "/keeper/api_version";

    /**
     * The xid of the request that identifies the server. No other request is outstanding at that time, so the xid
     * cannot collide with another.
     */
    static final int IDENTIFY_XID = 1;

    private static final byte ALL_CHILDREN = 0;
    private static final int ATTEMPTS_PER_FALLBACK = 3;

    private enum Peer {
        /** The fallback is disabled, or a server has accepted a handshake and is not known to be Keeper. */
        ZOOKEEPER,
        /** No handshake has succeeded, and the current one uses the normal version. */
        TRYING_NORMAL,
        /** No handshake has succeeded, and the current one uses version 0. */
        TRYING_FALLBACK,
        KEEPER
    }

    private Peer peer = Peer.ZOOKEEPER;
    private int attempts;

    /** Returns whether an error number is a real timeout. Only Keeper uses OPERATION_TIMEOUT in that sense. */
    boolean isTimeout(int error) {
        return peer == Peer.KEEPER && error == ErrorCode.OPERATION_TIMEOUT.code();
    }

    /** Enables the fallback. */
    void allow() {
        peer = Peer.TRYING_NORMAL;
    }

    /** Returns whether the handshake that is about to begin uses protocol version 0. */
    boolean beginHandshake() {
        attempts = (attempts + 1) % ATTEMPTS_PER_FALLBACK;
        if (peer == Peer.TRYING_NORMAL || peer == Peer.TRYING_FALLBACK) {
            peer = attempts == 0 ? Peer.TRYING_FALLBACK : Peer.TRYING_NORMAL;
        }
        return peer == Peer.KEEPER || peer == Peer.TRYING_FALLBACK;
    }

    /** Records a successful handshake, and returns whether the server must be identified with a getData of {@link #VERSION_PATH}. */
    boolean handshakeAccepted() {
        boolean mayBeKeeper = peer == Peer.TRYING_FALLBACK;
        peer = peer == Peer.KEEPER ? peer : Peer.ZOOKEEPER;
        return mayBeKeeper;
    }

    /**
     * Reads the response to the getData request for {@link #VERSION_PATH}.
     *
     * @throws WireFormatException to close the connection if the server is not Keeper
     */
    void identify(JuteReader response) {
        response.readRaw(Integer.BYTES + Long.BYTES);
        if (response.readInt() != ErrorCode.OK.code() || !isVirtual(Responses.data(response))) {
            throw new WireFormatException("the server is not ClickHouse Keeper; reconnecting with the full handshake");
        }
        peer = Peer.KEEPER;
    }

    /** Decodes the response to a getData of {@link #FLAGS_PATH}; see {@link KeeperFeatures}. */
    static int featureFlags(JuteReader body) {
        Data flags = Responses.data(body);
        byte[] bytes = flags.bytes();
        if (!isVirtual(flags) || bytes == null) {
            return KeeperFeatures.NONE;
        }
        byte[] first = Arrays.copyOf(bytes, 2);
        return Byte.toUnsignedInt(first[0]) << Byte.SIZE | Byte.toUnsignedInt(first[1]);
    }

    /** Encodes a {@link KeeperOpCodes#LIST_WITH_DATA} request for all children and their stats, without a watch. */
    static byte[] listRequest(String serverPath, boolean withData) {
        JuteWriter body = new JuteWriter(serverPath.length() + 2 * Integer.BYTES);
        body.writeString(serverPath);
        body.writeBoolean(false);
        body.writeByte(ALL_CHILDREN);
        body.writeBoolean(true);
        body.writeBoolean(withData);
        return body.toByteArray();
    }

    /** Decodes the response to a {@link #listRequest} without data. */
    static ChildStats childStats(JuteReader body) {
        Children listed = Responses.children(body);
        return new ChildStats(Collections.unmodifiableMap(stats(body, listed.names())), listed.stat());
    }

    /** Decodes the response to a {@link #listRequest} with data. */
    static ChildData childData(JuteReader body) {
        Children listed = Responses.children(body);
        Map<String, Stat> stats = stats(body, listed.names());
        readCount(body, listed.names());
        Map<String, Data> children = new HashMap<>();
        for (String name : listed.names()) {
            byte[] bytes = body.readBuffer();
            children.put(name, new Data(bytes == null ? new byte[0] : bytes, Objects.requireNonNull(stats.get(name))));
        }
        return new ChildData(Collections.unmodifiableMap(children), Set.of(), listed.stat());
    }

    private static Map<String, Stat> stats(JuteReader body, List<String> names) {
        readCount(body, names);
        Map<String, Stat> stats = new HashMap<>();
        names.forEach(name -> stats.put(name, body.readStat()));
        return stats;
    }

    private static void readCount(JuteReader body, List<String> names) {
        int count = body.readInt();
        if (count != names.size()) {
            throw new WireFormatException("a list of " + names.size() + " children has details for " + count);
        }
    }

    /**
     * Returns whether the server generated the data itself. A znode that a user created at the same path has a nonzero
     * czxid.
     */
    private static boolean isVirtual(Data data) {
        return data.stat().czxid() == 0;
    }
}
