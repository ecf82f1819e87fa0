package io.zookit.memberstatus;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The response to the four-letter command {@code srvr}, which Zookit and Apache ZooKeeper both support. A value is {@code null} if its line
 * is missing or malformed, as in the response of a server that is not serving.
 */
public record SrvrResponse(String text) {
    /** The {@link #progress} of a server in the state {@link MemberState#STANDBY}. Tools compare it, so it must not change. */
    public static final String STANDBY = "standby";

    /** Returns whether this is the response of a ZooKeeper server, serving or not, that allows the command. */
    public boolean isValid() {
        return version() != null || text.startsWith("This ZooKeeper instance is not currently serving requests");
    }

    /** Returns the progress of a Zookit server that is loading its data. No other server adds a second line to a response without a version. */
    public Optional<String> progress() {
        return isValid() && version() == null ? text.lines().skip(1).findFirst() : Optional.empty();
    }

    /** Returns the version, without the build date. */
    public @Nullable String version() {
        return find("Zookeeper version: ([^,\\s]+).*", text);
    }

    /** Returns whether the version is one of Zookit. */
    public boolean isZookit() {
        String version = version();
        return version != null && version.contains("zookit");
    }

    /** Returns whether the server refused the command, because its whitelist lacks it. */
    public boolean isRefused() {
        return text.contains("not in the whitelist");
    }

    /** Returns the mode, such as {@code leader} or {@code read-only}. */
    public @Nullable String mode() {
        return find("Mode: (\\S+)", text);
    }

    /** Returns whether the response has all lines of a server that is serving. */
    public boolean isServing() {
        return version() != null && mode() != null && zxid() != null && connections() != null;
    }

    public boolean leads() {
        return "leader".equals(mode());
    }

    public boolean votes() {
        return leads() || "follower".equals(mode());
    }

    public boolean isMember() {
        return votes() || "observer".equals(mode());
    }

    public boolean isStandalone() {
        return "standalone".equals(mode());
    }

    /** Returns the last applied zxid. */
    public @Nullable Long zxid() {
        String zxid = find("Zxid: 0x([0-9a-f]{1,16})", text);
        return zxid == null ? null : Long.parseUnsignedLong(zxid, 16);
    }

    /** Returns the number of client connections, including that of the query. */
    public @Nullable Integer connections() {
        String connections = find("Connections: ([0-9]{1,9})", text);
        return connections == null ? null : Integer.valueOf(connections);
    }

    /** Returns whether the server has a leader, is one, or is standalone. */
    public boolean hasLeader() {
        return mode() != null && !"read-only".equals(mode());
    }

    /** Returns the first group of the first line of a four-letter command's response that matches. */
    static @Nullable String find(String line, String text) {
        Matcher matcher = Pattern.compile("^" + line + "$", Pattern.MULTILINE).matcher(text);
        return matcher.find() ? matcher.group(1) : null;
    }
}
