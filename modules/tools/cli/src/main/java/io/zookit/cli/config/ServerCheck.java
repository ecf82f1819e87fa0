package io.zookit.cli.config;

import io.zookit.cli.common.DataCheck;
import io.zookit.cli.common.DataLocation;
import io.zookit.cli.common.ToolContext;
import io.zookit.config.Config;
import io.zookit.config.Problem;
import io.zookit.server.StartupCheck;
import io.zookit.server.repair.RunningServerGuard;
import java.util.ArrayList;
import java.util.List;

/**
 * Predicts whether a server would start, for {@code check-config} and {@code doctor}. It changes nothing, and the server may be running.
 *
 * @param joinProblems the reasons why the other members would reject the server
 * @param needsRepair whether the server would start only to have its data repaired
 */
public record ServerCheck(List<Problem> problems, List<String> joinProblems, boolean needsRepair) {
    /** Checks only the file and its plugins. */
    static ServerCheck ofConfiguration(Config config, ToolContext context) {
        StartupCheck check = StartupCheck.ofConfiguration(config, context.pluginSource());
        return new ServerCheck(check.problems(), check.joinProblems(), false);
    }

    /**
     * Also checks the addresses, the directories and the stored data.
     *
     * @param mayLock whether a storage without a read-only view is opened, if no server uses it
     */
    public static ServerCheck onThisMachine(DataLocation configured, boolean mayLock, ToolContext context) {
        StartupCheck check = StartupCheck.onThisMachine(configured.config(), context.pluginSource());
        List<Problem> problems = new ArrayList<>(check.problems());
        boolean needsRepair = false;
        if (Problem.errorsOf(problems).isEmpty()) {
            DataLocation place = configured.resolved();
            problems.addAll(ListenAddressCheck.run(place.config()));

            DataCheck.Result data =
                    DataCheck.run(place, mayLock && !RunningServerGuard.isClientPortInUse(place.config()), context);
            problems.addAll(data.problems());
            MembershipCheck.run(place, context).ifPresent(problems::add);
            needsRepair = data.needsRepair();
        }
        return new ServerCheck(problems, check.joinProblems(), needsRepair);
    }
}
