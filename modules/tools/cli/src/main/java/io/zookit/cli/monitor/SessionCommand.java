package io.zookit.cli.monitor;

import io.zookit.cli.common.EnsembleAccess;
import io.zookit.cli.common.EnsembleCommand;
import io.zookit.cli.common.QuerySession;
import io.zookit.cli.common.ToolException;
import io.zookit.health.Fields;
import io.zookit.health.SessionId;
import io.zookit.health.SessionQueries;
import io.zookit.health.SessionQueries.Progress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands for the sessions of an ensemble. */
@Command(
        name = "session",
        description = {"List, show or close the sessions of all members.", EnsembleCommand.PERMISSION_HELP},
        mixinStandardHelpOptions = true,
        subcommands = {SessionCommand.ListAll.class, SessionCommand.Show.class, SessionCommand.Close.class})
public final class SessionCommand {
    @Command(
            name = "list",
            description = "List the sessions with their users, addresses, ephemeral znodes, watches and request rates.")
    static final class ListAll extends QueryCommand {

        @Option(
                names = "--filter",
                paramLabel = "TEXT",
                description = "List only the sessions whose id, user or address contains this text.")
        private String filter = "";

        @Override
        public Integer call() throws InterruptedException {
            try (QuerySession session = QuerySession.open(access())) {
                return print(new SessionQueries(session).list(filter, Integer.MAX_VALUE), QueryText::sessions);
            }
        }
    }

    /** A command for one session. */
    abstract static class OneSession extends QueryCommand {
        @Parameters(paramLabel = "ID", description = "The session id, in hexadecimal or decimal.")
        private String sessionIdText = "";

        final List<Long> ids() {
            try {
                return SessionId.candidates(sessionIdText);
            } catch (IllegalArgumentException wrong) {
                throw invalid(String.valueOf(wrong.getMessage()));
            }
        }
    }

    @Command(name = "show", description = "Show one session, with its ephemeral znodes and watched paths.")
    static final class Show extends OneSession {
        @Override
        public Integer call() throws InterruptedException {
            List<Long> ids = ids();
            try (QuerySession session = QuerySession.open(access())) {
                return print(new SessionQueries(session).show(ids), QueryText::session);
            }
        }
    }

    @Command(
            name = "close",
            description = {
                "Close a session, and thereby release its locks.",
                "The members stop serving it at once. Its ephemeral znodes are deleted after its timeout, so that even an unreachable client has given up its locks by then."
            })
    static final class Close extends OneSession {
        private static final long POLL_MILLIS = 250;

        /** How long the command waits beyond two timeouts. An election restarts the timeout. */
        private static final long MARGIN_MILLIS = 20_000;

        @Option(
                names = "--now",
                description =
                        "Do not wait. The client may still believe that it holds its locks, so use this only if it is dead.")
        private boolean now;

        private Progress progress = Progress.PENDING;
        private long deadlineNanos;

        @Override
        public Integer call() throws InterruptedException {
            List<Long> ids = ids();
            EnsembleAccess ensemble = access();
            Fields target;
            try (QuerySession session = QuerySession.open(ensemble)) {
                target = new SessionQueries(session).show(ids);
            }
            String id = target.text("session");
            if (target.text("state").equals("unknown") && !now) {
                inform(
                        "Warning: no member reports the connection of session " + id
                                + ". If it is connected to an Apache ZooKeeper member, its client notices nothing until the session has ended.");
            }
            deadlineNanos = System.nanoTime()
                    + TimeUnit.MILLISECONDS.toNanos(2 * (long) target.number("timeout_millis") + MARGIN_MILLIS);
            String obstacle = "The leader has not completed the request.";
            while (continues()) {
                try (QuerySession session = QuerySession.open(ensemble)) {
                    close(new SessionQueries(session), target);
                } catch (ToolException interrupted) {
                    // An election may have ended the tool's own connection.
                    obstacle = String.valueOf(interrupted.getMessage());
                    TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
                }
            }
            if (progress != Progress.ENDED) {
                throw EnsembleAccess.refusal(
                        "Session " + id + " may still exist. " + obstacle + " Repeat the command.");
            }
            Fields result = new Fields()
                    .put("session", id)
                    .put("state", "ended")
                    .put("ephemerals", target.map().get("ephemerals"));
            return print(
                    result,
                    _ -> List.of("Closed session " + id + ". Ephemeral znodes that it owned: "
                            + target.text("ephemerals") + "."));
        }

        private boolean continues() {
            return progress != Progress.ENDED && System.nanoTime() - deadlineNanos < 0;
        }

        private void close(SessionQueries queries, Fields target) throws InterruptedException {
            while (continues()) {
                Progress before = progress;
                progress = queries.close(target, now);
                if (progress == Progress.CLOSING && before != progress && !now && !target.flag("local")) {
                    inform("Session " + target.text("session")
                            + " is no longer served. Waiting for the rest of its timeout of "
                            + target.text("timeout_millis") + " ms.");
                }
                TimeUnit.MILLISECONDS.sleep(progress == Progress.ENDED ? 0 : POLL_MILLIS);
            }
        }
    }
}
