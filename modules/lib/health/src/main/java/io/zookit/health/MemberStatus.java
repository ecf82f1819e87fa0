package io.zookit.health;

import io.zookit.model.Escapes;
import io.zookit.wire.Fork;
import io.zookit.wire.ServerLine;
import io.zookit.wire.WaitReason;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The facts that one server reports about itself, as typed {@linkplain Field fields}. Every field is optional, since earlier releases and Apache
 * ZooKeeper report less. Immutable.
 *
 * <p>The text form, which is the response to {@link #COMMAND}, has one {@code key=value} line for each field. Readers ignore unknown keys.
 */
public final class MemberStatus {
    /** The four-letter command that returns a member's status. */
    public static final String COMMAND = "memb";

    private static final String CONFIG = "config.";
    private static final String PREVIOUS_CONFIG = "previous_config.";
    private static final String ELECTION = "election.";
    private static final Pattern PLUGIN_KEY = Pattern.compile("plugin\\.([a-z]+)\\.([a-z0-9-]+)");
    private static final Pattern MEMBER_ID = Pattern.compile("(?m)^(-?[0-9]+)");
    private static final Pattern ELECTION_FORM =
            Pattern.compile("(-?[0-9]{1,18}),(?:running|([0-9]{1,18}),([0-9]{1,18}),(won|lost)),(.*)");

    /** The role of a server that serves clients, as {@code srvr} reports it. */
    public enum Role {
        LEADER,
        FOLLOWER,
        OBSERVER,
        STANDALONE,
        READ_ONLY;

        @Override
        public String toString() {
            return name().replace('_', '-');
        }
    }

    public enum Digest {
        OK,
        MISMATCH
    }

    /** The state of the stored data. */
    public enum Integrity {
        OK,
        AT_RISK,
        DAMAGED,
        DIVERGED,
        COPYING
    }

    /** A field with a single value. Its key and its text are part of the wire format. */
    public static final class Field<T> {
        public static final Field<Long> ID = new Field<>("id", Long.class);
        /** The server id of a standalone server whose data is that of a member. */
        public static final Field<Long> FORMER_ID = new Field<>("former_id", Long.class);
        /** Identifies the running server, and changes with each startup. A clone has the same id, but another instance. */
        public static final Field<String> INSTANCE = new Field<>("instance", String.class);

        public static final Field<MemberState> STATE = new Field<>("state", MemberState.class);
        /** The mode as {@code srvr} reports it; absent if the member serves no clients. */
        public static final Field<Role> ROLE = new Field<>("role", Role.class);

        public static final Field<String> VERSION = new Field<>("version", String.class);
        /** The commit from which the member was built, which distinguishes builds of the same version. */
        public static final Field<String> COMMIT = new Field<>("commit", String.class);
        /** The storage format, as in {@code plugin.storage}. */
        public static final Field<String> STORAGE = new Field<>("storage", String.class);
        /** The last applied zxid. */
        public static final Field<Long> ZXID = new Field<>("zxid", Long.class);
        /** The last zxid in the log. A leader may have acknowledged that write, although this member has not applied it. */
        public static final Field<Long> LOGGED_ZXID = new Field<>("logged_zxid", Long.class);
        /** Whether the data has writes that the other members may lack. Absent unless it is or was the data of a member. */
        public static final Field<Fork> FORK = new Field<>("fork", Fork.class);
        /** The epoch of the member's leader. */
        public static final Field<Long> EPOCH = new Field<>("epoch", Long.class);
        /** The server id of the member's leader. */
        public static final Field<Long> LEADER = new Field<>("leader", Long.class);
        /** The number of client connections. */
        public static final Field<Long> CLIENTS = new Field<>("clients", Long.class);

        public static final Field<Long> ZNODES = new Field<>("znodes", Long.class);
        /** Present if and only if the member supports draining and leader transfer. */
        public static final Field<Boolean> DRAINING = new Field<>("draining", Boolean.class);
        /** Whether the member supports the protocol of session gateways. */
        public static final Field<Boolean> RELAY = new Field<>("relay", Boolean.class);
        /** Whether the member checks its room for the watches of a session before it accepts a move. */
        public static final Field<Boolean> RELAY_WATCH_CHECK = new Field<>("relay_watch_check", Boolean.class);
        /** The bytes by which the data can grow before writes are rejected. */
        public static final Field<Long> HEAP_HEADROOM_BYTES = new Field<>("heap_headroom_bytes", Long.class);
        /** The size of the data at which writes are rejected. */
        public static final Field<Long> HEAP_LIMIT_BYTES = new Field<>("heap_limit_bytes", Long.class);
        /** The bytes that can be written to disk before writes are rejected. */
        public static final Field<Long> DISK_HEADROOM_BYTES = new Field<>("disk_headroom_bytes", Long.class);
        /** Whether the tree's digest equals the leader's. */
        public static final Field<Digest> DIGEST = new Field<>("digest", Digest.class);
        /** Whether the member's data is a copy of a leader's that no quorum has confirmed. */
        public static final Field<Boolean> UNCONFIRMED = new Field<>("unconfirmed", Boolean.class);

        public static final Field<Integrity> INTEGRITY = new Field<>("integrity", Integrity.class);
        /** Why a member with damaged or diverged data has not started its repair. */
        public static final Field<String> REPAIR_OBSTACLE = new Field<>("repair_obstacle", String.class);
        /** Why the member does not serve. */
        public static final Field<WaitReason> WAIT_REASON = new Field<>("wait_reason", WaitReason.class);
        /** The cause of that wait, as a sentence. */
        public static final Field<String> WAIT_DIAGNOSIS = new Field<>("wait_diagnosis", String.class);
        /** The ids, roles, groups and weights of a member that waits, as in {@code 1,2,3:observer,group.1=1:2,weight.1=0}. */
        public static final Field<String> MEMBER_IDS = new Field<>("member_ids", String.class);
        /** The same for the membership that its edited server lines have not replaced yet. */
        public static final Field<String> PREVIOUS_MEMBER_IDS = new Field<>("previous_member_ids", String.class);

        public static final Field<Boolean> RECONFIG_ENABLED = new Field<>("reconfig_enabled", Boolean.class);
        /** The value of {@code db.autocreate}. */
        public static final Field<Boolean> AUTOCREATE = new Field<>("autocreate", Boolean.class);
        /** The value of {@code shadow.enabled}. */
        public static final Field<Boolean> SHADOW = new Field<>("shadow", Boolean.class);
        /** The zxid up to which a damaged member's files can be read. */
        public static final Field<Long> READABLE_ZXID = new Field<>("readable_zxid", Long.class);
        /** The time for which the transaction log has made no progress. */
        public static final Field<Long> LOG_STALL_MILLIS = new Field<>("log_stall_millis", Long.class);
        /** The time until the first of the member's certificates expires; negative after that. */
        public static final Field<Long> CERTIFICATE_SECONDS = new Field<>("certificate_seconds", Long.class);
        /** The same for the certificate that the member needs to connect to other members. */
        public static final Field<Long> QUORUM_CERTIFICATE_SECONDS =
                new Field<>("quorum_certificate_seconds", Long.class);
        /** The time until a certificate is due for renewal; negative after that. */
        public static final Field<Long> RENEWAL_SECONDS = new Field<>("renewal_seconds", Long.class);
        /** Whether a certificate fails the member's self-check, or changed TLS files were not loaded. */
        public static final Field<Boolean> CERTIFICATE_PROBLEM = new Field<>("certificate_problem", Boolean.class);
        /** Whether other members will reject the certificate that the member uses. */
        public static final Field<Boolean> QUORUM_CERTIFICATE_REJECTED =
                new Field<>("quorum_certificate_rejected", Boolean.class);
        /** The number of certificates that the client port treats as revoked, a comma, and a hash of them. */
        public static final Field<String> CLIENT_REVOCATIONS = new Field<>("client_revocations", String.class);
        /** The same for the quorum and election ports. */
        public static final Field<String> QUORUM_REVOCATIONS = new Field<>("quorum_revocations", String.class);
        /** The warnings of the plugins, which include the details of certificate alarms; absent if there are none. */
        public static final Field<String> PLUGIN_WARNINGS = new Field<>("plugin_warnings", String.class);
        /** The raised {@linkplain Alarm alarms}, separated by commas; empty if there are none. */
        public static final Field<String> ALARMS = new Field<>("alarms", String.class);
        /** The age of the oldest state that the member's history can show. */
        public static final Field<Long> HISTORY_SECONDS = new Field<>("history_seconds", Long.class);
        /** Whether the member repeatedly fails to delete old snapshots or log files. */
        public static final Field<Boolean> PURGE_FAILING = new Field<>("purge_failing", Boolean.class);
        /** Whether the member has failed to save a value, so that it could not save the epoch of an election either. */
        public static final Field<Boolean> SAVE_FAILING = new Field<>("save_failing", Boolean.class);
        /** The listen address of the console, if it is being served without TLS. */
        public static final Field<String> CONSOLE_HTTP_ADDRESS = new Field<>("console_http_address", String.class);
        /** The same with TLS. */
        public static final Field<String> CONSOLE_HTTPS_ADDRESS = new Field<>("console_https_address", String.class);
        /** The result of the last leader transfer that was requested from this member, or {@code pending}. */
        public static final Field<String> TRANSFER = new Field<>("transfer", String.class);
        /** The keys that must be equal on all members and are not, with the members that differ from this one. */
        public static final Field<String> DIFFERING_SETTINGS = new Field<>("differing_settings", String.class);

        public static final Field<PasswordStatus> SESSION_PASSWORDS =
                new Field<>("session_passwords", PasswordStatus.class);
        /** Whether the member's edited server lines have not taken effect. */
        public static final Field<Boolean> UNAPPLIED_LINES = new Field<>("unapplied_lines", Boolean.class);
        /** The plugins that are not ready, and their reasons; absent if all are ready. */
        public static final Field<String> READINESS_FAILURES = new Field<>("readiness_failures", String.class);

        // The collector adds the remaining fields to a member's report.

        /** Why a member cannot join, if that is known. */
        public static final Field<JoinFailure> WAIT_CAUSE = new Field<>("wait_cause", JoinFailure.class);

        public static final Field<WriteCheck.Result> WRITE = new Field<>("write", WriteCheck.Result.class);
        /** Why neither the alarms nor their figures are known, and the remedy. */
        public static final Field<String> ALARMS_UNKNOWN = new Field<>("alarms_unknown", String.class);
        /** Whether the membership is Apache ZooKeeper's znode, which may come from an old snapshot. */
        public static final Field<Boolean> UNVERIFIED_LINES = new Field<>("unverified_lines", Boolean.class);
        /** Whether the member's own line has another host than its peers use, and theirs is reachable. */
        public static final Field<Boolean> HOST_ALIAS = new Field<>("host_alias", Boolean.class);
        /** Whether the server runs on the host that the membership lists for its id. Present only if several servers have that id. */
        public static final Field<Boolean> LISTED_HOST = new Field<>("listed_host", Boolean.class);

        private final String key;
        private final Class<T> type;

        private Field(String key, Class<T> type) {
            this.key = key;
            this.type = type;
        }

        private String encode(T value) {
            return type.isEnum() ? value.toString().toLowerCase(Locale.ROOT) : value.toString();
        }

        /** Returns {@code null} for a malformed number, and for a constant that only a newer release defines. */
        private @Nullable T decode(String text) {
            if (type.isEnum()) {
                return Stream.of(type.getEnumConstants())
                        .filter(constant -> encode(constant).equals(text))
                        .findFirst()
                        .orElse(null);
            } else if (type != Long.class) {
                return type.cast(type == Boolean.class ? Boolean.valueOf(text) : text);
            }
            try {
                return type.cast(Long.valueOf(text));
            } catch (NumberFormatException malformed) {
                return null;
            }
        }
    }

    /** The fields that a member reports about each other member. The member receives these values from its leader. */
    public enum PeerField {
        /** Whether the peer is connected to the leader. */
        CONNECTED,
        /** The bound address of the plaintext client port. */
        ADDRESS,
        /** The bound address of the TLS-only client port. */
        SECURE_ADDRESS,
        /** Present if the peer is a voter whose data limit was already exceeded when it joined. */
        UNDERSIZED,
        /** Present if the peer is one of a majority of voters whose digests equal one another and not the leader's. */
        DIGEST_MAJORITY;

        private String key(long id) {
            return "peer." + id + "." + name().toLowerCase(Locale.ROOT);
        }
    }

    private final Map<String, String> values;

    private MemberStatus(Map<String, String> values) {
        this.values = new LinkedHashMap<>(values);
    }

    /** Returns a builder without fields. */
    public static Builder builder() {
        return new Builder();
    }

    /** Parses the text form. Returns empty if the text is something else. */
    public static Optional<MemberStatus> parse(String text) {
        Builder builder = new Builder();
        text.lines().forEach(line -> builder.putLine("", line));
        return Optional.of(builder.build()).filter(status -> status.has(Field.STATE));
    }

    /** Replaces control characters, so that text from the network cannot forge lines or control a terminal. */
    static String printable(String text) {
        return Escapes.mask(text, Integer.MAX_VALUE);
    }

    /** Returns the text form. */
    public String format() {
        StringBuilder text = new StringBuilder();
        values.forEach(
                (key, value) -> text.append(key).append('=').append(value).append('\n'));
        return text.toString();
    }

    /** Returns the value of a field, or {@code null} if it is not reported. */
    public <T> @Nullable T get(Field<T> field) {
        String text = text(field);
        return text == null ? null : field.decode(text);
    }

    /** Returns a field as it was reported, for output, or {@code null}. */
    public @Nullable String text(Field<?> field) {
        return values.get(field.key);
    }

    /** Returns whether a field is reported. */
    public boolean has(Field<?> field) {
        return values.containsKey(field.key);
    }

    /** Returns whether a field is reported with a value. */
    public <T> boolean is(Field<T> field, T value) {
        return value.equals(get(field));
    }

    /** Returns whether a field is reported as true. */
    public boolean is(Field<Boolean> field) {
        return is(field, true);
    }

    /** Returns whether the member waits for one of some reasons. */
    public boolean waitsFor(WaitReason... reasons) {
        return Stream.of(reasons).anyMatch(reason -> is(Field.WAIT_REASON, reason));
    }

    /** Returns whether the member's data is corrupt or has diverged, so that it needs a repair. */
    public boolean awaitsRepair() {
        return is(Field.INTEGRITY, Integrity.DAMAGED) || is(Field.INTEGRITY, Integrity.DIVERGED);
    }

    /** Returns whether the member's disk is full or nearly full, or refuses its values. */
    public boolean lacksDiskSpace() {
        return Alarm.DISK_LOW.isRaised(this) || Alarm.SAVE_FAILING.isRaised(this);
    }

    /** Returns whether two members report different voters, groups or weights, or different addresses for the voters. */
    public boolean hasOtherLinesThan(MemberStatus other) {
        return ServerLineCheck.differ(this, other);
    }

    /** Returns whether the server's own line has another election address than a membership lists for its id. */
    public boolean hasOtherAddressThan(EnsembleConfig members) {
        Long id = get(Field.ID);
        ServerLine listed = id == null ? null : members.servers().get(id);
        return listed != null
                && !listed.electionAddress().isWildcard()
                && config().map(own -> own.servers().get(listed.id()))
                        .map(ServerLine::electionAddress)
                        .filter(own -> own.isWildcard()
                                ? own.port() != listed.electionAddress().port()
                                : !own.equals(listed.electionAddress()))
                        .isPresent();
    }

    /** Returns whether the member reports a plugin that is not ready. */
    public boolean hasUnreadyPlugin() {
        return Alarm.PLUGIN_NOT_READY.isRaised(this);
    }

    /** Returns whether the member can open no new connection to another member, as it must after an election. */
    public boolean hasUnusableQuorumCertificate() {
        return Alarm.QUORUM_CERTIFICATE_EXPIRED.isRaised(this) || Alarm.QUORUM_CERTIFICATE_REJECTED.isRaised(this);
    }

    /** Returns a field about another member, or {@code null} if it is not reported. */
    @Nullable
    String peer(long id, PeerField field) {
        return values.get(field.key(id));
    }

    /** Returns the membership that the member uses, if it is reported. */
    public Optional<EnsembleConfig> config() {
        return config(CONFIG);
    }

    private Optional<EnsembleConfig> config(String prefix) {
        StringBuilder text = new StringBuilder();
        values.forEach((key, value) -> {
            if (key.startsWith(prefix)) {
                text.append(key.substring(prefix.length()) + "=" + value + "\n");
            }
        });
        return EnsembleConfig.parse(text.toString());
    }

    /** Like {@link #config}, but returns the {@link #memberIds} of a member that withholds the addresses. */
    public Optional<EnsembleConfig> membership() {
        return config().or(() -> memberIds(Field.MEMBER_IDS));
    }

    /** Like {@link #membership}, for the one that the member's edited server lines have not replaced yet. */
    public Optional<EnsembleConfig> previousMembership() {
        return config(PREVIOUS_CONFIG).or(() -> memberIds(Field.PREVIOUS_MEMBER_IDS));
    }

    /** Returns the membership in a field with ids and roles. Each line has the wildcard address. */
    private Optional<EnsembleConfig> memberIds(Field<String> field) {
        String entries = Objects.requireNonNullElse(text(field), "").replace(',', '\n');
        return EnsembleConfig.parse(MEMBER_ID.matcher(entries).replaceAll("server.$1=0.0.0.0:1:2"));
    }

    /** Like {@link #config}, but empty unless the member certainly uses these lines. */
    Optional<EnsembleConfig> verifiedConfig() {
        return is(Field.UNVERIFIED_LINES) ? Optional.empty() : config();
    }

    /** Returns the elections that the member has recorded. */
    List<Election> elections() {
        Long id = get(Field.ID);
        List<Election> elections = new ArrayList<>();
        values.forEach((key, value) -> {
            Matcher parts = ELECTION_FORM.matcher(value);
            if (id != null && key.startsWith(ELECTION) && parts.matches()) {
                Election.Result result = parts.group(2) == null
                        ? null
                        : new Election.Result(
                                Long.parseLong(parts.group(2)),
                                Long.parseLong(parts.group(3)),
                                parts.group(4).equals("won") ? id : null);
                elections.add(new Election(id, Long.parseLong(parts.group(1)), parts.group(5), result));
            }
        });
        return elections;
    }

    /** Returns the member's plugins, or an empty list if it does not report them. */
    public List<ActivePlugin> plugins() {
        List<ActivePlugin> plugins = new ArrayList<>();
        values.forEach((key, version) -> {
            Matcher name = PLUGIN_KEY.matcher(key);
            if (name.matches()) {
                plugins.add(new ActivePlugin(name.group(1), name.group(2), version));
            }
        });
        return plugins;
    }

    /** Returns a builder with the fields of this status. */
    public Builder toBuilder() {
        Builder builder = new Builder();
        builder.values.putAll(values);
        return builder;
    }

    /** Builds a status. A {@code null} value leaves a field unchanged. */
    public static final class Builder {
        private final Map<String, String> values = new LinkedHashMap<>();

        private Builder() {}

        /** Sets a field. */
        public <T> Builder set(Field<T> field, @Nullable T value) {
            return value == null ? this : put(field.key, field.encode(value));
        }

        /** Sets a numeric field. */
        public Builder set(Field<Long> field, long value) {
            return put(field.key, value);
        }

        /** Sets a field whose source has the value as text, such as the output of {@code srvr}. */
        public Builder setText(Field<?> field, @Nullable String text) {
            return put(field.key, text);
        }

        /** Adds the fields of another status that are not set yet. */
        void addMissing(MemberStatus other) {
            other.values.forEach(values::putIfAbsent);
        }

        /** Sets a field about another member. */
        public Builder peer(long id, PeerField field, @Nullable Object value) {
            return put(field.key(id), value);
        }

        /** Sets the membership, given in the format of {@code /zookeeper/config}. */
        public Builder config(String text) {
            text.lines().forEach(line -> putLine(CONFIG, line));
            return this;
        }

        /** Like {@link #config}, for the {@linkplain MemberStatus#previousMembership previous membership}. */
        public Builder previousConfig(String text) {
            text.lines().filter(line -> !line.startsWith("#")).forEach(line -> putLine(PREVIOUS_CONFIG, line));
            return this;
        }

        /** Sets a field to a membership without its addresses, given in the format of {@code /zookeeper/config}. */
        public Builder memberIds(Field<String> field, String text) {
            EnsembleConfig.parse(text)
                    .ifPresent(members -> set(
                            field,
                            Stream.concat(
                                            members.servers().values().stream()
                                                    .map(line -> line.id() + (line.voter() ? "" : ":observer")),
                                            members.groupLines().stream())
                                    .collect(Collectors.joining(","))));
            return this;
        }

        /** Sets what the health depends on, without the figures, addresses and membership in the details. */
        public Builder conditions(MemberStatus details) {
            set(Field.ALARMS, Alarm.format(details));
            set(Field.DIGEST, details.get(Field.DIGEST));
            set(Field.SESSION_PASSWORDS, details.get(Field.SESSION_PASSWORDS));
            set(Field.UNCONFIRMED, details.get(Field.UNCONFIRMED));
            for (long id : details.config().map(EnsembleConfig::voters).orElse(List.of())) {
                peer(id, PeerField.UNDERSIZED, details.peer(id, PeerField.UNDERSIZED));
                peer(id, PeerField.DIGEST_MAJORITY, details.peer(id, PeerField.DIGEST_MAJORITY));
            }
            return this;
        }

        /** Sets the recorded elections. */
        public Builder elections(List<Election> elections) {
            for (int i = 0; i < elections.size(); i++) {
                Election election = elections.get(i);
                Election.Result result = election.result();
                String outcome = result == null
                        ? "running"
                        : result.durationMillis() + "," + result.epoch() + ","
                                + (result.leader() == null ? "lost" : "won");
                put(ELECTION + i, election.startMillis() + "," + outcome + "," + election.reason());
            }
            return this;
        }

        /** Sets the loaded plugins. */
        public Builder plugins(List<ActivePlugin> plugins) {
            plugins.forEach(plugin -> put("plugin." + plugin.kind() + "." + plugin.id(), plugin.version()));
            return this;
        }

        private void putLine(String prefix, String line) {
            int equals = line.indexOf('=');
            if (equals > 0) {
                put(prefix + printable(line.substring(0, equals)), line.substring(equals + 1));
            }
        }

        private Builder put(String key, @Nullable Object value) {
            if (value != null) {
                values.put(key, printable(value.toString()));
            }
            return this;
        }

        /** Returns the status. */
        public MemberStatus build() {
            return new MemberStatus(values);
        }
    }
}
