package io.zookit.takeover;

import java.util.List;
import java.util.Optional;

/** The world of a takeover. */
interface Site {
    /** Asks a member what it is; nothing when it does not serve. */
    Optional<Report> ask(Place place);

    /** Whether a member that was asked serves, and is not allowed to say what it is. */
    boolean mayNotAnswer(Place place);

    /** Asks a member who the members are; nothing when it does not tell. */
    Optional<Membership> members(Place place);

    /** Runs the operator's command that checks, stops or starts a server of a kind at a place, and returns its exit code. */
    int run(Action action, Kind kind, Place place);

    /** Tells the operator something. */
    void say(String text);

    /** Has the operator choose one of some words; without an answer it is the first. */
    String choose(String question, List<String> words);

    /** A time that only grows. */
    long nowMillis();

    /** Lets some time pass before the members are asked again. */
    void pause();

    /** What is done to a server. */
    enum Action {
        /** Validates the configuration without affecting the running server. */
        CHECK,
        STOP,
        START
    }
}
