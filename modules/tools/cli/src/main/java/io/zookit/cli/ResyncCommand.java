package io.zookit.cli;

import static io.zookit.cli.EnsembleAccess.refusal;

import io.zookit.status.EnsembleConfig;
import io.zookit.status.EnsembleStatus;
import io.zookit.status.MemberStatus.Field;
import java.util.HashSet;
import java.util.Set;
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
final class ResyncCommand extends EnsembleCommand {
    @Parameters(index = "0", paramLabel = "CONFIG", description = "The zoo.cfg of the stopped member.")
    private String file = "";

    @Parameters(
            index = "1",
            paramLabel = "SERVERS",
            description = "The client addresses of the members, as HOST:PORT,HOST:PORT.")
    private String servers = "";

    @Override
    public Integer call() throws InterruptedException {
        DataLocation data = DataLocation.parse(file, main());
        // Opening the data fails while the server is running.
        data.open(main()).close();
        // Digests are compared only at a write, so those from before the last election prove nothing.
        EnsembleStatus status = access(servers).statusAfterWrites();
        requireLeader(status);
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
                            + " Nothing was changed. Start the server again.");
        }
        // A supervisor may have restarted the server during the checks.
        data.open(main()).close();
        DirectoryRenames.intoSubdirectory(data, System.currentTimeMillis())
                .folders()
                .forEach(folder -> out().println("The old data is kept in " + folder + "."));
        out().println("Start the server. It copies the data from the leader.");
        return Main.EXIT_NORMAL;
    }
}
