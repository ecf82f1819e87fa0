package io.zookit.cli.common;

import io.zookit.health.EnsembleStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Mixin;

/** The base class of the commands that query or change a running ensemble. */
public abstract class EnsembleCommand extends ToolCommand {
    public static final String PERMISSION_HELP = "Requires write permission on /zookeeper/config, like reconfig.";
    public static final int PROBE_MILLIS = 2_000;

    @Mixin
    private ServerOptions options = new ServerOptions();

    protected final EnsembleAccess access(int probeMillis, Duration lookupLifetime) {
        try {
            return new EnsembleAccess(
                    options.connection(context().properties(), commandLine()), probeMillis, lookupLifetime);
        } catch (IllegalArgumentException invalid) {
            throw invalid(String.valueOf(invalid.getMessage()));
        }
    }

    protected final EnsembleAccess access() {
        return access(PROBE_MILLIS, Duration.ZERO);
    }

    protected final ServerOptions serverOptions() {
        return options;
    }

    /** Returns the client properties, including those of the TLS options. */
    protected final Map<String, String> clientProperties() {
        return options.properties(context().properties());
    }

    protected final long serverId(String text) {
        if (!isServerId(text)) {
            throw invalid("Invalid server id \"" + text + "\": expected the number N of a server.N entry");
        }
        return Long.parseLong(text);
    }

    private static boolean isServerId(String text) {
        return text.matches("[0-9]{1,18}");
    }

    protected final Duration timeout(int seconds) {
        if (seconds < 1) {
            throw invalid("--timeout must be at least 1");
        }
        return Duration.ofSeconds(seconds);
    }

    /** Returns the leader, and refuses to continue if there is no ensemble with a quorum. */
    public static EnsembleStatus.Member requireLeader(EnsembleStatus status) {
        return requireLeader(status, "");
    }

    /** Like {@link #requireLeader(EnsembleStatus)}, and appends a hint to the message if no leader was found. */
    protected static EnsembleStatus.Member requireLeader(EnsembleStatus status, String hint) {
        if (status.standalone()) {
            throw EnsembleAccess.refusal("The server is standalone. This command requires an ensemble.");
        }
        return status.leader()
                .filter(leader -> status.faultTolerance() != null)
                .orElseThrow(() -> EnsembleAccess.refusal(describe(status) + " Nothing was changed."
                        + (status.leader().isEmpty() ? hint : "")));
    }

    /** Returns a member, and refuses to continue if there is none with this id. */
    public static EnsembleStatus.Member requireMember(EnsembleStatus status, long id) {
        return status.member(id)
                .orElseThrow(() -> EnsembleAccess.refusal(
                        status.config() == null ? describe(status) : "Server " + id + " is not a member."));
    }

    /** Returns the summary, the problems and the refused servers of a status as one paragraph. */
    public static String describe(EnsembleStatus status) {
        List<String> sentences = new ArrayList<>(List.of(status.summary()));
        sentences.addAll(status.problems());
        status.outsiders().stream()
                .filter(outsider -> !outsider.refusal().isEmpty())
                .forEach(outsider -> sentences.add(outsider.text()));
        return String.join(" ", sentences).strip();
    }
}
