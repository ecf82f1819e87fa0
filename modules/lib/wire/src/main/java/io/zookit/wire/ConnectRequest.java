package io.zookit.wire;

/**
 * The first frame that a client sends (the client protocol's ConnectRequest record).
 *
 * @param protocolVersion 0, except from the Zookit client (see {@link ChangesRequest#ABILITY}); no server validates it
 * @param lastZxidSeen the highest zxid that the client has seen on any server
 * @param timeoutMillis the requested session timeout
 * @param sessionId the session to resume, or 0 for a new session
 * @param password the session's password; empty if none was sent
 * @param readOnly whether the client accepts a read-only server, that is, one without a quorum
 * @param hasReadOnly whether the frame had the {@code readOnly} field; very old clients omit it and get a shorter
 *     response
 */
public record ConnectRequest(
        int protocolVersion,
        long lastZxidSeen,
        int timeoutMillis,
        long sessionId,
        byte[] password,
        boolean readOnly,
        boolean hasReadOnly) {
    /**
     * Reads the payload of the frame. Trailing bytes are ignored.
     *
     * @throws WireFormatException if the payload is too short
     */
    public static ConnectRequest read(JuteReader reader) {
        int protocolVersion = reader.readInt();
        long lastZxidSeen = reader.readLong();
        int timeoutMillis = reader.readInt();
        long sessionId = reader.readLong();
        byte[] password = reader.readBuffer();
        boolean hasReadOnly = reader.remaining() > 0;
        boolean readOnly = hasReadOnly && reader.readBoolean();
        return new ConnectRequest(
                protocolVersion,
                lastZxidSeen,
                timeoutMillis,
                sessionId,
                password == null ? new byte[0] : password,
                readOnly,
                hasReadOnly);
    }

    /** Writes the payload of the frame. */
    public void writePayload(JuteWriter writer) {
        writer.writeInt(protocolVersion);
        writer.writeLong(lastZxidSeen);
        writer.writeInt(timeoutMillis);
        writer.writeLong(sessionId);
        writer.writeBuffer(password);
        if (hasReadOnly) {
            writer.writeBoolean(readOnly);
        }
    }
}
