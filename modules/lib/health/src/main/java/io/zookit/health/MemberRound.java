package io.zookit.health;

import io.zookit.wire.ControlRequest;
import io.zookit.wire.MemberQuery;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** The queries of one command. A member that fails a query is recorded as missing, and is not queried again. Not thread-safe. */
final class MemberRound {
    private static final long POLL_MILLIS_MAX = 50;

    private final ControlChannel channel;
    private final List<Fields> members;
    private final boolean incapableLeader;
    private final Map<Long, QueryException> missing = new TreeMap<>();

    MemberRound(ControlChannel channel) throws InterruptedException {
        this.channel = channel;
        Fields ensemble = run(channel, MemberQuery.CONNECTED_SERVER, new MemberQuery(MemberQuery.Kind.MEMBERS, 0));
        this.members = ensemble.rows("members");
        this.incapableLeader = ensemble.flag("incapable_leader");
    }

    /** Runs one query. The server ends a query that takes too long. */
    static Fields run(ControlChannel channel, long serverId, MemberQuery query) throws InterruptedException {
        long id = channel.send(ControlRequest.QUERY, serverId, query.encode()).readLong();
        for (long pollMillis = 1; ; pollMillis = Math.min(POLL_MILLIS_MAX, pollMillis + 2)) {
            byte[] json =
                    channel.send(ControlRequest.QUERY_RESULT, id, new byte[0]).readBuffer();
            if (json != null) {
                Fields result = Fields.parse(json);
                if (result.has("error")) {
                    throw QueryException.ofResponse(result.text("error"));
                }
                return result;
            }
            TimeUnit.MILLISECONDS.sleep(pollMillis);
        }
    }

    /** Returns the ids of all members, starting with the connected server. */
    List<Long> ids() {
        return members.stream().map(member -> member.id("id")).toList();
    }

    boolean hasIncapableLeader() {
        return incapableLeader;
    }

    /** Returns the id of the leader or of a standalone server, if there is one. */
    List<Long> leaders() {
        return members.stream()
                .filter(member -> member.flag("leads"))
                .map(member -> member.id("id"))
                .toList();
    }

    /**
     * Returns a member's result, which is empty if the member is missing.
     *
     * @throws QueryException if no member can respond, and one of them omits the module that the query needs
     */
    Fields ask(long serverId, MemberQuery query) throws InterruptedException {
        try {
            return missing.containsKey(serverId) ? new Fields() : run(channel, serverId, query);
        } catch (QueryException failed) {
            missing.put(serverId, failed);
            Optional<Long> omitting = ids().stream().filter(this::omitsModule).findFirst();
            if (omitting.isPresent() && missing.keySet().containsAll(ids())) {
                throw cannotRespond(omitting.get());
            }
            return new Fields();
        }
    }

    /** Returns whether a member is missing because it omits the module that a query needs. */
    boolean omitsModule(long serverId) {
        return Optional.ofNullable(missing.get(serverId))
                .filter(QueryException::isModuleOmitted)
                .isPresent();
    }

    /** Returns the failure of a command that needs a missing member. */
    QueryException cannotRespond(long serverId) {
        String reason = Objects.requireNonNull(missing.get(serverId)).getMessage();
        return new QueryException("Server " + serverId + " cannot respond, because " + reason + ".");
    }

    /** Returns the ids of the missing members, in ascending order. */
    Set<Long> missing() {
        return missing.keySet();
    }

    /** Adds the field {@code missing} to a result. */
    Fields complete(Fields result) {
        return result.putRows(
                "missing",
                missing.entrySet().stream()
                        .map(each -> new Fields()
                                .put("member", each.getKey())
                                .put("reason", String.valueOf(each.getValue().getMessage())))
                        .toList());
    }
}
