package io.zookit.cli.history;

import io.zookit.cli.common.Console;
import io.zookit.cli.common.EnsembleAccess;
import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.QuerySession;
import io.zookit.cli.common.ToolException;
import io.zookit.health.QueryException;
import io.zookit.history.HistoryQueries;
import io.zookit.history.HistoryRange;
import io.zookit.history.HistoryText;
import io.zookit.history.QueryLimits;
import io.zookit.history.RemoteHistory;
import io.zookit.spi.storage.HistoryException;
import io.zookit.wire.MemberQuery;
import java.io.PrintWriter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Runs the history queries of one command on the member of a running ensemble that has the most complete history. Not thread-safe. */
final class EnsembleHistory implements HistorySource, AutoCloseable {
    static final long PAGE_BYTES = 32 << 20;

    /** A member that takes longer to describe its history, for example because its disk is stalled, is not chosen. */
    private static final long PROBE_MILLIS = 10_000;

    /** Thrown if the ensemble cannot run a query, although the files of a member might serve it. The message is safe to print. */
    static final class UnavailableException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        /** Whether the message already states what to do. */
        final boolean hasAdvice;

        UnavailableException(String message, boolean hasAdvice) {
            super(message);
            this.hasAdvice = hasAdvice;
        }
    }

    private record Candidate(long member, boolean lags, HistoryRange range) {
        long unbrokenFromZxid() {
            return range.gaps().isEmpty()
                    ? range.fromZxid()
                    : range.gaps().getLast().untilZxid();
        }
    }

    private final EnsembleAccess ensemble;
    private final @Nullable Long requestedMember;
    private final QueryLimits limits;
    private final PrintWriter err;
    private @Nullable QuerySession session;
    private long member;
    private boolean lags;

    /** The members whose history begins earlier than that of the first choice, but has a gap. */
    private final Queue<Candidate> fallbacks = new ArrayDeque<>();

    /** Creates the object without connecting. */
    EnsembleHistory(EnsembleAccess ensemble, @Nullable Long requestedMember, QueryLimits limits, PrintWriter err) {
        this.ensemble = ensemble;
        this.requestedMember = requestedMember;
        this.limits = limits;
        this.err = err;
    }

    /**
     * Runs a query, and then prints its warnings. If the member does not have what the query needs, tries those whose history begins earlier.
     *
     * @throws UnavailableException if the ensemble cannot run it
     */
    @Override
    public <T> T query(Function<HistoryQueries, T> query) {
        try {
            if (session == null) {
                session = QuerySession.open(ensemble);
                choose(session, session.members(requestedMember));
            }
            return query(session, query);
        } catch (QueryException failed) {
            throw new UnavailableException(
                    "Cannot read the history of server " + member + ": " + Console.reason(failed)
                            + (failed.isModuleOmitted() ? "." : ". Repeat the command."),
                    false);
        } catch (ToolException failed) {
            throw failed.exitCode() == ExitCodes.INVALID
                    ? failed
                    : new UnavailableException(String.valueOf(failed.getMessage()), false);
        } catch (InterruptedException interrupted) {
            throw interrupted();
        } finally {
            err.flush();
        }
    }

    private <T> T query(QuerySession queries, Function<HistoryQueries, T> query) {
        RemoteHistory history = history(queries, member, Long.MAX_VALUE);
        try {
            T result = query.apply(history);
            history.warnings().forEach(warning -> err.println("warning: " + HistoryText.printable(warning)));
            return result;
        } catch (HistoryException failure) {
            if (failure.reason() == HistoryException.Reason.TOO_LARGE) {
                throw new UnavailableException(Console.reason(failure) + ".", true);
            } else if (failure.reason() != HistoryException.Reason.NOT_FOUND || fallbacks.isEmpty()) {
                throw failure;
            }
            err.println(Console.reason(failure) + ".");
            use(fallbacks.remove());
            return query(queries, query);
        }
    }

    /** Returns whether the log of the chosen member lacks transactions that it has applied. */
    boolean lags() {
        return lags;
    }

    private void choose(QuerySession queries, List<Long> members) {
        member = members.get(0);
        if (members.size() == 1) {
            lags = history(queries, member, Long.MAX_VALUE).lags();
            return;
        }
        List<Candidate> candidates = new ArrayList<>();
        for (long each : members) {
            RemoteHistory history = history(queries, each, PROBE_MILLIS);
            try {
                candidates.add(new Candidate(each, history.lags(), history.range()));
            } catch (QueryException | HistoryException failed) {
                err.println("Server " + each + " is missing: " + Console.reason(failed) + ".");
            }
        }
        // Of equal candidates the first wins, which is the connected member.
        candidates.sort(Comparator.comparing(Candidate::lags)
                .thenComparingLong(Candidate::unbrokenFromZxid)
                .thenComparingLong(candidate -> candidate.range().fromZxid()));
        if (candidates.isEmpty()) {
            return;
        }
        use(candidates.get(0));
        for (Candidate other : candidates) {
            if (!other.lags()
                    && other.range().fromZxid() < candidates.get(0).range().fromZxid()) {
                fallbacks.add(other);
                err.println("Server " + other.member() + " also has older changes; --member " + other.member()
                        + " reads them. " + other.range());
            }
        }
    }

    private void use(Candidate chosen) {
        member = chosen.member();
        lags = chosen.lags();
        err.println("Reading the history of server " + member + ".");
        err.flush();
    }

    private RemoteHistory history(QuerySession queries, long serverId, long timeoutMillis) {
        return new RemoteHistory(
                (path, request, response) -> {
                    try {
                        queries.jobs()
                                .run(
                                        serverId,
                                        new MemberQuery(MemberQuery.Kind.HISTORY, 0, path, request),
                                        timeoutMillis,
                                        response);
                    } catch (InterruptedException interrupted) {
                        throw interrupted();
                    }
                },
                PAGE_BYTES,
                limits);
    }

    private static ToolException interrupted() {
        Thread.currentThread().interrupt();
        return new ToolException("The command was interrupted.");
    }

    @Override
    public void close() {
        if (session != null) {
            session.close();
        }
    }
}
