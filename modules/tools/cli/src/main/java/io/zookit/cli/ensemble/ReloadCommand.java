package io.zookit.cli.ensemble;

import io.zookit.cli.common.Console;
import io.zookit.cli.common.Converters;
import io.zookit.cli.common.EnsembleAccess;
import io.zookit.cli.common.EnsembleCommand;
import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.ToolException;
import io.zookit.cli.ensemble.ReloadOutcome.State;
import io.zookit.config.ToolTarget;
import io.zookit.health.EnsembleStatus;
import io.zookit.health.EnsembleStatus.Member;
import io.zookit.server.local.LocalSocket;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Makes running servers apply the changes in their configuration files. */
@Command(
        name = "reload",
        description = {
            "Apply changed limits, rate limits and superusers from zoo.cfg without a restart.",
            "Each server reads its own file. Without --server, ZK_SERVER and ID, reloads the server that the current user runs on this"
                    + " machine, and needs no credentials. Otherwise it requires write permission on /zookeeper/config."
        },
        footer = "Exit codes: 0 all changes are in effect, 1 a server was not reloaded or a change needs a restart,"
                + " 2 nothing was changed because of an error.",
        mixinStandardHelpOptions = true)
public final class ReloadCommand extends EnsembleCommand {
    @Parameters(arity = "0..1", paramLabel = "ID", description = "The member to reload. Default: all members.")
    private @Nullable String memberText;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "The configuration file of the local server. The default is the one that zkServer.sh uses.")
    private @Nullable Path config;

    @Option(names = "--dry-run", description = "Validate and list the changes, but do not apply them.")
    private boolean dryRun;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            converter = Converters.Seconds.class,
            description = "How long to wait for each server. Default: 60s.")
    private int timeoutSeconds = 60;

    @Override
    public Integer call() throws InterruptedException {
        Duration timeout = timeout(timeoutSeconds);
        boolean namesServers = config == null
                ? serverOptions().named(context().properties()).isPresent()
                : serverOptions().option().isPresent();
        if (memberText == null && !namesServers) {
            return ReloadOutcome.print(List.of(reloadLocally(timeout)), dryRun, out());
        }
        if (config != null) {
            throw invalid("--config selects a local server, and cannot be combined with --server or ID");
        }
        if (memberText != null && memberText.contains("/")) {
            throw invalid("To reload the local server with the file " + memberText + ", use --config");
        }
        boolean hasMemberId = memberText != null;
        long id = memberText == null ? 0 : serverId(memberText);
        EnsembleAccess ensemble = access();
        EnsembleStatus status = ensemble.status();
        if (!status.standalone() && status.config() == null) {
            throw new ToolException(describe(status) + " Nothing was changed.", ExitCodes.INVALID);
        }
        List<Member> members = hasMemberId
                ? List.of(status.member(id).orElseThrow(() -> invalid("Server " + id + " is not a member")))
                : status.members();
        return reload(members, new EnsembleReload(ensemble, timeout));
    }

    private ReloadOutcome reloadLocally(Duration timeout) {
        Path file = config == null
                ? Path.of(context().properties().getOrDefault(ToolTarget.CONFIG_PROPERTY, "zoo.cfg"))
                : config;
        if (Files.isDirectory(file)) {
            throw invalid(file + " is a directory. Specify the configuration file, such as " + file.resolve("zoo.cfg"));
        }
        String name = file.toAbsolutePath().normalize().toString();
        LocalSocket socket;
        try {
            socket = LocalSocket.ofProcess(file);
            if (!socket.isServed()) {
                throw new IOException("the current user runs no server with this file");
            }
        } catch (IOException notSent) {
            return ReloadOutcome.without(
                    name,
                    State.SKIPPED,
                    "Cannot reach the server: " + Console.reason(notSent)
                            + ". Run this command as the server's user, or specify --server.");
        }
        try {
            return ReloadOutcome.of(name, socket.reload(dryRun, timeout));
        } catch (IOException lost) {
            return ReloadOutcome.without(name, State.UNKNOWN, "No report: " + lost.getMessage() + ".");
        }
    }

    /** Validates on all members first, so that one invalid file does not leave the members with different limits. */
    private int reload(List<Member> members, EnsembleReload reload) throws InterruptedException {
        List<ReloadOutcome> outcomes = new ArrayList<>();
        for (Member member : members) {
            outcomes.add(reload.request(member, true));
        }
        if (dryRun || outcomes.stream().anyMatch(outcome -> outcome.state() == State.REJECTED)) {
            return ReloadOutcome.print(outcomes, true, out());
        }
        for (int index = 0; index < members.size(); index++) {
            if (outcomes.get(index).state() == State.VALID) {
                outcomes.set(index, reload.request(members.get(index), false));
            }
        }
        return ReloadOutcome.print(outcomes, false, out());
    }
}
