package io.zookit.cli.monitor;

import io.zookit.cli.common.EnsembleCommand;
import io.zookit.cli.common.QuerySession;
import io.zookit.status.LoadQueries;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the recent slow requests of an ensemble. */
@Command(
        name = "slow",
        description = {
            "Show recent slow requests, where they spent their time, and the slowest log write of each member.",
            EnsembleCommand.PERMISSION_HELP
        })
public final class SlowCommand extends QueryCommand {
    @Parameters(arity = "0..1", hidden = true)
    private @Nullable String servers;

    @Option(names = "--count", paramLabel = "N", description = "The number of requests, newest first. Default: 20.")
    private int count = 20;

    @Override
    public Integer call() throws InterruptedException {
        if (count < 1) {
            throw invalid("--count must be at least 1");
        }
        try (QuerySession session = QuerySession.open(access(servers))) {
            return print(new LoadQueries(session).slowRequests(count), QueryText::slowRequests);
        }
    }
}
