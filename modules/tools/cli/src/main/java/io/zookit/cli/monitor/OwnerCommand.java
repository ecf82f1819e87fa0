package io.zookit.cli.monitor;

import io.zookit.cli.common.Converters;
import io.zookit.cli.common.EnsembleAccess;
import io.zookit.cli.common.EnsembleCommand;
import io.zookit.cli.common.QuerySession;
import io.zookit.model.Escapes;
import io.zookit.model.ZnodePath;
import io.zookit.status.SessionQueries;
import java.util.ArrayList;
import java.util.List;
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
    @Parameters(
            arity = "1..2",
            paramLabel = "PATH",
            hideParamSyntax = true,
            description = "The znode, including the chroot and the namespace of its clients.")
    private List<String> arguments = new ArrayList<>();

    @Override
    public Integer call() throws InterruptedException {
        String path = new Converters.Znode().convert(arguments.get(arguments.size() - 1));
        String problem = ZnodePath.problem(path);
        if (problem != null) {
            throw invalid(Escapes.unprintable(problem));
        }
        EnsembleAccess ensemble = access(arguments);
        try (QuerySession session = QuerySession.open(ensemble)) {
            return print(new SessionQueries(session).owner(ensemble.withChroot(path)), QueryText::owner);
        }
    }
}
