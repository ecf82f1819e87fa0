package io.zookit.memberstatus;

import io.zookit.wire.Endpoint;
import io.zookit.wire.Fork;
import io.zookit.wire.JoinFailure;
import io.zookit.wire.MembershipDifferences;
import io.zookit.wire.ServerLine;
import io.zookit.wire.WaitReason;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The facts that one server reports about itself. A value is {@code null} if the server does not report it, since earlier releases and Apache
 * ZooKeeper report less. {@link MemberStatusCodec} defines the text form.
 *
 * @param id the server id; {@code null} for a standalone server
 * @param state {@code null} if the server has not responded
 * @param role {@code null} if the server serves no clients
 * @param epoch the epoch of the member's leader
 * @param waiting why the member does not serve
 * @param config the membership that the member uses. It is withheld like the details
 * @param checks what the collector has found out about the server, which is not part of the text form
 */
public record MemberStatus(
        @Nullable Long id,
        @Nullable MemberState state,
        @Nullable Role role,
        @Nullable Long epoch,
        Software software,
        Service service,
        Data data,
        @Nullable Waiting waiting,
        Conditions conditions,
        Optional<EnsembleConfig> config,
        Details details,
        Checks checks) {
    /** The four-letter command that returns a member's status. */
    public static final String COMMAND = "memb";

    /** The role of a server that serves clients, as {@code srvr} reports it. */
    public enum Role {
        LEADER,
        FOLLOWER,
        OBSERVER,
        STANDALONE,
        READ_ONLY;

        /** Returns the role that {@code srvr} reports as a mode, or {@code null} if there is none. */
        public static @Nullable Role of(@Nullable String mode) {
            return MemberStatusCodec.constant(values(), mode);
        }

        @Override
        public String toString() {
            return name().replace('_', '-');
        }
    }

    /** Whether the tree's digest equals the leader's. */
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

    /** Whether a server reports all facts that this release depends on. */
    public enum Release {
        /** It does. Each such release reports its {@link Software#instance}. */
        CURRENT,
        /** It runs Apache ZooKeeper or an earlier release, or has not reported its own status. */
        OLDER
    }

    /** A boolean key of a member's configuration. */
    public enum Setting {
        ON,
        OFF,
        /** The server is standalone, or its release does not report the key. */
        UNREPORTED;

        public static Setting of(boolean value) {
            return value ? ON : OFF;
        }
    }

    /** Whether an operator has drained a member. */
    public enum Drain {
        DRAINING,
        NOT_DRAINING,
        /** The server supports neither draining nor leader transfer, because it is standalone or because of its release. */
        UNSUPPORTED;

        public static Drain of(boolean draining) {
            return draining ? DRAINING : NOT_DRAINING;
        }
    }

    /**
     * The running program and its settings.
     *
     * @param commit the commit from which it was built, which distinguishes builds of the same version
     * @param storage the storage format, as in {@code plugin.storage}
     * @param instance changes with each startup. A clone has the same server id, but another instance
     * @param relay whether the member supports the protocol of session gateways
     * @param autocreate the value of {@code db.autocreate}
     * @param shadow the value of {@code shadow.enabled}
     */
    public record Software(
            Release release,
            @Nullable String version,
            @Nullable String commit,
            @Nullable String storage,
            @Nullable String instance,
            boolean relay,
            Setting reconfigEnabled,
            boolean autocreate,
            Setting shadow) {}

    /**
     * How the server serves its clients.
     *
     * @param clients the number of client connections
     * @param logStallMillis the time for which the transaction log has made no progress
     * @param transfer the result of the last leader transfer that was requested from this member, or {@code pending}
     */
    public record Service(
            @Nullable Long clients,
            long logStallMillis,
            Drain drain,
            @Nullable String transfer,
            @Nullable PasswordStatus sessionPasswords) {}

    /**
     * The server's copy of the data.
     *
     * @param zxid the last applied zxid
     * @param loggedZxid the last zxid in the log. A leader may have acknowledged that write, although this member has not applied it
     * @param readableZxid the zxid up to which a damaged member's files can be read
     * @param fork whether the data has writes that the other members may lack; {@code null} unless it is or was the data of a member
     * @param formerId the server id of a standalone server whose data is that of a member
     * @param unconfirmed whether the data is a copy of a leader's that no quorum has confirmed
     * @param repairObstacle why a member with damaged or diverged data has not started its repair
     */
    public record Data(
            @Nullable Long zxid,
            @Nullable Long loggedZxid,
            @Nullable Long readableZxid,
            @Nullable Long znodes,
            @Nullable Fork fork,
            @Nullable Long formerId,
            @Nullable Digest digest,
            boolean unconfirmed,
            @Nullable Integrity integrity,
            @Nullable String repairObstacle) {
        /** Returns the end of the readable log, or 0 without data. For a server that does not report its log, it is the last applied zxid. */
        public long lastZxid() {
            return readableZxid != null
                    ? readableZxid
                    : Math.max(Objects.requireNonNullElse(loggedZxid, 0L), Objects.requireNonNullElse(zxid, 0L));
        }
    }

    /**
     * Why a member does not serve. No session can read the membership without a leader, so the server ids that a plan needs are open to anyone.
     *
     * @param code the code of a {@link WaitReason}, which only a newer release may define
     * @param diagnosis the cause, as a sentence
     * @param joinFailure how the last attempt to follow a leader has ended
     * @param members the member's membership. Its addresses are not reported, and are the wildcard address after decoding
     * @param previousMembers the same for the membership that its edited server lines have not replaced yet
     */
    public record Waiting(
            String code,
            @Nullable String diagnosis,
            @Nullable JoinFailure joinFailure,
            Optional<EnsembleConfig> members,
            Optional<EnsembleConfig> previousMembers) {}

    /**
     * What the health depends on. A member reports this even if it withholds its details.
     *
     * @param alarms see {@link MemberStatus#raises}
     * @param newerAlarms the names of raised alarms that only a newer release defines
     * @param undersized the voters whose data limit was already exceeded when they joined this leader
     * @param digestMajority a majority of voters whose digests equal one another and not the leader's, if there is one
     * @param clientRevocations the certificates that the client port treats as revoked
     * @param quorumRevocations the same for the quorum and election ports
     * @param verifiesMembers whether the member admits only servers that prove their membership
     * @param outsiders by server id, the code of the refusal of each server that waits at this member, or an empty string for one that has joined unlisted
     */
    public record Conditions(
            Set<Alarm> alarms,
            List<String> newerAlarms,
            Set<Long> undersized,
            Set<Long> digestMajority,
            @Nullable Revocations clientRevocations,
            @Nullable Revocations quorumRevocations,
            Setting verifiesMembers,
            Map<Long, String> outsiders) {}

    /** The number of revoked certificates, and a hash of them. */
    public record Revocations(long count, String fingerprint) {}

    /**
     * The figures and addresses that a member withholds from unauthenticated clients.
     *
     * @param heapHeadroomBytes the bytes by which the data can grow before writes are rejected
     * @param heapLimitBytes the size of the data at which writes are rejected
     * @param diskHeadroomBytes the bytes that can be written to disk before writes are rejected
     * @param database the location of the data, if that is not on the member's disk
     * @param historySeconds the age of the oldest state that the member's history can show
     * @param certificateSeconds the time until the first of the member's certificates expires; negative after that
     * @param quorumCertificateSeconds the same for the certificate that the member needs to connect to other members
     * @param renewalSeconds the same until a certificate is due for renewal
     * @param pluginWarnings the warnings of the plugins, which include the details of certificate alarms
     * @param readinessFailures the plugins that are not ready, and their reasons
     * @param differingSettings the keys that must be equal on all members and are not, with the members that differ from this one
     * @param leader the server id of the member's leader
     * @param previousConfig the membership that the member's edited server lines have not replaced yet
     */
    public record Details(
            @Nullable Long heapHeadroomBytes,
            @Nullable Long heapLimitBytes,
            @Nullable Long diskHeadroomBytes,
            @Nullable String database,
            @Nullable Long historySeconds,
            @Nullable Long certificateSeconds,
            @Nullable Long quorumCertificateSeconds,
            @Nullable Long renewalSeconds,
            List<ActivePlugin> plugins,
            @Nullable String pluginWarnings,
            @Nullable String readinessFailures,
            @Nullable Console console,
            @Nullable String differingSettings,
            @Nullable Long leader,
            Map<Long, Peer> peers,
            List<Election> elections,
            Optional<EnsembleConfig> previousConfig) {}

    /** The listen address of a member's console, and whether it uses TLS. */
    public record Console(Endpoint address, boolean secure) {}

    /**
     * What a member has received from its leader about another member.
     *
     * @param connected whether the peer is connected to the leader
     * @param address the bound address of the plaintext client port
     * @param secureAddress the bound address of the TLS-only client port
     */
    public record Peer(
            @Nullable Boolean connected,
            @Nullable Endpoint address,
            @Nullable Endpoint secureAddress) {}

    /**
     * The results of the collector's own checks of a server.
     *
     * @param waitCause why a member cannot join, if that is known
     * @param write the result of the test write, if one was tried
     */
    public record Checks(@Nullable JoinFailure waitCause, WriteCheck.@Nullable Result write, Set<Note> notes) {
        public static final Checks NONE = new Checks(null, null, Set.of());

        public Checks with(JoinFailure cause) {
            return new Checks(cause, write, notes);
        }

        public Checks with(WriteCheck.Result result) {
            return new Checks(waitCause, result, notes);
        }

        public Checks with(Note note) {
            return new Checks(
                    waitCause,
                    write,
                    Stream.concat(notes.stream(), Stream.of(note)).collect(Collectors.toSet()));
        }
    }

    /** A property of a report that the collector has determined. */
    public enum Note {
        /** The member cannot be queried. The report follows from its leader's, so its alarms are unknown. */
        INFERRED,
        /** The membership is Apache ZooKeeper's znode, which may come from an old snapshot. */
        UNVERIFIED_LINES,
        /** The member's own line has another host than its peers use, and theirs is reachable. */
        HOST_ALIAS,
        /** Several servers have this id, and this one runs on the host that the membership lists. */
        LISTED_HOST
    }

    /** Returns the status of a server that has not responded. */
    public static MemberStatus empty() {
        return MemberStatusCodec.decode("");
    }

    /** Parses the text form. Returns empty if the text is something else. */
    public static Optional<MemberStatus> parse(String text) {
        return Optional.of(MemberStatusCodec.decode(text)).filter(MemberStatus::responded);
    }

    /** Returns the text form, which is the response to {@link #COMMAND}. */
    public String format() {
        return MemberStatusCodec.encode(this);
    }

    /** Returns the name of a constant in the text form and in output, or {@code null} for none. */
    public static @Nullable String text(@Nullable Enum<?> constant) {
        return constant == null ? null : constant.toString().toLowerCase(Locale.ROOT);
    }

    /** Returns this status without the membership and the details, but with the alarms that follow from them. */
    public MemberStatus withoutDetails() {
        Conditions all = new Conditions(
                Stream.of(Alarm.values()).filter(this::raises).collect(Collectors.toSet()),
                conditions.newerAlarms,
                conditions.undersized,
                conditions.digestMajority,
                conditions.clientRevocations,
                conditions.quorumRevocations,
                conditions.verifiesMembers,
                conditions.outsiders);
        return new MemberStatus(
                id,
                state,
                role,
                epoch,
                software,
                service,
                data,
                waiting,
                all,
                Optional.empty(),
                empty().details,
                checks);
    }

    /** Returns this status with the values that a server withholds from a four-letter command. */
    public MemberStatus withIdentity(@Nullable Long serverId, Optional<EnsembleConfig> members, Details all) {
        return new MemberStatus(
                serverId, state, role, epoch, software, service, data, waiting, conditions, members, all, checks);
    }

    public MemberStatus with(Checks results) {
        return new MemberStatus(
                id, state, role, epoch, software, service, data, waiting, conditions, config, details, results);
    }

    public boolean responded() {
        return state != null;
    }

    public boolean has(Note note) {
        return checks.notes.contains(note);
    }

    /** Returns whether an alarm is reported, or follows from the details. */
    public boolean raises(Alarm alarm) {
        return conditions.alarms.contains(alarm) || alarm.followsFrom(details);
    }

    /** Returns why the member waits, or {@code null} if it does not or this release lacks the reason. */
    public @Nullable WaitReason waitReason() {
        return waiting == null ? null : WaitReason.parse(waiting.code).orElse(null);
    }

    /** Returns whether the member waits for one of some reasons. */
    public boolean waitsFor(WaitReason... reasons) {
        return Stream.of(reasons).anyMatch(reason -> reason == waitReason());
    }

    /** Returns whether the member's data is corrupt or has diverged, so that it needs a repair. */
    public boolean awaitsRepair() {
        return data.integrity == Integrity.DAMAGED || data.integrity == Integrity.DIVERGED;
    }

    /** Returns whether two members report different voters, groups or weights, or different addresses for the voters. */
    public boolean hasOtherLinesThan(MemberStatus other) {
        if (config.isPresent() && other.config.isPresent()) {
            return !MembershipDifferences.between(
                            config.get().voterLines(), other.config.get().voterLines())
                    .isEmpty();
        }
        return membership()
                .flatMap(ids ->
                        other.membership().filter(others -> !others.voterLines().hasSameQuorumAs(ids.voterLines())))
                .isPresent();
    }

    /** Returns whether the server's own line has another election address than a membership lists for its id. */
    public boolean hasOtherAddressThan(EnsembleConfig members) {
        ServerLine listed = id == null ? null : members.servers().get(id);
        return listed != null
                && !listed.electionAddress().isWildcard()
                && config.map(own -> own.servers().get(listed.id()))
                        .map(ServerLine::electionAddress)
                        .filter(own -> own.isWildcard()
                                ? own.port() != listed.electionAddress().port()
                                : !own.equals(listed.electionAddress()))
                        .isPresent();
    }

    /** Returns whether the member can open no new connection to another member, as it must after an election. */
    public boolean hasUnusableQuorumCertificate() {
        return raises(Alarm.QUORUM_CERTIFICATE_EXPIRED) || raises(Alarm.QUORUM_CERTIFICATE_REJECTED);
    }

    /** Returns what the member reports about another one. */
    public Peer peer(long peerId) {
        return details.peers.getOrDefault(peerId, new Peer(null, null, null));
    }

    /** Like {@link #config}, but returns the {@link Waiting#members} of a member that withholds the addresses. */
    public Optional<EnsembleConfig> membership() {
        return config.or(() -> Optional.ofNullable(waiting).flatMap(Waiting::members));
    }

    /** Like {@link #membership}, for the one that the member's edited server lines have not replaced yet. */
    public Optional<EnsembleConfig> previousMembership() {
        return details.previousConfig.or(() -> Optional.ofNullable(waiting).flatMap(Waiting::previousMembers));
    }

    /** Like {@link #config}, but empty unless the member certainly uses these lines. */
    public Optional<EnsembleConfig> verifiedConfig() {
        return has(Note.UNVERIFIED_LINES) ? Optional.empty() : config;
    }
}
