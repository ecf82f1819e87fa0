package io.zookit.cli.data;

import io.zookit.cli.common.DataLocation;
import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.ToolCommand;
import io.zookit.cli.config.ServerCheck;
import io.zookit.config.Config;
import io.zookit.config.Problem;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Runs the checks of {@code check-config}, with the last line and the exit codes that scripts for earlier releases expect. */
@Command(name = "doctor", hidden = true, description = "Deprecated; use check-config.", mixinStandardHelpOptions = true)
public final class DoctorCommand extends ToolCommand {
    @Parameters(index = "0", paramLabel = "FILE", description = "The configuration file of the server.")
    private String file = "";

    @Override
    public Integer call() {
        DataLocation place =
                new DataLocation(file, Config.read(List.of(file), context().serverProperties()));
        ServerCheck check = ServerCheck.onThisMachine(place, true, context());
        check.problems().forEach(problem -> out().println(
                        (problem.severity() == Problem.Severity.ERROR ? "FOUND" : problem.severity()) + " "
                                + problem.message()));
        check.joinProblems().forEach(problem -> out().println("FOUND " + problem));
        String obstacle = !Problem.errorsOf(check.problems()).isEmpty()
                ? "a server would not start"
                : check.needsRepair()
                        ? "a server would start, but needs a repair"
                        : check.joinProblems().isEmpty() ? "" : "a server would start, but could not join its ensemble";
        out().println(obstacle.isEmpty() ? "no problems found: a server would start" : obstacle);
        out().flush();
        return obstacle.isEmpty() ? ExitCodes.NORMAL : ExitCodes.FINDINGS;
    }
}
