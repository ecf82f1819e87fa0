package io.zookit.cli.data;

import static io.zookit.cli.common.EnsembleAccess.refusal;

import io.zookit.cli.common.ConfiguredLines;
import io.zookit.cli.common.DataLocation;
import io.zookit.cli.common.EnsembleAccess;
import io.zookit.cli.common.EnsembleCommand;
import io.zookit.cli.common.ExitCodes;
import io.zookit.config.Config;
import io.zookit.config.ToolTarget;
import io.zookit.health.EnsembleStatus;
import io.zookit.integrity.DataRepair;
import io.zookit.integrity.IntegrityOptions;
import io.zookit.integrity.StoredValues;
import io.zookit.memberstatus.EnsembleConfig;
import io.zookit.server.data.CreatedFiles;
import io.zookit.server.data.DataDirectory;
import io.zookit.server.data.DataReplacement;
import io.zookit.server.data.DirectoryStorageLocation;
import io.zookit.server.data.IntegritySettings;
import io.zookit.server.data.OpenData;
import io.zookit.spi.ServerClock;
import io.zookit.storagehost.layout.LostLog;
import io.zookit.wire.MemberRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Sets the data of a stopped member aside, but only if the running members have a copy on which a quorum agrees. */
@Command(
        name = "resync",
        description = {
            "Move a stopped member's data to data.until-TIME, so that it copies the leader's data when it starts.",
            "Without --force, refuses unless a quorum of the other voters is serving and has the same data. Nothing is deleted."
        },
        mixinStandardHelpOptions = true)
public final class ResyncCommand extends EnsembleCommand {
    @Parameters(index = "0", paramLabel = "CONFIG", description = "The zoo.cfg of the stopped member.")
    private String file = "";

    @Option(
            names = "--force",
            description =
                    "Do not check the other members, and keep neither the epoch nor the membership. Writes that only this server has are lost.")
    private boolean force;

    @Option(
            names = "--dry-run",
            description = "Only check the disk space and the permissions. The member may be running.")
    private boolean dryRun;

    @Override
    public Integer call() throws IOException, InterruptedException {
        DataLocation data = DataLocation.parse(file, context());
        if (force || dryRun) {
            return moveUnchecked(data);
        }
        data.requireDirectories();
        data.requireStopped();
        if (!data.directory().hasFolder()) {
            throw data.noData();
        }
        IntegrityOptions options = IntegritySettings.of(data.config());
        if (!options.isMember()) {
            throw refusal(
                    file
                            + " names no ensemble. Specify a member's zoo.cfg, without a storage engine before it. Nothing was changed.");
        }
        EnsembleAccess ensemble = ensemble(data.config());
        DirectoryStorageLocation location =
                new DirectoryStorageLocation(data.directory(), ServerClock.system(), data.directory()::load);
        CreatedFiles created = CreatedFiles.since(data.directory().roots());
        // The source of the copy is the checked ensemble, even if the configuration lists no other server.
        IntegrityOptions withPeers = new IntegrityOptions(Math.max(2, options.members()), options.autoRepair());
        ResyncTarget target;
        try (DataRepair repair = new DataRepair(
                new LostLog(data.config())
                        .asDamage(data.directory().withoutWrappers().load()),
                location,
                withPeers)) {
            // This fails while the server is running, and keeps a supervisor from starting it during the checks.
            repair.open();
            MemberRecord values = StoredValues.read(repair.storage().values(), file);
            target = findTarget(ensemble, data.config(), values);
            moveData(repair, location, values, target);
        } finally {
            created.giveToOwners();
        }
        target.printNextSteps(file, out());
        return ExitCodes.NORMAL;
    }

    /** Replaces the data with an empty storage, which votes like that of a new member. */
    private int moveUnchecked(DataLocation data) throws IOException {
        if (!dryRun && data.resume(commandLine().getCommandName(), out()).isPresent()) {
            return ExitCodes.NORMAL;
        }
        data.requireDirectories();
        DataDirectory directory = data.directory();
        if (!directory.hasFolder()) {
            out().println("There is no data to move.");
            return ExitCodes.NORMAL;
        }
        requireMovable(new DirectoryStorageLocation(directory, ServerClock.system(), directory::load));
        if (dryRun) {
            out().println("The data can be moved to data.until-TIME.");
            return ExitCodes.NORMAL;
        }
        data.requireStopped();
        DataReplacement replacement = directory.replacement();
        OpenData locked = directory.open(OpenData.Access.DAMAGED);
        try (locked) {
            // The file would let the empty member vote.
            Files.deleteIfExists(data.config().dataDir().resolve("initialize"));
            replacement.prepare(commandLine().getCommandName(), System.currentTimeMillis(), empty -> {});
        }
        replacement.complete().forEach(folder -> out().println("The old data is kept in " + folder + "."));
        return ExitCodes.NORMAL;
    }

    private static void requireMovable(DirectoryStorageLocation location) {
        location.obstacle().ifPresent(obstacle -> {
            throw refusal("Cannot move the data to data.until-TIME: " + obstacle
                    + ". Nothing was changed; see \"Corruption\" in the runbook.");
        });
    }

    /** Checks the ensemble. If an election may rely on this member, waits for it to end and checks again. */
    private ResyncTarget findTarget(EnsembleAccess ensemble, Config config, MemberRecord values)
            throws InterruptedException {
        ResyncTarget target = checkEnsemble(ensemble, config, values);
        if (target.mayMissElection(values.highestEpoch())) {
            awaitEndOfElection(config, values.highestEpoch());
            target = checkEnsemble(ensemble, config, values);
        }
        if (target.agreement() == ResyncTarget.Agreement.COPIED) {
            out().println(
                            "Warning: the other voters have copied their data from one another, so their agreement does not prove that it is correct."
                                    + " Keep the old data until you have checked the new copy.");
        }
        return target;
    }

    private void moveData(
            DataRepair repair, DirectoryStorageLocation location, MemberRecord values, ResyncTarget target) {
        requireMovable(location);
        repair.resync(Math.min(values.highestEpoch(), target.epoch()), target.storedMembership(values.membership()))
                .forEach(folder -> out().println("The old data is kept in " + folder + "."));
    }

    private ResyncTarget checkEnsemble(EnsembleAccess ensemble, Config config, MemberRecord values)
            throws InterruptedException {
        // Digests are compared only at a write, so those from before the last election prove nothing.
        EnsembleStatus status = ensemble.statusAfterWrites();
        String hint =
                " If " + file + " lacks the client ports of the other members, specify their addresses with --server.";
        boolean namedByConfig = !isEnsembleNamed();
        requireLeader(status, namedByConfig ? hint : "");
        boolean namedByEnvironment = serverOptions().option().isEmpty() && isEnsembleNamed();
        if (namedByEnvironment) {
            requireSameEnsemble(status, config, values);
        }
        return ResyncTarget.of(status, config);
    }

    /** Waits until no election can rely on the accepted epoch. A candidate counts this member's promise for at most {@code initLimit}. */
    private void awaitEndOfElection(Config config, long acceptedEpoch) throws InterruptedException {
        long millis = (long) config.initLimitTicks() * config.tickTimeMillis();
        out().println("This server has accepted the epoch " + acceptedEpoch
                + ", which is later than the leader's, and a voter that does not serve may rely on that. Waiting "
                + millis + " ms (initLimit).");
        out().flush();
        TimeUnit.MILLISECONDS.sleep(millis);
    }

    /** Returns the access to the ensemble. The default is the ensemble of the member's own file. */
    private EnsembleAccess ensemble(Config config) {
        if (isEnsembleNamed()) {
            return access();
        }
        ToolTarget target = ToolTarget.of(config, clientProperties())
                .orElseThrow(() -> invalid("Specify the ensemble with --server"));
        return new EnsembleAccess(serverOptions().connect(target, commandLine()), PROBE_MILLIS, Duration.ZERO);
    }

    private boolean isEnsembleNamed() {
        return serverOptions().named(context().properties()).isPresent();
    }

    /**
     * Requires that the running ensemble shares a member with this server's membership. An inherited {@code ZK_SERVER} may name an unrelated
     * ensemble, whose quorum says nothing about this member's data.
     */
    private static void requireSameEnsemble(EnsembleStatus status, Config config, MemberRecord values) {
        EnsembleConfig running = status.config();
        boolean sharesMember = running != null
                && Stream.of(ConfiguredLines.text(config).replace(" ", ""), values.membership())
                        .flatMap(Survivor::lines)
                        .filter(own -> !own.quorumAddress().isWildcard())
                        .anyMatch(own -> running.servers().values().stream()
                                .anyMatch(theirs -> theirs.quorumAddress().equals(own.quorumAddress())));
        if (!sharesMember) {
            throw refusal("Refusing to move the data: the ensemble in " + ToolTarget.VARIABLE
                    + " has no member in common with this server's membership. If it is the right one, specify it with"
                    + " --server. Nothing was changed.");
        }
    }
}
