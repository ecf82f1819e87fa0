package io.zookit.wire;

import java.util.stream.Stream;

/**
 * An operator's request for one member, which any member can relay. Its result is a JSON object, with the field {@code error} if it has failed.
 *
 * @param argument depends on the kind; 0 if the kind describes none
 * @param path the znode that the query is about, or empty
 * @param payload the request of {@link Kind#HISTORY}, and otherwise empty
 */
public record MemberQuery(Kind kind, long argument, String path, byte[] payload) {
    /** Stands for the server to which the client is connected. */
    public static final long CONNECTED_SERVER = -1;

    /** The argument of {@link Kind#PURGE} that keeps what the member's own purging keeps. Builds before 6 then keep everything. */
    public static final int CONFIGURED_RETENTION = Integer.MAX_VALUE;

    /** The start of the error with which a member reports an omitted module. It is part of the wire format, and must not change. */
    public static final String OMITTED = "its distribution omits the module ";

    /** The kinds of queries. Their names are part of the protocol. */
    public enum Kind {
        /** The ids of this server, its leader and all members. */
        MEMBERS,
        /** The response to {@code memb}. With the argument 1, it includes the fields that anonymous clients may not see. */
        STATUS,
        /** A page of the sessions that are connected to the member or local to it, with ids above the argument. */
        OWN_SESSIONS,
        /** Like {@link #OWN_SESSIONS}, but with every global session. */
        ALL_SESSIONS,
        /** The session whose id is the argument. */
        SESSION,
        /** The ephemeral znode at the path, or the contenders below it. */
        OWNER,
        /** The rankings of the load, with as many entries as the argument. */
        TOP,
        /** The recent slow requests and log writes. */
        SLOW_REQUESTS,
        /** Stops serving the session whose id is the argument, so that it expires. */
        CLOSE_SESSION,
        /** Like {@link #CLOSE_SESSION}, but expires the session at once. */
        CLOSE_SESSION_NOW,
        /** Starts a job that runs a history query. The result has the id of the job. */
        HISTORY,
        /** Starts a job that keeps as many snapshots as the argument, and deletes the older snapshots and logs. */
        PURGE,
        /** Starts a job that takes a snapshot, and deletes everything before it. */
        RECLAIM,
        /** Starts a job whose output is the configuration in effect, as {@code key=value} lines without secrets. */
        SETTINGS,
        /** The next part of the output of the job whose id is the argument. */
        JOB_OUTPUT,
        /** A kind that only a later build knows. */
        UNKNOWN
    }

    /** Creates a query without a path. */
    public MemberQuery(Kind kind, long argument) {
        this(kind, argument, "");
    }

    /** Creates a query without a payload. */
    public MemberQuery(Kind kind, long argument, String path) {
        this(kind, argument, path, new byte[0]);
    }

    /** Returns whether this query reads the configuration, or reads or deletes stored data, to which no ACL applies. */
    public boolean requiresSuperuser() {
        return kind == Kind.HISTORY
                || kind == Kind.PURGE
                || kind == Kind.RECLAIM
                || kind == Kind.SETTINGS
                || kind == Kind.JOB_OUTPUT;
    }

    /** Returns whether this query closes a session. */
    public boolean closesSession() {
        return kind == Kind.CLOSE_SESSION || kind == Kind.CLOSE_SESSION_NOW;
    }

    /** Returns the encoded query. */
    public byte[] encode() {
        JuteWriter writer = new JuteWriter(64);
        writer.writeString(kind.name());
        writer.writeLong(argument);
        writer.writeString(path);
        writer.writeRaw(payload, 0, payload.length);
        return writer.toByteArray();
    }

    /**
     * Decodes a query.
     *
     * @throws WireFormatException if it is malformed
     */
    public static MemberQuery read(JuteReader reader) {
        String name = reader.readRequiredString();
        Kind kind = Stream.of(Kind.values())
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElse(Kind.UNKNOWN);
        return new MemberQuery(
                kind, reader.readLong(), reader.readRequiredString(), reader.readRaw(reader.remaining()));
    }

    /** Returns the reason, as a clause about the server, why a query fails that needs an omitted module. */
    public static String omitted(String module) {
        return OMITTED + module + " (the line -" + module + " of its plugin list)";
    }
}
