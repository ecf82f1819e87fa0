package io.zookit.cli.monitor;

import io.zookit.cli.common.EnsembleCommand;
import io.zookit.cli.common.QuerySession;
import io.zookit.health.LoadQueries;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows the recent slow requests of an ensemble. */
@Command(
        name = "slow",
        description = {
            "Show recent slow requests, where they spent their time, and the slowest log write of each member.",
            EnsembleCommand.PERMISSION_HELP
        })
public final class SlowCommand extends QueryCommand {

    @Option(names = "--count", paramLabel = "N", description = "The number of requests, newest first. Default: 20.")
    private int count = 20;

    @Override
    public Integer call() throws InterruptedException {
        if (count < 1) {
            throw invalid("--count must be at least 1");
        }
        try (QuerySession session = QuerySession.open(access())) {
            return print(new LoadQueries(session).slowRequests(count), QueryText::slowRequests);
        }
    }
}
