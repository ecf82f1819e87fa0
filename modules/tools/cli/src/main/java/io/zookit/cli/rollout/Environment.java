package io.zookit.cli.rollout;

import io.zookit.memberstatus.PasswordStatus;
import io.zookit.memberstatus.SrvrResponse;
import io.zookit.wire.Endpoint;
import java.util.List;
import java.util.Optional;

/**
 * The external dependencies of a rolling migration: the servers, the operator's commands, the terminal and the clock.
 */
interface Environment extends Terminal {
    /** Queries a member's status. Returns empty if it is not serving. */
    Optional<SrvrResponse> status(Endpoint address);

    /** Returns whether a member has rejected the status query because {@code srvr} is not whitelisted. */
    boolean mayNotAnswer(Endpoint address);

    /** Reads the membership from a member. Returns empty if that fails. */
    Optional<MemberIdentity> members(Endpoint address);

    /** Queries the storage of a Zookit member. Returns empty if it does not report one. */
    Optional<String> storage(Endpoint address);

    /** Queries the kind of session passwords at a member. Returns empty if it does not report one. */
    Optional<PasswordStatus> passwords(Endpoint address);

    /** Returns whether a member demands a proof of membership, which Apache ZooKeeper cannot give. */
    boolean verifiesMembers(Endpoint address);

    /** Runs a command that checks the configuration of the member at an address, and prints its output. */
    CheckResult check(Action check, Endpoint address);

    /** Runs the operator's command that stops or starts a server at an address, and returns its exit code. */
    int run(Action action, ServerKind kind, Endpoint address);

    /** Prompts the operator to choose one of the words. Without input, or after Ctrl-C, returns the first. */
    String choose(String question, List<String> words);

    /** An operation on a server. */
    enum Action {
        /** Validates the configuration without affecting the running server. */
        CHECK,
        /**
         * A configuration check that the tool generates when the operator supplies no check command. It may be
         * impossible to run, for example because sudo forbids it.
         */
        DERIVED_CHECK,
        STOP,
        START
    }
}
