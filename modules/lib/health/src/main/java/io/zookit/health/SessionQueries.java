package io.zookit.health;

import io.zookit.model.Escapes;
import io.zookit.model.Zxid;
import io.zookit.wire.MemberQuery;
import io.zookit.wire.MemberQuery.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists, shows and closes the sessions of a whole ensemble. Each result names the members that are missing from it. Not thread-safe. */
public final class SessionQueries {
    private static final String SESSIONS = "sessions";
    private static final String SESSION = "session";
    private static final String STATE = "state";
    private static final String CLOSING = "closing";

    private final ControlChannel channel;

    public SessionQueries(ControlChannel channel) {
        this.channel = channel;
    }

    /**
     * Lists sessions, in the order of their ids.
     *
     * @param filter a {@link SessionFilter} for the id, the user and the address
     * @param rowsMax the number of rows to keep; the field {@code truncated} shows whether there are more
     */
    public Fields list(String filter, int rowsMax) throws InterruptedException {
        SessionFilter selection = new SessionFilter(filter);
        MemberRound round = new MemberRound(channel);
        Map<Long, Fields> sessions = collect(
                round,
                rowsMax + 1L,
                row -> Stream.of(SESSION, "user", "address").anyMatch(name -> selection.test(row.text(name))));
        return round.complete(new Fields()
                .putRows(SESSIONS, sessions.values().stream().limit(rowsMax).toList())
                .put("truncated", sessions.size() > rowsMax));
    }

    private static Map<Long, Fields> collect(MemberRound round, long rowsMax, Predicate<Fields> selection)
            throws InterruptedException {
        TreeMap<Long, Fields> sessions = new TreeMap<>();
        Kind kind = Kind.ALL_SESSIONS;
        for (long member : round.ids()) {
            Fields page = new Fields().put("next", Zxid.text(Long.MIN_VALUE));
            while (page.has("next")) {
                page = round.ask(member, new MemberQuery(kind, SessionId.parseHex(page.text("next"))));
                page.rows(SESSIONS).stream()
                        .filter(selection.or(row -> row.text(STATE).equals(CLOSING)))
                        .forEach(row ->
                                sessions.merge(SessionId.parseHex(row.text(SESSION)), row, SessionQueries::merge));
                while (sessions.size() > rowsMax) {
                    sessions.pollLastEntry();
                }
            }
            // One complete list of the global sessions suffices. The remaining members report only their own.
            if (!round.missing().contains(member)) {
                kind = Kind.OWN_SESSIONS;
            }
        }
        // Only the leader knows that a session is closing, and it may not know the user.
        sessions.values().removeIf(selection.negate());
        sessions.values().forEach(session -> withDefaultState(session, round));
        return sessions;
    }

    /** Combines the reports of two members. The one that has the connection takes precedence. */
    private static Fields merge(Fields first, Fields second) {
        Fields preferred = second.has("member") ? second : first;
        Fields other = second.has("member") ? first : second;
        other.map().forEach((name, value) -> preferred.map().putIfAbsent(name, value));
        return other.text(STATE).equals(CLOSING) ? preferred.put(STATE, CLOSING) : preferred;
    }

    /** Sets the state of a session that no member reports as connected or closing. It is unknown if a missing member may have it. */
    private static Fields withDefaultState(Fields session, MemberRound round) {
        return session.has(STATE)
                ? session
                : session.put(STATE, round.missing().isEmpty() || session.flag("local") ? "disconnected" : "unknown");
    }

    /**
     * Describes one session.
     *
     * @param ids see {@link SessionId#candidates}
     * @throws QueryException if no member knows it
     */
    public Fields show(List<Long> ids) throws InterruptedException {
        MemberRound round = new MemberRound(channel);
        for (long id : ids) {
            Optional<Fields> session = find(round, id);
            if (session.isPresent()) {
                return round.complete(session.get());
            }
        }
        throw new QueryException("Session " + Zxid.text(ids.get(0)) + " does not exist"
                + (round.missing().isEmpty()
                        ? "."
                        : ", unless it is local to a member that did not report: " + round.missing() + "."));
    }

    private static Optional<Fields> find(MemberRound round, long sessionId) throws InterruptedException {
        List<Fields> reports = new ArrayList<>();
        for (long member : round.ids()) {
            reports.addAll(
                    round.ask(member, new MemberQuery(Kind.SESSION, sessionId)).rows(SESSIONS));
        }
        return reports.stream().reduce(SessionQueries::merge).map(session -> withDefaultState(session, round));
    }

    /**
     * Lists the owner of an ephemeral znode, or the holders and waiters of a lock or an election, each with its session's fields.
     *
     * @throws QueryException if the znode does not exist
     */
    public Fields owner(String path) throws InterruptedException {
        Fields found;
        try {
            found = MemberRound.run(channel, MemberQuery.CONNECTED_SERVER, new MemberQuery(Kind.OWNER, 0, path));
        } catch (QueryException failed) {
            String subject =
                    failed.isModuleOmitted() ? "The server cannot respond, because " : Escapes.unprintable(path) + ": ";
            throw new QueryException(subject + failed.getMessage() + ".");
        }
        List<Fields> contenders = found.rows("contenders");
        Set<String> ids = contenders.stream().map(each -> each.text(SESSION)).collect(Collectors.toSet());
        MemberRound round = new MemberRound(channel);
        Map<Long, Fields> sessions =
                ids.isEmpty() ? Map.of() : collect(round, Long.MAX_VALUE, row -> ids.contains(row.text(SESSION)));
        for (Fields contender : contenders) {
            contender
                    .map()
                    .putAll(sessions.getOrDefault(
                                    SessionId.parseHex(contender.text(SESSION)), new Fields().put(STATE, "ended"))
                            .map());
        }
        return round.complete(new Fields()
                .put("path", path)
                .putRows("contenders", contenders)
                .put("truncated", found.number("total") > contenders.size()));
    }

    /** The progress of {@link #close}. */
    public enum Progress {
        /** The request could not be executed yet, for example during an election. */
        PENDING,
        /** The session is no longer served, and expires within its timeout. */
        CLOSING,
        ENDED
    }

    /**
     * Stops serving a session. A new leader does not know of this, so repeat the call until the session has ended.
     *
     * @param session a result of {@link #show}
     * @param now whether to delete its ephemeral znodes at once, although its client may still believe that it owns them
     * @throws QueryException if the leader cannot close sessions
     */
    public Progress close(Fields session, boolean now) throws InterruptedException {
        long id = SessionId.parseHex(session.text(SESSION));
        MemberRound round = new MemberRound(channel);
        boolean local = session.flag("local");
        List<Long> responsible = local ? List.of(session.id("member")) : round.leaders();
        if (!local && round.hasIncapableLeader()) {
            throw new QueryException("The leader runs Apache ZooKeeper, which cannot close a session.");
        } else if (responsible.isEmpty()) {
            return Progress.PENDING;
        }
        long member = responsible.get(0);
        List<Fields> found =
                round.ask(member, new MemberQuery(Kind.SESSION, id)).rows(SESSIONS);
        if (round.omitsModule(member)) {
            throw round.cannotRespond(member);
        } else if (found.isEmpty()) {
            return round.missing().isEmpty() ? Progress.ENDED : Progress.PENDING;
        }
        session.put("local", found.get(0).flag("local"));
        boolean closing = (!now && found.get(0).text(STATE).equals(CLOSING))
                || round.ask(member, new MemberQuery(now ? Kind.CLOSE_SESSION_NOW : Kind.CLOSE_SESSION, id))
                        .flag("accepted");
        return closing ? Progress.CLOSING : Progress.PENDING;
    }
}
