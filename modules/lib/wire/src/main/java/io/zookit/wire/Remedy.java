package io.zookit.wire;

import static io.zookit.wire.Remedy.Servers.ALL;
import static io.zookit.wire.Remedy.Servers.DOWN;
import static io.zookit.wire.Remedy.Servers.LEADER;
import static io.zookit.wire.Remedy.Servers.NEWEST;
import static io.zookit.wire.Remedy.Servers.OTHERS;
import static io.zookit.wire.Remedy.Servers.PREVIOUS;
import static io.zookit.wire.Remedy.Servers.THIS;
import static io.zookit.wire.Remedy.Servers.WITH_DATA;
import static io.zookit.wire.RemedyAction.ALIGN_SETTINGS;
import static io.zookit.wire.RemedyAction.FORCE_QUORUM;
import static io.zookit.wire.RemedyAction.MOVE_DATA;
import static io.zookit.wire.RemedyAction.OPEN_PORTS;
import static io.zookit.wire.RemedyAction.RESYNC;
import static io.zookit.wire.RemedyAction.START;
import static io.zookit.wire.RemedyAction.STOP;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One way to end a wait, as a list of steps. A member prints it as a sentence. {@code status} replaces the {@link Servers} with ids,
 * and prints it as a plan. The codes appear in {@code status --json}, so they must not change.
 */
public enum Remedy {
    WAIT("", null, THIS.step(RemedyAction.WAIT)),

    RAISE_INIT_LIMIT(
            "If the transfer restarts repeatedly",
            null,
            ALL.step(RemedyAction.RAISE_INIT_LIMIT),
            ALL.step(RemedyAction.RESTART)),

    START_VOTERS("", null, DOWN.step(START)),

    RECONNECT_MEMBER(
            "If the others have a leader",
            null,
            THIS.step(OPEN_PORTS),
            THIS.step(STOP),
            THIS.step(ALIGN_SETTINGS),
            THIS.step(START)),

    /** With {@code reconfigEnabled}, a member that keeps running would spread its old lines to those that restart. */
    RECONNECT_ALL(
            "If the voters run, but cannot reach one another",
            null,
            ALL.step(STOP),
            ALL.step(OPEN_PORTS),
            ALL.step(ALIGN_SETTINGS),
            ALL.step(START)),

    FORCE_NEWEST(
            "If no majority with intact data can start",
            NEWEST,
            ALL.step(STOP),
            NEWEST.step(FORCE_QUORUM),
            NEWEST.step(START)),

    UNDO_EDIT(
            "If the previous voters can start",
            null,
            ALL.step(STOP),
            PREVIOUS.step(RemedyAction.RESTORE_LINES),
            PREVIOUS.step(START)),

    APPLY_EDIT(
            "If the previous voters are lost for good",
            WITH_DATA,
            ALL.step(STOP),
            WITH_DATA.step(RemedyAction.REPLACE_MEMBERSHIP),
            ALL.step(START)),

    VOTE_WITHOUT_DATA(
            "If no further voter can start",
            WITH_DATA,
            THIS.step(STOP),
            THIS.step(RemedyAction.CREATE_INITIALIZE),
            THIS.step(START)),

    RESTORE_DISK("", null, THIS.step(RemedyAction.RESTORE_DISK)),

    UNBLOCK_REPAIR("", null, THIS.step(RemedyAction.CORRECT_CAUSE), THIS.step(STOP), THIS.step(START)),

    REPAIR("If the disk is healthy", null, THIS.step(STOP), THIS.step(RESYNC), THIS.step(START)),

    KEEP_LEADER("To keep the leader's data", LEADER, THIS.step(STOP), THIS.step(RESYNC), THIS.step(START)),

    /** Needs a voter with intact data, because the emptied members must elect it. */
    EMPTY_OTHERS("To keep this server's data", THIS, OTHERS.step(STOP), OTHERS.step(MOVE_DATA), OTHERS.step(START)),

    FORCE_MEMBER("To keep this server's data", THIS, ALL.step(STOP), THIS.step(FORCE_QUORUM), THIS.step(START)),

    CHECK_SHADOW("If it is not pausing", null, THIS.step(RemedyAction.CHECK_ACCESS)),

    EMPTY_SHADOW(
            "If the ensemble was restored or replaced", null, THIS.step(STOP), THIS.step(MOVE_DATA), THIS.step(START)),

    STOP_DUPLICATE("", null, THIS.step(RemedyAction.STOP_DUPLICATE)),

    QUERY_ALL("", null, ALL.step(RemedyAction.QUERY));

    /** The servers to which a step applies. */
    public enum Servers {
        THIS("this server", "it"),
        LEADER("the leader", "it"),
        NEWEST("the member with the highest zxid", "it"),
        ALL("all members", "them"),
        OTHERS("the other members", "them"),
        DOWN("the voters that are down", "them"),
        PREVIOUS("the previous members", "them"),
        WITH_DATA("the running members with data", "them");

        private final String phrase;
        private final String pronoun;

        Servers(String phrase, String pronoun) {
            this.phrase = phrase;
            this.pronoun = pronoun;
        }

        private Step step(RemedyAction action) {
            return new Step(action, this);
        }
    }

    public record Step(RemedyAction action, Servers servers) {}

    private final String condition;
    private final @Nullable Servers kept;

    @SuppressWarnings("ImmutableEnumChecker") // The list is unmodifiable.
    private final List<Step> steps;

    Remedy(String condition, @Nullable Servers kept, Step... steps) {
        this.condition = condition;
        this.kept = kept;
        this.steps = List.of(steps);
    }

    public String code() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the clause that says when the remedy applies, or an empty string. */
    public String condition() {
        return condition;
    }

    /** Returns the servers whose writes remain, or empty if no write is lost. */
    public Optional<Servers> kept() {
        return Optional.ofNullable(kept);
    }

    public List<Step> steps() {
        return steps;
    }

    /** Returns the condition, the steps and the loss as one sentence. */
    String sentence() {
        List<String> parts = new ArrayList<>();
        Servers last = null;
        for (Step step : steps) {
            parts.add((parts.size() > 0 && parts.size() == steps.size() - 1 ? "and " : "")
                    + step.action().inSentence(name(step.servers(), last)));
            last = step.servers();
        }
        String text = (condition.isEmpty() ? "" : condition + ", ") + String.join(", ", parts);
        String loss = kept == null ? "" : "; writes that are not on " + kept.phrase + " are lost";
        return Character.toUpperCase(text.charAt(0)) + text.substring(1) + loss + ".";
    }

    private static String name(Servers servers, @Nullable Servers last) {
        return servers == last ? servers.pronoun : servers.phrase;
    }
}
