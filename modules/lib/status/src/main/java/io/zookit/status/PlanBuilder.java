package io.zookit.status;

import io.zookit.wire.Remedy;
import io.zookit.wire.Remedy.Servers;
import io.zookit.wire.RemedyAction;
import io.zookit.wire.ServerLine;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Collects the steps of a {@link Plan}, and omits those that apply to no server. */
final class PlanBuilder {
    private final Remedy remedy;
    private final String summary;
    private final List<Plan.Step> steps = new ArrayList<>();
    private List<Long> kept = List.of();
    private String addresses = RemedyAction.ADDRESSES;

    PlanBuilder(Remedy remedy, String summary) {
        this.remedy = remedy;
        this.summary = summary;
    }

    /** Returns a plan with only the steps of its remedy. The summary is the remedy's condition, followed by the purpose. */
    static Plan of(Remedy remedy, String purpose, Map<Servers, Collection<Long>> servers) {
        return conditional(remedy, purpose).remedySteps(servers).build();
    }

    static PlanBuilder conditional(Remedy remedy, String purpose) {
        String condition = remedy.condition().isEmpty() ? "" : remedy.condition() + ", ";
        return new PlanBuilder(remedy, Plan.capitalized(condition + purpose + "."));
    }

    /** Adds the steps of the remedy, and records which writes it keeps. */
    PlanBuilder remedySteps(Map<Servers, Collection<Long>> servers) {
        remedy.steps().forEach(step -> add(step.action(), Objects.requireNonNull(servers.get(step.servers()))));
        remedy.kept().ifPresent(source -> keeping(Objects.requireNonNull(servers.get(source))));
        return this;
    }

    PlanBuilder keeping(Collection<Long> servers) {
        kept = List.copyOf(servers);
        return this;
    }

    /** Sets the client addresses for the commands of the following steps. */
    PlanBuilder connectingTo(String clientAddresses) {
        addresses = clientAddresses;
        return this;
    }

    PlanBuilder add(RemedyAction action, Collection<Long> servers) {
        return add(action, servers, List.of());
    }

    PlanBuilder add(RemedyAction action, Collection<Long> servers, List<String> lines) {
        if (!servers.isEmpty()) {
            steps.add(new Plan.Step(action, List.copyOf(servers), command(action, ""), lines));
        }
        return this;
    }

    /**
     * Adds the steps that replace the server lines of some servers. A server that names itself by the wildcard address keeps its own line, because it
     * may be unable to bind another address.
     */
    PlanBuilder setLines(Collection<Long> servers, EnsembleConfig members, RunningMembers running) {
        List<Long> others = new ArrayList<>();
        for (long id : servers) {
            running.wildcardLine(id)
                    .map(own -> own.withVote(members.voters().contains(id)))
                    .ifPresentOrElse(
                            own -> add(RemedyAction.SET_LINES, List.of(id), lines(members, own)), () -> others.add(id));
        }
        return add(RemedyAction.SET_LINES, others, lines(members, null));
    }

    private static List<String> lines(EnsembleConfig members, @Nullable ServerLine own) {
        List<String> lines = new ArrayList<>();
        members.servers()
                .values()
                .forEach(line -> lines.add(own != null && own.id() == line.id() ? own.toString() : text(line)));
        lines.addAll(members.groupLines());
        if (members.voters().size() == 1) {
            // An observer otherwise refuses to start with a single voter.
            lines.add("standaloneEnabled=false");
        }
        return lines;
    }

    /**
     * Starts servers with and without data. A start ends before a large tree is loaded, and a majority of empty servers would meanwhile
     * form an ensemble of its own. Most of them therefore wait until the others serve.
     *
     * @param needed those of the empty servers without which there is no quorum
     */
    PlanBuilder startInOrder(List<Long> withData, List<Long> needed, List<Long> empty) {
        List<Long> later = RunningMembers.without(empty, needed);
        return add(RemedyAction.CREATE_INITIALIZE, needed)
                .add(RemedyAction.START, withData)
                .add(RemedyAction.START, needed)
                .add(RemedyAction.WAIT, later.isEmpty() ? List.of() : needed)
                .add(RemedyAction.START, later);
    }

    /** Adds a step whose command takes a server line. */
    PlanBuilder reconfigure(RemedyAction action, ServerLine line) {
        steps.add(new Plan.Step(action, List.of(line.id()), command(action, text(line)), List.of()));
        return this;
    }

    Plan build() {
        return new Plan(remedy, summary, List.copyOf(steps), kept);
    }

    private List<String> command(RemedyAction action, String line) {
        Map<String, String> values = Map.of(RemedyAction.ADDRESSES, addresses, RemedyAction.LINE, line);
        return action.command().stream()
                .map(argument -> values.getOrDefault(argument, argument))
                .toList();
    }

    /** Leaves an address to the operator if the members withhold it, or report only the wildcard address. */
    private static String text(ServerLine line) {
        return line.quorumAddress().isWildcard()
                ? "server." + line.id() + "=HOST:QUORUM_PORT:ELECTION_PORT:"
                        + (line.voter() ? "participant" : "observer")
                        + line.toString().replaceFirst("^[^;]*", "")
                : line.toString();
    }
}
