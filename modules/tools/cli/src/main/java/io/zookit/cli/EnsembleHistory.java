package io.zookit.cli;

import io.zookit.history.HistoryQueries;
import io.zookit.history.HistoryRange;
import io.zookit.history.HistoryText;
import io.zookit.history.RemoteHistory;
import io.zookit.model.Escapes;
import io.zookit.spi.storage.HistoryException;
import io.zookit.status.QueryException;
import io.zookit.wire.MemberQuery;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Runs the history queries of one command on the member of a running ensemble that has the most complete history. Not thread-safe. */
final class EnsembleHistory implements AutoCloseable {
    private static final long PAGE_BYTES = 32 << 20;

    /** A member that takes longer to describe its history, for example because its disk is stalled, is not chosen. */
    private static final long PROBE_MILLIS = 10_000;

    private record Candidate(long member, boolean lags, HistoryRange range) {
        long unbrokenFromZxid() {
            return range.gaps().isEmpty()
                    ? range.fromZxid()
                    : range.gaps().get(range.gaps().size() - 1).untilZxid();
        }
    }

    private final EnsembleAccess ensemble;
    private final @Nullable Long requestedMember;
    private final PrintWriter err;
    private @Nullable QuerySession session;
    private long member;

    /** Creates the object without connecting. */
    EnsembleHistory(EnsembleAccess ensemble, @Nullable Long requestedMember, PrintWriter err) {
        this.ensemble = ensemble;
        this.requestedMember = requestedMember;
        this.err = err;
    }

    /** Runs a query, and then prints its warnings. */
    <T> T query(Function<HistoryQueries, T> query) {
        try {
            if (session == null) {
                session = QuerySession.open(ensemble);
                member = choose(session, session.members(requestedMember));
            }
            RemoteHistory history = history(session, member, Long.MAX_VALUE);
            T result = query.apply(history);
            history.warnings().forEach(warning -> err.println("warning: " + HistoryText.printable(warning)));
            return result;
        } catch (QueryException failed) {
            throw new ToolException("Cannot read the history of server " + member + ": " + reason(failed) + ".");
        } catch (InterruptedException interrupted) {
            throw interrupted();
        } finally {
            err.flush();
        }
    }

    private long choose(QuerySession through, List<Long> members) {
        if (members.size() == 1) {
            return members.get(0);
        }
        List<Candidate> candidates = new ArrayList<>();
        for (long each : members) {
            RemoteHistory history = history(through, each, PROBE_MILLIS);
            try {
                candidates.add(new Candidate(each, history.lags(), history.range()));
            } catch (QueryException | HistoryException failed) {
                err.println("Server " + each + " is missing: " + reason(failed) + ".");
            }
        }
        // Of equal candidates the first wins, which is the connected member.
        long best = candidates.stream()
                .min(Comparator.comparing(Candidate::lags)
                        .thenComparingLong(Candidate::unbrokenFromZxid)
                        .thenComparingLong(candidate -> candidate.range().fromZxid()))
                .map(Candidate::member)
                .orElse(members.get(0));
        err.println("Reading the history of server " + best + ".");
        err.flush();
        return best;
    }

    private static RemoteHistory history(QuerySession through, long serverId, long timeoutMillis) {
        return new RemoteHistory(
                (path, request) -> {
                    try {
                        return through.jobs()
                                .run(
                                        serverId,
                                        new MemberQuery(MemberQuery.Kind.HISTORY, 0, path, request),
                                        timeoutMillis);
                    } catch (InterruptedException interrupted) {
                        throw interrupted();
                    }
                },
                PAGE_BYTES);
    }

    /** Returns why a member has failed, as a clause that is safe to print. */
    static String reason(RuntimeException failure) {
        return Escapes.unprintable(String.valueOf(failure.getMessage())).replaceFirst("[. ]+$", "");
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
