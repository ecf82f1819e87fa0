package io.zookit.cli.monitor;

import io.zookit.cli.common.Converters;
import io.zookit.cli.common.EnsembleAccess;
import io.zookit.cli.common.EnsembleCommand;
import io.zookit.cli.common.QuerySession;
import io.zookit.health.SessionQueries;
import io.zookit.model.Escapes;
import io.zookit.model.ZnodePath;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows who owns an ephemeral znode or holds a lock. */
@Command(
        name = "owner",
        description = {
            "Show the session behind an ephemeral znode, or the holder and the waiters of a lock or an election.",
            EnsembleCommand.PERMISSION_HELP
        })
public final class OwnerCommand extends QueryCommand {
    @Parameters(paramLabel = "PATH", description = "The znode, including the chroot and the namespace of its clients.")
    private String znode = "";

    @Override
    public Integer call() throws InterruptedException {
        String path = new Converters.Znode().convert(znode);
        String problem = ZnodePath.problem(path);
        if (problem != null) {
            throw invalid(Escapes.unprintable(problem));
        }
        EnsembleAccess ensemble = access();
        try (QuerySession session = QuerySession.open(ensemble)) {
            return print(new SessionQueries(session).owner(ensemble.withChroot(path)), QueryText::owner);
        }
    }
}
