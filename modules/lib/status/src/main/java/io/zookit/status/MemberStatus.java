package io.zookit.status;

import io.zookit.model.Escapes;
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
 * The status that one member reports about itself. Every field is optional, since older servers and Apache ZooKeeper report less. Immutable.
 *
 * <p>The text form, which is the response to {@link #COMMAND}, has one {@code key=value} line for each field. Readers ignore unknown keys.
 */
public final class MemberStatus {
    /** The four-letter command that returns a member's status. */
    public static final String COMMAND = "memb";

    private static final String CONFIG = "config.";
    private static final String ELECTION = "election.";
    private static final Pattern PLUGIN_KEY = Pattern.compile("plugin\\.([a-z]+)\\.([a-z0-9-]+)");
    private static final Pattern MEMBER_ID = Pattern.compile("(?m)^(-?[0-9]+)");
    private static final Pattern ELECTION_FORM =
            Pattern.compile("(-?[0-9]{1,18}),(?:running|([0-9]{1,18}),([0-9]{1,18}),(won|lost)),(.*)");

    /** The fields with a single value. */
    public enum Field {
        /** The server id. */
        ID,
        /** {@code serving}, {@code leaderless} or {@code starting}. */
        STATE,
        /** The mode as {@code srvr} reports it; absent if the member serves no clients. */
        ROLE,
        VERSION,
        /** The commit from which the member was built, which distinguishes builds of the same version. */
        COMMIT,
        /** The storage format, as in {@code plugin.storage}. */
        STORAGE,
        /** The last applied zxid. */
        ZXID,
        /** The epoch of the member's leader. */
        EPOCH,
        /** The server id of the member's leader. */
        LEADER,
        /** The number of client connections. */
        CLIENTS,
        ZNODES,
        /** {@code true} or {@code false}; present if and only if the member supports draining and leader transfer. */
        DRAINING,
        /** {@code true} if the member supports the protocol of session gateways. */
        RELAY,
        /** {@code true} if the member checks its room for the watches of a session before it accepts a move. */
        RELAY_WATCH_CHECK,
        /** The bytes by which the data can grow before writes are rejected. */
        HEAP_HEADROOM_BYTES,
        /** The size of the data at which writes are rejected. */
        HEAP_LIMIT_BYTES,
        /** The bytes that can be written to disk before writes are rejected. */
        DISK_HEADROOM_BYTES,
        /** {@code ok} or {@code mismatch}: whether the tree's digest equals the leader's. */
        DIGEST,
        /** Present if the member's data is a copy of a leader's that no quorum has confirmed. */
        UNCONFIRMED,
        /** {@code ok}, {@code at_risk}, {@code damaged}, {@code diverged} or {@code copying}: the state of the stored data. */
        INTEGRITY,
        /** Why a member with damaged or diverged data has not started its repair. */
        REPAIR_OBSTACLE,
        /** The code of the {@link io.zookit.wire.WaitReason} of a member that does not serve. */
        WAIT_REASON,
        /** The cause of that wait, as a sentence. */
        WAIT_DIAGNOSIS,
        /** The cause and the remedy of that wait. */
        WAIT_ADVICE,
        /** Why a member cannot join, if that is known. Set by the collector. */
        WAIT_CAUSE,
        /** The ids, roles, groups and weights of a member that waits, as in {@code 1,2,3:observer,group.1=1:2,weight.1=0}. */
        MEMBER_IDS,
        /** The same for the membership that its edited server lines have not replaced yet. */
        PREVIOUS_MEMBER_IDS,
        /** {@code true} or {@code false}. */
        RECONFIG_ENABLED,
        /** The value of {@code db.autocreate}. */
        AUTOCREATE,
        /** The value of {@code shadow.enabled}. */
        SHADOW,
        /** The zxid up to which a damaged member's files can be read. */
        READABLE_ZXID,
        /** The time for which the transaction log has made no progress. */
        LOG_STALL_MILLIS,
        /** The time until the first of the member's certificates expires; negative after that. */
        CERTIFICATE_SECONDS,
        /** The same for the certificate that the member needs to connect to other members. */
        QUORUM_CERTIFICATE_SECONDS,
        /** The time until a certificate is due for renewal; negative after that. */
        RENEWAL_SECONDS,
        /** Present if a certificate fails the member's self-check, or changed TLS files were not loaded. */
        CERTIFICATE_PROBLEM,
        /** Present if other members will reject the certificate that the member uses. */
        QUORUM_CERTIFICATE_REJECTED,
        /** The number of certificates that the client port treats as revoked, a comma, and a hash of them. */
        CLIENT_REVOCATIONS,
        /** The same for the quorum and election ports. */
        QUORUM_REVOCATIONS,
        /** The warnings of the plugins, which include the details of certificate alarms; absent if there are none. */
        PLUGIN_WARNINGS,
        /** {@code completed} or {@code timed_out}: the result of a {@link WriteCheck}. Set by the collector. */
        WRITE,
        /** The raised {@linkplain Alarm alarms}, separated by commas; empty if there are none. */
        ALARMS,
        /** Why neither the alarms nor their figures are known, and the remedy. Set by the collector. */
        ALARMS_UNKNOWN,
        /** The age of the oldest state that the member's history can show. */
        HISTORY_SECONDS,
        /** Present while the member repeatedly fails to delete old snapshots or log files. */
        PURGE_FAILING,
        /** The listen address of the console, if it is being served without TLS. */
        CONSOLE_HTTP_ADDRESS,
        /** The same with TLS. */
        CONSOLE_HTTPS_ADDRESS,
        /** The result of the last leader transfer that was requested from this member, or {@code pending}. */
        TRANSFER,
        /** The keys that must be equal on all members and are not, with the members that differ from this one. */
        DIFFERING_SETTINGS,
        /** The {@link PasswordStatus}. */
        SESSION_PASSWORDS,
        /** Present if the member's edited server lines have not taken effect. */
        UNAPPLIED_LINES,
        /** Present if the membership is Apache ZooKeeper's znode, which may come from an old snapshot. Set by the collector. */
        UNVERIFIED_LINES,
        /** Present if the member's own line has another host than its peers use, and theirs is reachable. Set by the collector. */
        HOST_ALIAS,
        /** The plugins that are not ready, and their reasons; absent if all are ready. */
        READINESS_FAILURES;

        private String key() {
            return name().toLowerCase(Locale.ROOT);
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
        return Optional.of(builder.build()).filter(status -> status.text(Field.STATE) != null);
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

    /** Returns a field, or {@code null} if it is not reported. */
    public @Nullable String text(Field field) {
        return values.get(field.key());
    }

    /** Returns a numeric field, or {@code null} if it is not reported. */
    public @Nullable Long number(Field field) {
        String text = text(field);
        try {
            return text == null ? null : Long.valueOf(text);
        } catch (NumberFormatException malformed) {
            return null;
        }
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
    Optional<EnsembleConfig> config() {
        StringBuilder text = new StringBuilder();
        values.forEach((key, value) -> {
            if (key.startsWith(CONFIG)) {
                text.append(key.substring(CONFIG.length()) + "=" + value + "\n");
            }
        });
        return EnsembleConfig.parse(text.toString());
    }

    /** Like {@link #config}, but returns the {@link #memberIds} of a member that withholds the addresses. */
    Optional<EnsembleConfig> membership() {
        return config().or(() -> memberIds(Field.MEMBER_IDS));
    }

    /** Returns the membership in a field with ids and roles. Each line has the wildcard address. */
    Optional<EnsembleConfig> memberIds(Field field) {
        String entries = Objects.requireNonNullElse(text(field), "").replace(',', '\n');
        return EnsembleConfig.parse(MEMBER_ID.matcher(entries).replaceAll("server.$1=0.0.0.0:1:2"));
    }

    /** Returns the reason of a member that does not serve, if it has reported one that this build defines. */
    Optional<WaitReason> waitReason() {
        return Optional.ofNullable(text(Field.WAIT_REASON)).flatMap(WaitReason::parse);
    }

    /** Like {@link #config}, but empty unless the member certainly uses these lines. */
    Optional<EnsembleConfig> verifiedConfig() {
        return text(Field.UNVERIFIED_LINES) == null ? config() : Optional.empty();
    }

    /** Returns the elections that the member has recorded. */
    List<Election> elections() {
        Long id = number(Field.ID);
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
        public Builder set(Field field, @Nullable Object value) {
            return put(field.key(), value);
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

        /** Sets a field to a membership without its addresses, given in the format of {@code /zookeeper/config}. */
        public Builder memberIds(Field field, String text) {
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
            set(Field.DIGEST, details.text(Field.DIGEST));
            set(Field.SESSION_PASSWORDS, details.text(Field.SESSION_PASSWORDS));
            set(Field.UNCONFIRMED, details.text(Field.UNCONFIRMED));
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
