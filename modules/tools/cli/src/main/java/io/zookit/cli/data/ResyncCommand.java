package io.zookit.cli.data;

import static io.zookit.cli.common.EnsembleAccess.refusal;

import io.zookit.cli.common.ConfiguredLines;
import io.zookit.cli.common.CreatedFiles;
import io.zookit.cli.common.DataLocation;
import io.zookit.cli.common.EnsembleAccess;
import io.zookit.cli.common.EnsembleCommand;
import io.zookit.cli.common.ExitCodes;
import io.zookit.config.Config;
import io.zookit.config.ToolTarget;
import io.zookit.integrity.DataRepair;
import io.zookit.integrity.IntegrityOptions;
import io.zookit.integrity.StoredValues;
import io.zookit.server.repair.DirectorySite;
import io.zookit.server.repair.IntegritySettings;
import io.zookit.spi.ServerClock;
import io.zookit.status.EnsembleConfig;
import io.zookit.status.EnsembleStatus;
import io.zookit.status.MemberStatus.Field;
import io.zookit.storage.LostLog;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Sets the data of a stopped member aside, but only if the running members have a copy on which a quorum agrees. */
@Command(
        name = "resync",
        description = {
            "Set a stopped member's data aside, so that it copies the leader's data when it starts.",
            "Refuses unless a quorum of the other voters is serving and has the same data. Nothing is deleted."
        },
        mixinStandardHelpOptions = true)
public final class ResyncCommand extends EnsembleCommand {
    @Parameters(index = "0", paramLabel = "CONFIG", description = "The zoo.cfg of the stopped member.")
    private String file = "";

    @Parameters(index = "1", arity = "0..1", hidden = true)
    private @Nullable String servers;

    @Override
    public Integer call() throws InterruptedException {
        DataLocation data = DataLocation.parse(file, context());
        data.requireDirectories();
        data.requireStopped();
        if (!data.hasFolder()) {
            throw data.noData();
        }
        IntegrityOptions options = IntegritySettings.of(data.config());
        if (!options.isMember()) {
            throw refusal(
                    file
                            + " names no ensemble. Specify a member's zoo.cfg, without a storage before it. Nothing was changed.");
        }
        EnsembleAccess ensemble = ensemble(data.config());
        DirectorySite site = new DirectorySite(data.config(), ServerClock.system(), () -> data.load(context()));
        CreatedFiles created = CreatedFiles.since(data.directories());
        try (DataRepair repair =
                new DataRepair(new LostLog(data.config()).asDamage(data.loadForReading(context())), site, options)) {
            // This fails while the server is running, and keeps a supervisor from starting it during the checks.
            repair.open();
            // Digests are compared only at a write, so those from before the last election prove nothing.
            EnsembleStatus status = ensemble.statusAfterWrites();
            String hint = " If " + file
                    + " lacks the client ports of the other members, specify their addresses with --server.";
            requireLeader(status, servers == null && !isEnsembleNamed() ? hint : "");
            if (servers == null && serverOptions().option().isEmpty() && isEnsembleNamed()) {
                requireSameEnsemble(
                        status, data.config(), new StoredValues(repair.storage().values(), file));
            }
            requireGoodCopy(status);
            site.obstacle().ifPresent(obstacle -> {
                throw refusal("Cannot set the data aside: " + obstacle
                        + ". Nothing was changed; see \"Corruption\" in the runbook.");
            });
            repair.setAside().forEach(folder -> out().println("The old data is kept in " + folder + "."));
        } finally {
            created.giveToOwners();
        }
        out().println("Start the server. It copies the data from the leader.");
        return ExitCodes.NORMAL;
    }

    /** The default is the ensemble of the member's own file. */
    private EnsembleAccess ensemble(Config config) {
        if (servers != null || isEnsembleNamed()) {
            return access(servers);
        }
        ToolTarget target = ToolTarget.of(config, clientProperties())
                .orElseThrow(() -> invalid("Specify the ensemble with --server"));
        return new EnsembleAccess(serverOptions().connect(target, commandLine()), PROBE_MILLIS, Duration.ZERO);
    }

    private boolean isEnsembleNamed() {
        return serverOptions().named(context().properties()).isPresent();
    }

    /** An inherited {@code ZK_SERVER} may name an unrelated ensemble, whose quorum says nothing about this member's data. */
    private static void requireSameEnsemble(EnsembleStatus status, Config config, StoredValues values) {
        EnsembleConfig running = status.config();
        boolean sharesMember = running != null
                && Stream.of(ConfiguredLines.text(config).replace(" ", ""), values.membership())
                        .flatMap(Survivor::lines)
                        .filter(own -> !own.quorumAddress().isWildcard())
                        .anyMatch(own -> running.servers().values().stream()
                                .anyMatch(theirs -> theirs.quorumAddress().equals(own.quorumAddress())));
        if (!sharesMember) {
            throw refusal("Refusing to set the data aside: the ensemble in " + ToolTarget.VARIABLE
                    + " has no member in common with this server's membership. If it is the right one, specify it with"
                    + " --server. Nothing was changed.");
        }
    }

    private void requireGoodCopy(EnsembleStatus status) {
        Set<Long> agreeing = new HashSet<>(status.serving());
        status.members().stream()
                .filter(member -> member.diverged()
                        || !"ok".equals(member.report().text(Field.DIGEST))
                        || !"completed".equals(member.report().text(Field.WRITE)))
                .forEach(member -> agreeing.remove(member.id()));
        EnsembleConfig config = status.config();
        if (config == null || config.faultTolerance(agreeing).isEmpty()) {
            throw refusal(
                    "Refusing to set the data aside: no quorum of the other voters has completed a test write with"
                            + " a digest that matches the leader's, so this may be the last good copy. "
                            + describe(status)
                            + missingDigests(status)
                            + " Nothing was changed. Start the server again.");
        }
        status.members().stream()
                .filter(member -> member.report().text(Field.UNCONFIRMED) != null)
                .forEach(member -> agreeing.remove(member.id()));
        if (config.faultTolerance(agreeing).isEmpty()) {
            out().println(
                            "Warning: the other voters have copied their data from one another, so their agreement does not prove that it is correct."
                                    + " Keep the old data until you have checked the new copy.");
        }
    }

    /** Returns the sentences that explain why serving members report no digest, or an empty string. */
    private static String missingDigests(EnsembleStatus status) {
        Set<Long> ids = new TreeSet<>(status.serving());
        status.members().stream()
                .filter(member -> member.id() != null && member.report().text(Field.DIGEST) != null)
                .forEach(member -> ids.remove(member.id()));
        return ids.isEmpty()
                ? ""
                : " The servers " + ids
                        + " report no digest. That requires digest.enabled. Members older than 1.0.0 also need memb in"
                        + " 4lw.commands.whitelist if clients must authenticate or may not read /zookeeper/config."
                        + " A damaged member with repair.auto=true needs neither.";
    }
}
