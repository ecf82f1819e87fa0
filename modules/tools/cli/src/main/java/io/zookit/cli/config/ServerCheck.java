package io.zookit.cli.config;

import io.zookit.cli.common.DataCheck;
import io.zookit.cli.common.DataLocation;
import io.zookit.cli.common.ToolContext;
import io.zookit.config.Config;
import io.zookit.config.Problem;
import io.zookit.server.StartupCheck;
import java.util.ArrayList;
import java.util.List;

/**
 * Predicts whether a server would start, for {@code check-config}. It changes nothing, and the server may be running.
 *
 * @param joinProblems the reasons why the other members would reject the server
 */
record ServerCheck(List<Problem> problems, List<String> joinProblems) {
    /** Checks only the file and its plugins. */
    static ServerCheck ofConfiguration(Config config, ToolContext context) {
        StartupCheck check = StartupCheck.ofConfiguration(config, context.pluginSource());
        return new ServerCheck(check.problems(), check.joinProblems());
    }

    /** Also checks the addresses, the directories and the stored data. */
    static ServerCheck onThisMachine(DataLocation configured, ToolContext context) {
        StartupCheck check = StartupCheck.onThisMachine(configured.config(), context.pluginSource());
        List<Problem> problems = new ArrayList<>(check.problems());
        if (Problem.errorsOf(problems).isEmpty()) {
            DataLocation place = configured.resolved();
            problems.addAll(ListenAddressCheck.run(place.config()));
            problems.addAll(DataCheck.run(place));
            MembershipCheck.run(place).ifPresent(problems::add);
        }
        return new ServerCheck(problems, check.joinProblems());
    }
}
