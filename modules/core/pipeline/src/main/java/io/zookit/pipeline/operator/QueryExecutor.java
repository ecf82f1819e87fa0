package io.zookit.pipeline.operator;

import io.zookit.pipeline.member.peer.StatusAttributes;
import io.zookit.pipeline.session.SessionRoute;
import io.zookit.spi.consensus.MemberReport;
import io.zookit.wire.MemberQuery;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Executes a {@link MemberQuery} on this server. Not thread-safe; used only by the state thread. */
public record QueryExecutor(PipelineFacts facts, SessionRoute sessions, MemberJobs jobs) {

    /** Returns the fields of the result. */
    public Map<String, ?> execute(MemberQuery query) {
        return switch (query.kind()) {
            case MEMBERS -> members();
            case STATUS ->
                Map.of("status", facts.memberStatus(query.argument() == 1).format());
            case HISTORY, PURGE, RECLAIM, SETTINGS -> jobs.start(query);
            case JOB_OUTPUT -> jobs.output(query.argument());
            case OWN_SESSIONS, ALL_SESSIONS, SESSION, OWNER, TOP, SLOW_REQUESTS, CLOSE_SESSION, CLOSE_SESSION_NOW ->
                facts.diagnostics().execute(query, sessions);
            case UNKNOWN -> MemberQueries.failure("its version does not support this query");
        };
    }

    private Map<String, ?> members() {
        long serverId = facts.options().runtime().serverId();
        EnsembleMemberFacts member = facts.ensemble();
        List<Map<String, Object>> members = new ArrayList<>();
        members.add(Map.of("id", serverId, "leads", facts.role().leads()));
        if (member != null) {
            for (MemberReport other : member.attributes().reports()) {
                if (other.id() != serverId) {
                    members.add(Map.of(
                            "id",
                            other.id(),
                            "leads",
                            member.role().serves() && StatusAttributes.leads(other, member.role())));
                }
            }
        }
        return Map.of(
                "members",
                members,
                "incapable_leader",
                member != null && member.mailbox().hasIncapableLeader());
    }
}
