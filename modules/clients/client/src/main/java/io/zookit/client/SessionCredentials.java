package io.zookit.client;

import io.zookit.wire.ChangesRequest;
import io.zookit.wire.ConnectRequest;
import io.zookit.wire.ControlRequest;
import io.zookit.wire.JuteReader;
import io.zookit.wire.RelayConnect;

/** Holds the session id and password. This class also creates the connect request and reads the connect response. */
final class SessionCredentials {
    private static final int PASSWORD_BYTES = 16;

    /** Read by any thread. */
    private volatile long id;

    private byte[] password = new byte[PASSWORD_BYTES];
    /**
     * False while the session has only been connected to read-only servers. Such a session is local to its server, and
     * any other server would reject it.
     */
    private boolean knownToAll;

    private boolean readOnly;
    private boolean supportsChanges;

    private final int protocolVersion;

    /** Whether the current connection uses protocol version 0. */
    private boolean plain;

    SessionCredentials(ClientOptions options) {
        boolean administrative = Boolean.parseBoolean(options.properties().get(ClientOptions.ADMINISTRATIVE));
        boolean moves = Boolean.parseBoolean(options.properties().get(ClientOptions.MOVE_SESSION));
        protocolVersion = ChangesRequest.ABILITY
                | (administrative ? ControlRequest.ADMINISTRATIVE : 0)
                | (moves ? RelayConnect.ABILITY : 0);
    }

    /** Returns 0 before the session is established. */
    long id() {
        return id;
    }

    boolean isKnownToAll() {
        return knownToAll;
    }

    /** Whether the connected server has no quorum. */
    boolean isReadOnly() {
        return readOnly;
    }

    /** Returns whether the connected server supports {@link ChangesRequest}. */
    boolean supportsChanges() {
        return supportsChanges;
    }

    /** Selects protocol version 0, without Zookit's extensions, for the next connect request. */
    void plain(boolean next) {
        plain = next;
    }

    /** Returns a connect request that creates or resumes the session. */
    ConnectRequest request(long lastZxid, int timeout, boolean readOnlyAccepted) {
        return new ConnectRequest(
                plain ? 0 : protocolVersion,
                lastZxid,
                timeout,
                knownToAll ? id : 0,
                knownToAll ? password : new byte[PASSWORD_BYTES],
                readOnlyAccepted,
                true);
    }

    /**
     * Returns a connect request to which every server with a quorum responds, even if it is draining or has an older zxid than the client has seen.
     * A read-only server, which may not know the session, refuses it.
     */
    ConnectRequest expiryCheck(int timeout) {
        return new ConnectRequest(plain ? 0 : ControlRequest.ADMINISTRATIVE, 0, timeout, id, password, false, true);
    }

    /**
     * Reads the connect response.
     *
     * @return the granted session timeout, or 0 if the session has expired
     */
    int read(JuteReader answer) {
        supportsChanges = (answer.readInt() & ChangesRequest.ABILITY) != 0;
        int granted = answer.readInt();
        long given = answer.readLong();
        byte[] secret = answer.readBuffer();
        // ClickHouse Keeper never resumes a session; it creates a new one. Treat a different id as session expiry.
        if (granted <= 0 || (plain && knownToAll && given != id)) {
            return 0;
        }
        readOnly = answer.remaining() > 0 && answer.readBoolean();
        id = given;
        password = secret == null ? new byte[PASSWORD_BYTES] : secret;
        knownToAll |= !readOnly;
        return granted;
    }
}
