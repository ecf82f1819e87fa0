package io.zookit.cli.rollout;

import static io.zookit.cli.common.EnsembleAccess.refusal;

import io.zookit.cli.common.ToolException;
import io.zookit.cli.rollout.Environment.Action;
import io.zookit.memberstatus.PasswordStatus;
import io.zookit.memberstatus.SrvrResponse;
import io.zookit.wire.AdmissionRefusal;
import io.zookit.wire.Endpoint;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A rolling migration from Apache ZooKeeper to Zookit, or back, that replaces one ensemble member at a time. A member
 * is stopped only when all members are serving, so that the others keep a quorum. The replacement of a member is
 * complete when the new server has caught up and the clients have reconnected.
 *
 * <p>Progress is derived from the members' status, so a new run resumes in either direction. A run that is aborted
 * between stopping and starting a member leaves that member down, and the next run offers to start the member.
 */
final class Takeover {
    private static final String RETRY = "again";
    private static final String BACK = "back";
    private static final String CONTINUE = "on";
    private static final String EXIT = "end";
    private static final String ZOOKIT = "zookit";
    private static final String APACHE = "apache";
    private static final String STANDALONE = " has started as a standalone server. Check which zoo.cfg it reads";
    private static final String SESSIONS_EXPIRE =
            "Warning: sessions with secret passwords would expire. " + PasswordStatus.ROLLBACK_STEP;
    private static final String BY_GROUPS = ", according to the groups and weights in /zookeeper/config";

    private final List<Endpoint> addresses;
    private final Environment environment;
    private final Rollout<Ensemble> rollout;

    /** Whether a member was stopped and does not serve yet, so that Ctrl-C must wait. */
    private boolean memberMayBeDown;

    /**
     * @param addresses the addresses of all members, including observers
     * @param timeoutMillis how long a member may take to stop, start or catch up
     */
    Takeover(List<Endpoint> addresses, Environment environment, long timeoutMillis) {
        this.addresses = addresses;
        this.environment = environment;
        this.rollout = new Rollout<>(this::queryEnsemble, Ensemble::table, environment, timeoutMillis);
    }

    private Ensemble queryEnsemble() {
        environment.checkInterruption(memberMayBeDown);
        return Ensemble.query(addresses, environment::status);
    }

    /**
     * Prints the planned changes.
     *
     * @return whether the migration can start now
     */
    boolean plan(ServerKind target) {
        Ensemble state = queryEnsemble();
        environment.print("The ensemble:\n" + state.table());
        Map<Endpoint, Optional<MemberIdentity>> memberships = new LinkedHashMap<>();
        for (Endpoint address : addresses) {
            memberships.put(
                    address, state.report(address).isPresent() ? environment.members(address) : Optional.empty());
        }
        // An unlisted member would be left out of both the quorum calculation and the migration.
        Optional<String> reason = MemberIdentity.flaw(memberships)
                .or(state::reasonToWait)
                .or(() -> reasonToConvert(state.toBecome(target), target))
                .or(() -> reasonToAdmit(target))
                .or(() -> state.toBecome(target).stream()
                        .flatMap(address ->
                                reasonNotToStop(address, memberships.getOrDefault(address, Optional.empty())).stream())
                        .findFirst());
        if (reason.isPresent()) {
            environment.print("Cannot migrate now: " + reason.get() + ".");
            return false;
        }
        List<Endpoint> next = state.toBecome(target);
        if (next.isEmpty()) {
            environment.print("All members run " + target + ".");
            return true;
        }
        if (target == ServerKind.APACHE && anyHas(PasswordStatus.SECRET)) {
            environment.print(SESSIONS_EXPIRE);
        } else if (target == ServerKind.APACHE && anyHas(PasswordStatus.REVERTING)) {
            environment.print("Some clients still need a public session password. The migration waits for them.");
        }
        environment.print("Members to migrate to " + target + ", in order: "
                + String.join(", ", next.stream().map(Endpoint::toString).toList()) + ".\n"
                + (memberships.values().stream().anyMatch(Takeover::hasGroups)
                        ? "During each step the others have a quorum" + BY_GROUPS + "."
                        : "The quorum is " + state.quorum() + " of " + state.voters() + " voters, and "
                                + (state.voters() - 1) + " keep serving during each step.")
                + " Migrating the leader causes a leader election.");
        return true;
    }

    private boolean anyHas(PasswordStatus passwords) {
        Ensemble state = queryEnsemble();
        return addresses.stream()
                .filter(address ->
                        state.report(address).filter(SrvrResponse::isZookit).isPresent())
                .anyMatch(address -> environment.passwords(address).equals(Optional.of(passwords)));
    }

    /**
     * Runs the check command for every member that is to become a Zookit server.
     *
     * @param requiresDataSize whether a member fails if the size of its data was not checked
     * @return whether no check failed
     */
    boolean checkConfigurations(Action check, boolean requiresDataSize) {
        List<String> failed = new ArrayList<>();
        List<String> unmeasured = new ArrayList<>();
        for (Endpoint address : queryEnsemble().toBecome(ServerKind.ZOOKIT)) {
            environment.checkInterruption(false);
            environment.print("Checking the configuration of " + address + ".");
            CheckResult result = environment.check(check, address);
            if (check == Action.DERIVED_CHECK && !result.isConclusive()) {
                environment.print(
                        "Warning: the configuration of " + address + " was not checked, because check-config could not"
                                + " be run there. Supply a command that runs it with --check-zookit.");
            } else if (result.exitCode() != 0) {
                failed.add(address + " (exit code " + result.exitCode() + ")");
            }
            if (!result.coversDataSize()) {
                unmeasured.add(address.toString());
            }
        }
        if (!failed.isEmpty()) {
            environment.print("The check failed for " + String.join(", ", failed)
                    + ". No member was stopped. Fix the findings above and run this command again.");
        } else if (!unmeasured.isEmpty()) {
            environment.print("Warning: the size of the data was not checked on " + String.join(", ", unmeasured)
                    + ". If it exceeds the data limit, writes that add data fail once Zookit leads. Verify the heap"
                    + " size first, with zkShadow.sh report.");
            if (requiresDataSize) {
                environment.print("No member was stopped. To migrate without that check, add --skip-data-size.");
                return false;
            }
        }
        return failed.isEmpty();
    }

    /** Returns why Apache ZooKeeper could not start on the data of some members, if it is their target. */
    private Optional<String> reasonToConvert(List<Endpoint> members, ServerKind target) {
        List<String> unreadable = new ArrayList<>();
        for (Endpoint address : target == ServerKind.APACHE ? members : List.<Endpoint>of()) {
            Optional<String> storage = environment.storage(address);
            if (storage.isEmpty()) {
                environment.print(
                        "Warning: " + address + " does not report its storage engine. Make sure that it is files.");
            } else if (!storage.get().equals("files")) {
                unreadable.add(address + " (" + storage.get() + ")");
            }
        }
        return unreadable.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "Apache ZooKeeper cannot read the storage format of " + String.join(", ", unreadable)
                                + ". Stop one member at a time, run zkTool.sh convert --set-aside PATH/zoo.cfg files:PATH/zoo.cfg, and start it with plugin.storage=files");
    }

    /** Returns why the members would refuse a server of some kind. */
    private Optional<String> reasonToAdmit(ServerKind kind) {
        return Optional.of(AdmissionRefusal.ROLLBACK_STEP)
                .filter(_ -> kind == ServerKind.APACHE && addresses.stream().anyMatch(environment::verifiesMembers));
    }

    private static boolean hasGroups(Optional<MemberIdentity> membership) {
        return membership
                .filter(members -> !members.config().groups().isEmpty())
                .isPresent();
    }

    /**
     * Returns why the membership does not allow a member to be stopped even if all others are serving, or empty if no
     * such reason is known.
     */
    private static Optional<String> reasonNotToStop(Endpoint address, Optional<MemberIdentity> membership) {
        return membership
                .filter(members -> !members.canSpareSelf())
                .map(members -> "without " + address + " the others have no quorum" + BY_GROUPS
                        + ". First change the groups and weights so that any one member can be stopped");
    }

    /**
     * Offers to start each member that is not serving. An aborted run may have left such a member down, and only the
     * operator knows which kind of server (Apache ZooKeeper or Zookit) has that member's newest data. If that run has left a
     * standalone server in place of a member, returns the member to its previous server.
     *
     * @return whether at least one member was started and none remains down
     */
    boolean startMissing() {
        boolean started = false;
        for (Endpoint address : addresses) {
            Optional<SrvrResponse> report = environment.status(address);
            if (report.filter(SrvrResponse::isStandalone).isPresent()) {
                if (!mayReplaceStandalone(address)
                        || !restore(address, ServerKind.of(report.orElseThrow()).other())) {
                    return false;
                }
                started = true;
            }
            if (report.isPresent() || environment.mayNotAnswer(address)) {
                continue;
            }
            String answer = environment.choose(
                    address
                            + " is not serving, possibly because an earlier migration was interrupted.\nend: exit; zookit: start"
                            + " Zookit on that member; apache: start Apache ZooKeeper on that member",
                    List.of(EXIT, ZOOKIT, APACHE));
            if (answer.equals(EXIT)
                    || !restore(address, answer.equals(ZOOKIT) ? ServerKind.ZOOKIT : ServerKind.APACHE)) {
                return false;
            }
            started = true;
        }
        return started;
    }

    /**
     * Returns whether to stop a standalone server that runs at a member's address. A mistyped address may belong to an unrelated server, so only the
     * host of a missing member needs no confirmation.
     */
    private boolean mayReplaceStandalone(Endpoint address) {
        Ensemble state = queryEnsemble();
        List<Endpoint> members = addresses.stream()
                .filter(other ->
                        state.report(other).filter(SrvrResponse::isMember).isPresent())
                .toList();
        if (members.isEmpty()) {
            return false;
        }
        environment.print(
                address + STANDALONE + ". Its clients do not see the ensemble's data, so it must be stopped.");
        List<MemberIdentity> identities = members.stream()
                .flatMap(member -> environment.members(member).stream())
                .toList();
        String question = "end: exit; back: stop it, and start the member's previous server";
        return MemberIdentity.isHostOfMissingMember(address.host(), identities)
                || BACK.equals(environment.choose(question, List.of(EXIT, BACK)));
    }

    /**
     * Replaces all members that are not of the target kind.
     *
     * @return whether all members are of that kind at the end
     */
    boolean run(ServerKind target) {
        while (true) {
            Migration migration = new Migration(target);
            try {
                rollout.run(migration);
                environment.print("All members run " + target + ".");
                return true;
            } catch (ToolException failure) {
                boolean lacksClients = migration.awaitsClients;
                environment.print((lacksClients ? "Check your clients: " : "Failed: ") + failure.getMessage() + ".");
                if (!lacksClients && !undoStep(migration)) {
                    return false;
                }
                memberMayBeDown = false;
                String proceed = lacksClients ? CONTINUE : RETRY;
                String answer = environment.choose(
                        "end: exit; %s: %s; back: migrate all members to %s again"
                                .formatted(proceed, lacksClients ? "continue" : "retry", target.other()),
                        List.of(EXIT, proceed, BACK));
                if (!answer.equals(proceed)) {
                    return answer.equals(BACK) && rollBack(target);
                }
            }
        }
    }

    /** Returns the member of a failed step to its previous server, and returns whether that has succeeded. */
    private boolean undoStep(Migration migration) {
        if (migration.maySwitchPasswords && anyHas(PasswordStatus.SECRET)) {
            environment.print(migration.current + " is not rolled back: it has served for so long that the ensemble has"
                    + " switched to secret session passwords. " + PasswordStatus.ROLLBACK_STEP);
            return false;
        }
        return migration.current == null || restore(migration.current, migration.target.other());
    }

    /**
     * Rolls all members back. Returns true only if the operator then resumes the migration and all members end up as
     * the target kind.
     */
    private boolean rollBack(ServerKind target) {
        if (target == ServerKind.ZOOKIT && anyHas(PasswordStatus.SECRET)) {
            environment.print(SESSIONS_EXPIRE);
            if (EXIT.equals(environment.choose("end: exit; back: migrate anyway", List.of(EXIT, BACK)))) {
                return false;
            }
        }
        if (run(target.other())) {
            return false;
        }
        Ensemble state = queryEnsemble();
        return state.reasonToWait().isEmpty() && state.toBecome(target).isEmpty();
    }

    /** The steps of a migration in one direction. */
    private final class Migration implements Rollout.Procedure<Ensemble, Endpoint> {
        private final ServerKind target;

        /** The member whose server is being replaced. */
        private @Nullable Endpoint current;

        /** Whether that member is the last one, after which the ensemble switches to secret session passwords. */
        private boolean maySwitchPasswords;

        /** Whether that member has been replaced, and only its clients have yet to return. */
        private boolean awaitsClients;

        Migration(ServerKind target) {
            this.target = target;
        }

        @Override
        public Ensemble awaitReady() {
            current = null;
            maySwitchPasswords = false;
            awaitAllServing();
            Ensemble state = rollout.awaitCatchUp("all members have the same data", this, addresses);
            if (target == ServerKind.APACHE && pending(state).size() == addresses.size()) {
                rollout.await("all clients have public session passwords", _ -> !anyHas(PasswordStatus.REVERTING));
            }
            // A member may have failed during these waits.
            return awaitAllServing();
        }

        private Ensemble awaitAllServing() {
            return rollout.await(
                    "all members are serving", state -> state.reasonToWait().isEmpty());
        }

        @Override
        public List<Endpoint> pending(Ensemble state) {
            return state.toBecome(target);
        }

        @Override
        public void replace(Endpoint address, Ensemble before) {
            current = address;
            maySwitchPasswords =
                    target == ServerKind.ZOOKIT && pending(before).size() == 1 && !anyHas(PasswordStatus.SECRET);
            Optional<MemberIdentity> membership = environment.members(address);
            Optional<String> reason = reasonNotToStop(address, membership)
                    .or(() -> reasonToConvert(List.of(address), target))
                    .or(() -> reasonToAdmit(target));
            if (reason.isPresent()) {
                throw refusal(reason.get());
            }
            boolean votes = before.report(address).filter(SrvrResponse::votes).isPresent();
            environment.print("Stopping %s. %d of %d voters keep serving, and %s."
                    .formatted(
                            address,
                            before.voters() - (votes ? 1 : 0),
                            before.voters(),
                            hasGroups(membership) ? "have a quorum" + BY_GROUPS : "the quorum is " + before.quorum()));
            environment.checkInterruption(false);
            memberMayBeDown = true;
            stop(address, target.other());
            runCommand(Action.START, target, address);
            if (startsStandalone(address, target)) {
                throw refusal(address + STANDALONE);
            }
            if (target == ServerKind.APACHE) {
                requireSameVoters(address, membership);
            }
            memberMayBeDown = false;
        }

        @Override
        public Map<Endpoint, Long> zxids(Ensemble state) {
            return state.zxids();
        }

        /** Waits for 90% of the earlier number of client connections, because some clients may have exited. */
        @Override
        public void finish(Endpoint address, Ensemble before) {
            environment.print(address + " now runs " + target + ".");
            int earlier = before.connections();
            awaitsClients = true;
            Ensemble state = rollout.await(
                    "the clients have reconnected (" + earlier + " connections before)",
                    each -> each.connections() * 10L >= earlier * 9L);
            awaitsClients = false;
            environment.print("The ensemble has %d client connections (%d before this step)."
                    .formatted(state.connections(), earlier));
        }
    }

    /** Waits until a started server is serving, and returns whether it is standalone. */
    private boolean startsStandalone(Endpoint address, ServerKind kind) {
        Ensemble started = rollout.await(
                address + " serves as " + kind,
                state -> state.report(address)
                        .filter(report -> ServerKind.of(report) == kind && (report.isMember() || report.isStandalone()))
                        .isPresent());
        return started.report(address).filter(SrvrResponse::isStandalone).isPresent();
    }

    private void stop(Endpoint address, ServerKind kind) {
        runCommand(Action.STOP, kind, address);
        // Do not wait for a leader: if another member has failed, the quorum needs this one.
        rollout.await(address + " has stopped", state -> state.report(address).isEmpty());
    }

    /**
     * Requires that a restarted member has the same voters as before. Apache ZooKeeper ignores the membership in Zookit's data. With outdated lines,
     * a minority could form a quorum.
     */
    private void requireSameVoters(Endpoint address, Optional<MemberIdentity> before) {
        Optional<MemberIdentity> after = environment.members(address);
        if (before.isPresent()
                && after.isPresent()
                && !before.get().config().quorum().equals(after.get().config().quorum())) {
            throw refusal(address
                    + " has started with other voters, groups or weights. Put these lines into its configuration: "
                    + String.join(" ", before.get().config().lines()));
        }
    }

    private void runCommand(Action action, ServerKind kind, Endpoint address) {
        int code = environment.run(action, kind, address);
        if (code != 0) {
            throw refusal("the command to " + (action == Action.STOP ? "stop" : "start") + " " + kind + " at " + address
                    + " ended with exit code " + code);
        }
    }

    /** Starts a server of the given kind again, unless one is still serving. */
    private boolean restore(Endpoint address, ServerKind kind) {
        Optional<SrvrResponse> state = environment.status(address);
        if (state.filter(report -> ServerKind.of(report) == kind).isPresent()) {
            return true;
        }
        memberMayBeDown = true;
        try {
            reasonToAdmit(kind).ifPresent(reason -> {
                throw refusal(reason);
            });
            // Stop the other kind of server, because that server may still be starting. The stop command is harmless if
            // that server is not running.
            if (environment.run(Action.STOP, kind.other(), address) != 0) {
                environment.print("Warning: the command to stop " + kind.other() + " at " + address
                        + " failed. Check that it is not running there, also on another port.");
            }
            // Wait for the stop, because two servers running on the same data would corrupt it.
            rollout.await(address + " has stopped", each -> each.report(address).isEmpty());
            runCommand(Action.START, kind, address);
            if (startsStandalone(address, kind)) {
                environment.print(address + STANDALONE + ".");
                stop(address, kind);
                throw refusal("its standalone server was stopped");
            }
            environment.print(address + " runs " + kind + " again.");
            return true;
        } catch (ToolException failure) {
            environment.print(address + " needs manual recovery: " + failure.getMessage() + ".");
            return false;
        } finally {
            memberMayBeDown = false;
        }
    }
}
