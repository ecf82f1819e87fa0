package io.zookit.cli.backup;

import io.zookit.cli.common.Console;
import io.zookit.cli.common.ExitCodes;
import io.zookit.status.Fields;
import io.zookit.status.QueryException;
import io.zookit.wire.MemberQuery;
import java.io.PrintWriter;
import java.util.List;

/** Has running servers purge their own files, one after another. Its methods return the exit code. */
final class EnsemblePurge {
    /** Stands for the {@code LocalServer} in a list of members. */
    static final long LOCAL = MemberQuery.CONNECTED_SERVER;

    /** An earlier release ends its log file only with a write. */
    static final String KEEPS_LOG_FILE = " keeps its current log file. Repeat the command after the next write.";

    /** Runs a job on a member, and returns its output. */
    interface Jobs {
        byte[] run(long member, MemberQuery query) throws InterruptedException;
    }

    private interface Purge {
        Fields run(long member) throws InterruptedException;
    }

    private final Jobs jobs;
    private final PrintWriter out;
    private final boolean quiet;
    private int exitCode = ExitCodes.NORMAL;

    EnsemblePurge(Jobs jobs, PrintWriter out, boolean quiet) {
        this.jobs = jobs;
        this.out = out;
        this.quiet = quiet;
    }

    /** Keeps a number of snapshots and the log that they need, or {@link MemberQuery#CONFIGURED_RETENTION}. */
    int retain(List<Long> members, int snapshots) throws InterruptedException {
        return forEach(members, member -> {
            Fields remaining = run(member, new MemberQuery(MemberQuery.Kind.PURGE, snapshots));
            if (snapshots == MemberQuery.CONFIGURED_RETENTION && !remaining.flag("configured_retention")) {
                incomplete("Server " + member
                        + " keeps all files, because it runs an earlier build."
                        + " Specify -n or --reclaim, which delete history.");
            }
            return remaining;
        });
    }

    /** Takes a snapshot, and deletes everything before it. */
    int reclaim(List<Long> members) throws InterruptedException {
        return forEach(members, member -> {
            Fields remaining = run(member, new MemberQuery(MemberQuery.Kind.RECLAIM, 0));
            if (remaining.flag("log_precedes_snapshot")) {
                incomplete((member == LOCAL ? "The server" : "Server " + member) + KEEPS_LOG_FILE);
            }
            return remaining;
        });
    }

    private int forEach(List<Long> members, Purge purge) throws InterruptedException {
        for (long member : members.stream().sorted().toList()) {
            try {
                Fields remaining = purge.run(member);
                if (!quiet) {
                    out.println((member == LOCAL ? "" : "server " + member + " ") + "left: snapshots "
                            + remaining.list("snapshots") + ", log from " + remaining.text("log_from"));
                }
            } catch (QueryException failed) {
                incomplete("Server " + member + " has not completed the purge: " + Console.reason(failed) + ".");
            }
            out.flush();
        }
        return exitCode;
    }

    private Fields run(long member, MemberQuery query) throws InterruptedException {
        return Fields.parse(jobs.run(member, query));
    }

    private void incomplete(String message) {
        out.println(message);
        exitCode = ExitCodes.FINDINGS;
    }
}
