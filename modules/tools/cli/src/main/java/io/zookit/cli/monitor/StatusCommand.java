package io.zookit.cli.monitor;

import io.zookit.cli.common.Converters;
import io.zookit.cli.common.EnsembleAccess;
import io.zookit.cli.common.EnsembleCommand;
import io.zookit.cli.common.ExitCodes;
import io.zookit.health.EnsembleStatus;
import io.zookit.json.JsonWriter;
import io.zookit.planner.StatusPlans;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows the members and the health of a running ensemble. The exit codes follow the convention of Nagios plugins. */
@Command(
        name = "status",
        description = {
            "Show the members, health and fault tolerance of an ensemble.",
            "A member needs attention if it is not serving, is drained, fails a test write, lags by more than"
                    + " 10,000 transactions, or differs in its data, a setting, its auth schemes, or its authorization or"
                    + " protocol plugins. The same applies to a corrupt file,"
                    + " a stalled log, an expiring certificate, less than 64 MiB of disk space, and less than a tenth of"
                    + " the data limit left.",
            "The fault tolerance is the number of further voters that can fail in the worst case."
        },
        footer = {
            "A voter does not count toward the fault tolerance if it has diverged, is too slow to respond or"
                    + " to write, or has an expired quorum certificate, a corrupt file, a stalled log, a full or failing disk or"
                    + " too small a heap. The test write waits for twice --timeout, and --watch repeats a successful one"
                    + " once a minute.",
            "If a member's client address is unknown, the command tries the port of the first server on that"
                    + " host, and then the election port.",
            "Apache ZooKeeper members report no disk or heap, and digest mismatches only if mntr is"
                    + " whitelisted. Unless conf is whitelisted, the command opens a session to read the membership."
                    + " Without a leader, they report only their state, and log a warning about the unknown command"
                    + " memb.",
            "The admin command ensemble_status and the console omit the test write, and report unknown"
                    + " instead of healthy for members that accept only TLS."
        },
        addMethodSubcommands = false,
        exitCodeOnInvalidInput = StatusCommand.EXIT_UNKNOWN,
        exitCodeListHeading = "Exit codes:%n",
        exitCodeList = {
            "0:Healthy.",
            "1:Degraded: there is a quorum, but a member needs attention.",
            "2:Unavailable: there is no leader with a quorum, too many logs have been stalled for 10 s, or there is a split brain.",
            "3:Unknown: a member or a value could not be queried, or the arguments are invalid."
        },
        mixinStandardHelpOptions = true)
public final class StatusCommand extends EnsembleCommand {
    static final int EXIT_UNKNOWN = 3;
    private static final int EXIT_UNAVAILABLE = 2;
    private static final int SECONDS_MAX = 3_600;
    private static final Duration LOOKUP_LIFETIME = Duration.ofMinutes(1);
    private static final String CLEAR_SCREEN = "\u001b[H\u001b[2J";

    @Option(names = "--json", description = "Print one JSON object; with --watch, one on each line.")
    private boolean json;

    @Option(
            names = "--no-write-check",
            description = "Do not test each member with a transaction that changes nothing.")
    private boolean noWrite;

    @Option(names = "--plugins", description = "Also list each member's plugins and their versions.")
    private boolean plugins;

    @Option(names = "--watch", description = "Repeat until interrupted.")
    private boolean watch;

    @Option(
            names = "--wait",
            paramLabel = "DURATION",
            converter = Converters.Seconds.class,
            description =
                    "Repeat until the ensemble is healthy or this time has passed, and print only the last status.")
    private int waitSeconds;

    @Option(
            names = "--every",
            paramLabel = "DURATION",
            converter = Converters.Seconds.class,
            description = "The interval of --watch and --wait. Default: 2s.")
    private int intervalSeconds = 2;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            converter = Converters.Seconds.class,
            description = "The time after which a member is unreachable. Default: 2s.")
    private int timeoutSeconds = 2;

    @Override
    public Integer call() throws InterruptedException {
        if (Math.min(intervalSeconds, timeoutSeconds) < 1 || Math.max(intervalSeconds, timeoutSeconds) > SECONDS_MAX) {
            throw invalid("--every and --timeout must be from 1 to " + SECONDS_MAX);
        }
        if (waitSeconds < 0 || (waitSeconds > 0 && watch)) {
            throw invalid("--wait must not be negative, or be combined with --watch");
        }
        long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(waitSeconds);
        // A wait must notice a changed membership in its next attempt.
        Duration lookupLifetime = waitSeconds > 0 ? Duration.ofSeconds(intervalSeconds) : LOOKUP_LIFETIME;
        EnsembleAccess ensemble = access((int) TimeUnit.SECONDS.toMillis(timeoutSeconds), lookupLifetime);
        boolean redraws = watch && context().properties().containsKey("zookit.screen");
        PrintWriter out = out();
        while (true) {
            EnsembleStatus status = noWrite ? ensemble.status() : ensemble.statusAfterWrites();
            long leftNanos = deadlineNanos - System.nanoTime();
            if (status.health() != EnsembleStatus.Health.HEALTHY && leftNanos > 0) {
                TimeUnit.NANOSECONDS.sleep(Math.min(leftNanos, TimeUnit.SECONDS.toNanos(intervalSeconds)));
                continue;
            }
            if (json) {
                out.println(JsonWriter.text(status.fields(new StatusPlans().plans(status)), JsonWriter.Style.ASCII));
            } else {
                out.print(redraws ? CLEAR_SCREEN : "");
                StatusText.lines(status, watch, plugins).forEach(out::println);
            }
            // checkError flushes, and detects that the reader of a pipe has exited.
            if (out.checkError() || !watch) {
                return exitCode(status.health());
            }
            TimeUnit.SECONDS.sleep(intervalSeconds);
            out.print(redraws || json ? "" : System.lineSeparator());
        }
    }

    private static int exitCode(EnsembleStatus.Health health) {
        return switch (health) {
            case HEALTHY -> ExitCodes.NORMAL;
            case DEGRADED -> ExitCodes.FINDINGS;
            case UNAVAILABLE -> EXIT_UNAVAILABLE;
            case UNKNOWN -> EXIT_UNKNOWN;
        };
    }
}
