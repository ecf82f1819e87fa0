package io.zookit.planner;

import io.zookit.health.EnsembleStatus.Member;
import io.zookit.memberstatus.EnsembleConfig;
import io.zookit.wire.ServerLine;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Collects the steps of a {@link Plan}, and omits those that apply to no server. */
final class PlanBuilder {
    /** The placeholder for the addresses in a server line that no member reports. */
    static final String UNKNOWN_ADDRESS = "HOST:QUORUM_PORT:ELECTION_PORT";

    private final Remedy remedy;
    private final String summary;
    private final List<Plan.Step> steps = new ArrayList<>();
    private final List<String> preconditions = new ArrayList<>();
    private List<Long> kept = List.of();
    private String addresses = RemedyAction.ADDRESSES;

    PlanBuilder(Remedy remedy, String summary) {
        this.remedy = remedy;
        this.summary = summary;
    }

    PlanBuilder keeping(Collection<Long> servers) {
        kept = List.copyOf(servers);
        return this;
    }

    PlanBuilder requiringOpenPorts(Collection<Long> servers) {
        if (!servers.isEmpty()) {
            preconditions.add("The election and quorum ports are open to and from " + Plan.names(servers) + ".");
        }
        return this;
    }

    /** Sets the client addresses for the commands of the following steps. */
    PlanBuilder connectingTo(String clientAddresses) {
        addresses = clientAddresses;
        return this;
    }

    /** Adds a step for each action, all on the same servers. */
    PlanBuilder on(Collection<Long> servers, RemedyAction... actions) {
        for (RemedyAction action : actions) {
            add(action, servers, List.of(), List.of());
        }
        return this;
    }

    PlanBuilder stopDuplicate(Member server) {
        return add(
                RemedyAction.STOP_DUPLICATE,
                List.of(Objects.requireNonNull(server.id())),
                List.of(),
                List.of(String.valueOf(server.address())));
    }

    PlanBuilder addMember(ServerLine line, String... options) {
        return add(
                RemedyAction.ADD_MEMBER,
                List.of(line.id()),
                Plan.concat(List.of(options), List.of(text(line))),
                List.of());
    }

    /**
     * Adds the steps that replace the server lines of some servers. A server keeps its {@linkplain RunningMembers#privateLine private line},
     * because it may be unable to bind another address.
     */
    PlanBuilder setLines(Collection<Long> servers, EnsembleConfig members, RunningMembers running) {
        return setLines(RemedyAction.SET_LINES, servers, members, running);
    }

    PlanBuilder setLines(
            RemedyAction action, Collection<Long> servers, EnsembleConfig members, RunningMembers running) {
        List<Long> others = new ArrayList<>();
        for (long id : servers) {
            running.privateLine(id)
                    .map(own -> own.withVote(members.voters().contains(id)))
                    .ifPresentOrElse(own -> addLines(action, List.of(id), members, own), () -> others.add(id));
        }
        return addLines(action, others, members, null);
    }

    private PlanBuilder addLines(
            RemedyAction action, List<Long> servers, EnsembleConfig members, @Nullable ServerLine own) {
        List<String> lines = new ArrayList<>();
        members.servers()
                .values()
                .forEach(line -> lines.add(own != null && own.id() == line.id() ? own.toString() : text(line)));
        lines.addAll(members.groupLines());
        if (members.voters().size() == 1) {
            // An observer otherwise refuses to start with a single voter.
            lines.add("standaloneEnabled=false");
        }
        return add(action, servers, lines, lines);
    }

    /**
     * Starts servers with and without data. A start ends before a large tree is loaded, and a majority of empty servers would meanwhile
     * form an ensemble of its own. Most of them therefore wait until the others serve.
     *
     * @param needed those of the empty servers without which there is no quorum
     */
    PlanBuilder startInOrder(List<Long> withData, List<Long> needed, List<Long> empty) {
        List<Long> later = RunningMembers.without(empty, needed);
        on(needed, RemedyAction.CREATE_INITIALIZE)
                .on(withData, RemedyAction.START)
                .on(needed, RemedyAction.START);
        if (!later.isEmpty()) {
            on(needed, RemedyAction.WAIT).on(later, RemedyAction.START);
        }
        return this;
    }

    Plan build() {
        return new Plan(remedy, summary, List.copyOf(preconditions), List.copyOf(steps), kept, List.of(), false);
    }

    private PlanBuilder add(RemedyAction action, Collection<Long> servers, List<String> operands, List<String> lines) {
        List<String> command = action.command().stream()
                .map(argument -> argument.equals(RemedyAction.ADDRESSES) ? addresses : argument)
                .toList();
        if (!servers.isEmpty()) {
            steps.add(new Plan.Step(action, List.copyOf(servers), Plan.concat(command, operands), lines));
        }
        return this;
    }

    /** Leaves an address to the operator if the members withhold it, or report only the wildcard address. */
    private static String text(ServerLine line) {
        if (!line.quorumAddress().isWildcard()) {
            return line.toString();
        }
        String role = line.voter() ? "participant" : "observer";
        String clientPart = line.toString().replaceFirst("^[^;]*", "");
        return "server." + line.id() + "=" + UNKNOWN_ADDRESS + ":" + role + clientPart;
    }
}
