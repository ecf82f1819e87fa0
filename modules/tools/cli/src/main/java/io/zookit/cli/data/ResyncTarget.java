package io.zookit.cli.data;

import static io.zookit.cli.common.EnsembleAccess.refusal;

import io.zookit.cli.common.ConfiguredLines;
import io.zookit.cli.common.EnsembleCommand;
import io.zookit.config.Config;
import io.zookit.config.keys.EnsembleKey;
import io.zookit.health.EnsembleStatus;
import io.zookit.memberstatus.EnsembleConfig;
import io.zookit.memberstatus.MemberStatus;
import io.zookit.memberstatus.MemberStatus.Digest;
import io.zookit.memberstatus.MemberStatus.Note;
import io.zookit.memberstatus.WriteCheck;
import io.zookit.model.Zxid;
import io.zookit.wire.MembershipDifferences;
import io.zookit.wire.MembershipRules;
import io.zookit.wire.MembershipText;
import io.zookit.wire.ServerLine;
import java.io.PrintWriter;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The running ensemble that a stopped member joins.
 *
 * @param config the configuration of the stopped member
 * @param members the leader's membership
 * @param epoch the leader's epoch
 * @param absentVoters the other voters that have not completed a test write with the leader's digest
 */
record ResyncTarget(
        Config config, MembershipText members, Lines kind, long epoch, Set<Long> absentVoters, Agreement agreement) {
    /** How the leader's membership relates to the configured lines. */
    enum Lines {
        /** The leader's membership results from a reconfiguration, so the stopped member stores it and ignores its configured lines. */
        OVERRIDING,
        /** The configured lines apply, and must match the leader's membership. */
        REQUIRED,
        /** The membership was read from a ZooKeeper leader's {@code /zookeeper/config}, which may date from an old snapshot. */
        UNVERIFIED
    }

    /** Why the members of a quorum have the leader's digest. */
    enum Agreement {
        /** The members of a quorum have confirmed the data independently. */
        CONFIRMED,
        /** The members have copied the data from one another. */
        COPIED
    }

    /**
     * Checks the status of an ensemble that has a leader, after test writes.
     *
     * @throws io.zookit.cli.common.ToolException if no quorum has a good copy of the data
     */
    static ResyncTarget of(EnsembleStatus status, Config config) {
        Set<Long> agreeing = new HashSet<>(status.serving());
        status.members().stream()
                .filter(member -> member.diverged()
                        || member.report().data().digest() != Digest.OK
                        || member.report().checks().write() != WriteCheck.Result.COMPLETED)
                .forEach(member -> agreeing.remove(member.id()));
        EnsembleConfig running = status.config();
        if (running == null || running.faultTolerance(agreeing).isEmpty()) {
            throw refusal("Refusing to move the data: no quorum of the other voters has completed a test write with"
                    + " a digest that matches the leader's, so this may be the last good copy. "
                    + EnsembleCommand.describe(status)
                    + missingDigests(status)
                    + " Nothing was changed. Start the server again.");
        }
        Set<Long> confirmed = new HashSet<>(agreeing);
        status.members().stream()
                .filter(member -> member.report().data().unconfirmed())
                .forEach(member -> confirmed.remove(member.id()));
        MemberStatus leader = status.leader().orElseThrow().report();
        Set<Long> absentVoters = new HashSet<>(running.voters());
        absentVoters.removeAll(agreeing);
        config.withServerId().serverId().ifPresent(absentVoters::remove);
        return new ResyncTarget(
                config,
                MembershipText.parse(String.join("\n", running.lines())).withVersion(running.version()),
                leader.has(Note.UNVERIFIED_LINES) ? Lines.UNVERIFIED : kindOf(running, config),
                epochOf(leader),
                absentVoters,
                running.faultTolerance(confirmed).isPresent() ? Agreement.CONFIRMED : Agreement.COPIED);
    }

    /** Classifies a membership that the leader certainly uses. */
    static Lines kindOf(EnsembleConfig running, Config config) {
        // A leader may name itself by the wildcard address, which would lead the stopped member to its own host.
        boolean hasAddresses = running.servers().values().stream()
                .noneMatch(line -> line.quorumAddress().isWildcard());
        return config.reconfigEnabled() && running.version() != 0 && hasAddresses ? Lines.OVERRIDING : Lines.REQUIRED;
    }

    /** Returns the leader's epoch. Apache ZooKeeper reports only a zxid, which on a leader is always of its own epoch. */
    private static long epochOf(MemberStatus leader) {
        Long epoch = leader.epoch();
        Long zxid = leader.data().zxid();
        if (epoch != null) {
            return epoch;
        }
        if (zxid == null) {
            throw refusal("Refusing to move the data: the leader reports no epoch. Nothing was changed.");
        }
        return Zxid.epoch(zxid);
    }

    /** Returns a sentence for each serving member that reports no digest. Only Zookit reports an epoch. */
    private static String missingDigests(EnsembleStatus status) {
        return status.members().stream()
                .filter(member -> member.inQuorum() && member.report().data().digest() == null)
                .map(member -> " For a digest, " + member.name()
                        + (member.report().epoch() == null
                                ? ", which runs ZooKeeper, needs mntr in 4lw.commands.whitelist."
                                : " needs digest.enabled=true."))
                .collect(Collectors.joining());
    }

    /** Returns whether another voter may be a candidate that still counts the stopped member's promise of an epoch. */
    boolean mayMissElection(long acceptedEpoch) {
        return acceptedEpoch > epoch && !absentVoters.isEmpty();
    }

    /** Returns the value that replaces the member's stored membership. */
    String storedMembership(String before) {
        return MembershipRules.valueAfterResync(
                serverId(),
                configuredMembership(),
                before,
                kind == Lines.OVERRIDING ? members : members.withVersion(0));
    }

    void printNextSteps(String file, PrintWriter out) {
        if (!members.servers().containsKey(serverId()) && !EnsembleKey.SHADOW_ENABLED.flag(config)) {
            out.println("This server is not a member of that ensemble. To add it, see docs/operate/membership.md.");
        } else if (needsOtherLines()) {
            printLines(file, out);
        }
        out.println("Start the server. It copies the data from the leader.");
    }

    private void printLines(String file, PrintWriter out) {
        if (kind == Lines.UNVERIFIED) {
            out.println("The server.N entries in " + file + " differ from /zookeeper/config, which may be outdated."
                    + " Compare them with those in the leader's configuration.");
            return;
        }
        out.println("The server.N entries in " + file + " do not match the ensemble. Replace them with these:");
        members.lines().forEach(line -> out.println("    " + line));
        for (ServerLine line : otherVoters(members).servers().values()) {
            if (line.quorumAddress().isWildcard()) {
                out.println("In server." + line.id() + ", replace "
                        + line.quorumAddress().host() + " with the host of that server.");
            }
        }
    }

    /** Returns whether the configured server lines must be changed to match the ensemble. */
    private boolean needsOtherLines() {
        boolean otherVotersMatch = MembershipDifferences.between(
                        otherVoters(configuredMembership()), otherVoters(members))
                .isEmpty();
        return kind != Lines.OVERRIDING && !(otherVotersMatch && members.hasSameQuorumAs(configuredMembership()));
    }

    private MembershipText otherVoters(MembershipText all) {
        SortedMap<Long, ServerLine> servers = new TreeMap<>(all.servers());
        servers.values().removeIf(line -> !line.voter() || line.id() == serverId());
        return new MembershipText(0, servers, new TreeMap<>(), new TreeMap<>());
    }

    private MembershipText configuredMembership() {
        return ConfiguredLines.parse(config).withVersion(ConfiguredLines.version(config));
    }

    private long serverId() {
        return config.withServerId().serverId().orElse(-1);
    }
}
