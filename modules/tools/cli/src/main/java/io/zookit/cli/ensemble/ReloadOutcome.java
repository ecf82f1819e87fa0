package io.zookit.cli.ensemble;

import io.zookit.cli.common.ExitCodes;
import io.zookit.model.ReloadReport;
import java.io.PrintWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a reload request to one server.
 *
 * @param server the name of the server in the output
 * @param report the server's report, or {@code null} if there is none
 * @param reason why there is no report; otherwise empty
 */
record ReloadOutcome(String server, State state, @Nullable ReloadReport report, String reason) {
    /** How far a request got. */
    enum State {
        /** The file is valid, and its changes were applied unless the request was a dry run. */
        VALID,
        /** The server rejected the request or its file, and changed nothing. */
        REJECTED,
        /** The server was not reached, or cannot reload. */
        SKIPPED,
        /** The request was sent, but there was no response. */
        UNKNOWN
    }

    static ReloadOutcome of(String server, ReloadReport report) {
        return new ReloadOutcome(server, report.errors().isEmpty() ? State.VALID : State.REJECTED, report, "");
    }

    static ReloadOutcome without(String server, State state, String reason) {
        return new ReloadOutcome(server, state, null, reason);
    }

    private boolean needsRestart() {
        return report != null && !report.needRestart().isEmpty();
    }

    /** Prints the outcomes and a summary, and returns the exit code. */
    static int print(List<ReloadOutcome> outcomes, boolean dryRun, PrintWriter out) {
        outcomes.forEach(outcome -> outcome.print(dryRun, out));
        long valid = outcomes.stream()
                .filter(outcome -> outcome.state == State.VALID)
                .count();
        boolean rejected = outcomes.stream().anyMatch(outcome -> outcome.state == State.REJECTED);
        boolean unknown = outcomes.stream().anyMatch(outcome -> outcome.state == State.UNKNOWN);
        // A server that has not responded may have applied its file.
        boolean failedWithoutChange = dryRun ? (rejected || valid == 0) : (valid == 0 && !unknown);
        if (failedWithoutChange) {
            out.println("Nothing was changed.");
            return ExitCodes.INVALID;
        }
        boolean restart = outcomes.stream().anyMatch(ReloadOutcome::needsRestart);
        out.println((dryRun ? "Validated " : "Reloaded ") + valid + " of " + outcomes.size()
                + (outcomes.size() == 1 ? " server." : " servers.")
                + (restart ? " Some changes need a restart." : "")
                + (dryRun ? " Nothing was changed." : ""));
        return valid == outcomes.size() && !restart ? ExitCodes.NORMAL : ExitCodes.FINDINGS;
    }

    private void print(boolean dryRun, PrintWriter out) {
        if (report == null) {
            out.println(server + (state == State.UNKNOWN ? ": outcome unknown. " : ": not reloaded. ") + reason);
            return;
        }
        boolean unchanged = report.applied().isEmpty() && !needsRestart();
        String success = unchanged ? "no changes" : dryRun ? "valid" : "reloaded";
        out.println(server + ": " + (state == State.REJECTED ? "not reloaded" : success));
        print("error", report.errors(), out);
        print("warning", report.warnings(), out);
        print(dryRun ? "would apply" : "applied", report.applied(), out);
        print("needs a restart", report.needRestart(), out);
    }

    private static void print(String label, List<String> lines, PrintWriter out) {
        lines.forEach(line -> out.println("  " + label + ": " + line));
    }
}
