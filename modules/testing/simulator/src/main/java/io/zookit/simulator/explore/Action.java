package io.zookit.simulator.explore;

import java.util.Locale;

/**
 * One event that the model checker can apply to its model, the {@link ModelEnsemble}.
 *
 * @param kind the kind of event
 * @param one the number of the server or link where it occurs
 * @param two a second argument, whose meaning depends on the kind
 */
record Action(Kind kind, int one, int two) {
    /**
     * The kinds of event. In each description, the event's arguments follow the semicolon. An <em>end</em> is one side
     * of a link: 0 for the learner and 1 for the leader. The kinds up to {@link #PROPOSE} are declared in the order in
     * which the default schedule runs them.
     */
    enum Kind {
        /** A leader reads data to send from its disk; link, end. */
        READ,
        /** A message arrives; link, end. */
        DELIVER,
        /** A connection attempt succeeds or is refused; server. */
        DIAL,
        /** An election link is established; server, server. */
        LINK,
        /** A vote arrives; from, to. */
        VOTE,
        /** The oldest pending disk operation completes durably; server. */
        DISK,
        /** A client writes; the leader's number. */
        PROPOSE,
        /** Stalled links and disks resume. */
        RELEASE,
        /** A server starts; its number. */
        RESTART,
        /** The partition heals. */
        HEAL,
        /** Time advances to the next deadline of any server. */
        TIME,

        /** A link stalls until no other event is possible; link, end. */
        HOLD_LINK,
        /** A disk stalls until no other event is possible; server. */
        HOLD_DISK,
        /**
         * A server loses power; server, number of pending disk operations that survive (plus 8 if the server's sent
         * messages are lost).
         */
        CRASH,
        /** A server is isolated; server, 1 if the server does not detect the isolation. */
        ISOLATE,
        /** Time advances for one server only, to its next deadline; server. */
        EARLY,
        /** A server pauses for longer than any timeout; server. */
        PAUSE
    }

    /** Parses the output of {@link #toString}. */
    static Action parse(String text) {
        String[] parts = text.split("\\.", -1);
        return new Action(
                Kind.valueOf(parts[0].toUpperCase(Locale.ROOT)),
                Integer.parseInt(parts[1]),
                Integer.parseInt(parts[2]));
    }

    @Override
    public String toString() {
        return kind.name().toLowerCase(Locale.ROOT) + "." + one + "." + two;
    }
}
