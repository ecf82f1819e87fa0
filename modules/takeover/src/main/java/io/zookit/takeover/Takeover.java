package io.zookit.takeover;

import io.zookit.takeover.Site.Action;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Exchanges the members of an ensemble for servers of the other kind. Before each step all members serve, so that the others are a quorum
 * without the one that stops; after it, the member has what the others have and the clients are back. What was done before shows in
 * what the members say: a new run goes on from there, in either direction. One that was ended between the stop and the start of a member leaves it
 * down, and the next one offers to start it.
 */
final class Takeover {
    private static final String AGAIN = "again";
    private static final String BACK = "back";
    private static final String ON = "on";
    private static final String END = "end";
    private static final String ZOOKIT = "zookit";
    private static final String APACHE = "apache";
    private static final String BY_GROUPS = ", by the groups and weights in /zookeeper/config";

    private final List<Place> places;
    private final Site site;
    private final long patienceMillis;

    /** A step that has failed, with the reason. */
    private static final class StepException extends Exception {
        private static final long serialVersionUID = 1;

        StepException(String reason) {
            super(reason);
        }
    }

    /**
     * @param places of all members, observers too
     * @param patienceMillis how long a member may take to stop, to start, or to get the data
     */
    Takeover(List<Place> places, Site site, long patienceMillis) {
        this.places = places;
        this.site = site;
        this.patienceMillis = patienceMillis;
    }

    private Ensemble look() {
        return Ensemble.look(places, site::ask);
    }

    /**
     * Says what would change.
     *
     * @return whether the exchange can begin now
     */
    boolean plan(Kind target) {
        Ensemble now = look();
        site.say("The ensemble:\n" + now.table());
        Map<Place, Optional<Membership>> told = new LinkedHashMap<>();
        for (Place place : places) {
            told.put(place, now.report(place).isPresent() ? site.members(place) : Optional.empty());
        }
        // Who is not named would be counted neither for the quorum nor for the exchange.
        Optional<String> reason = Membership.flaw(told).or(now::reasonToWait).or(() -> now.toBecome(target).stream()
                .flatMap(place -> reasonToKeep(place, told.getOrDefault(place, Optional.empty())).stream())
                .findFirst());
        if (reason.isPresent()) {
            site.say("Nothing can be exchanged now: " + reason.get() + ".");
            return false;
        }
        List<Place> next = now.toBecome(target);
        if (next.isEmpty()) {
            site.say("All members are servers of " + target + ".");
            return true;
        }
        site.say("To become servers of " + target + ", one after the other: "
                + String.join(", ", next.stream().map(Place::toString).toList()) + ".\n"
                + (told.values().stream().anyMatch(Takeover::hasGroups)
                        ? "During each step the others have a quorum" + BY_GROUPS + "."
                        : "The quorum is " + now.quorum() + " of " + now.voters() + " voters, and " + (now.voters() - 1)
                                + " serve during each step.")
                + " When the leader is exchanged, another member leads.");
        return true;
    }

    /**
     * Runs the check command for every member that is to become a Zookit server.
     *
     * @return whether all checks passed
     */
    boolean checkConfigurations() {
        List<String> failed = new ArrayList<>();
        for (Place place : look().toBecome(Kind.ZOOKIT)) {
            site.say("Checking the configuration of " + place + ".");
            int code = site.run(Action.CHECK, Kind.ZOOKIT, place);
            if (code != 0) {
                failed.add(place + " (exit code " + code + ")");
            }
        }
        if (!failed.isEmpty()) {
            site.say("The check failed for " + String.join(", ", failed)
                    + ". No member was stopped. Fix the findings above and run this command again.");
        }
        return failed.isEmpty();
    }

    private static boolean hasGroups(Optional<Membership> told) {
        return told.filter(members -> members.quorum().areGroupsGiven()).isPresent();
    }

    /** Why a member cannot be stopped though all others serve; nothing when it can, as far as it tells. */
    private static Optional<String> reasonToKeep(Place place, Optional<Membership> told) {
        return told.filter(members -> !members.canSpareSelf())
                .map(members -> "without " + place + " the others have no quorum" + BY_GROUPS
                        + ". Change these first, so that each member can be spared");
    }

    /**
     * Offers to start each member that does not serve: an exchange that was ended between its stop and its start has left it so, and only the operator
     * knows which server has its newest data.
     *
     * @return whether one was started, and none is left
     */
    boolean startMissing() {
        boolean started = false;
        for (Place place : places) {
            if (site.ask(place).isPresent() || site.mayNotAnswer(place)) {
                continue;
            }
            String answer = site.choose(
                    place + " does not serve. An exchange that was ended before its last step leaves a member so.\n"
                            + "end: stop here; zookit: start a server of Zookit there; apache: start one of Apache ZooKeeper",
                    List.of(END, ZOOKIT, APACHE));
            if (answer.equals(END) || !restore(place, answer.equals(ZOOKIT) ? Kind.ZOOKIT : Kind.APACHE)) {
                return false;
            }
            started = true;
        }
        return started;
    }

    /**
     * Exchanges all members that are not of a kind yet.
     *
     * @return whether all are of that kind in the end
     */
    boolean run(Kind target) {
        while (true) {
            Place next = null;
            try {
                Ensemble now = awaitAll();
                List<Place> left = now.toBecome(target);
                if (left.isEmpty()) {
                    site.say("All members are servers of " + target + ".");
                    return true;
                }
                next = left.get(0);
                exchange(next, target, now);
                if (!clientsAreBack(now.connections())) {
                    String answer = site.choose("end: stop here; on: go on; " + back(target), List.of(END, ON, BACK));
                    if (!answer.equals(ON)) {
                        return answer.equals(BACK) && hasTurnedRoundTwice(target);
                    }
                }
            } catch (StepException failure) {
                site.say("Failed: " + failure.getMessage() + ".");
                if (next != null && !restore(next, target.other())) {
                    return false;
                }
                String answer =
                        site.choose("end: stop here; again: try once more; " + back(target), List.of(END, AGAIN, BACK));
                if (!answer.equals(AGAIN)) {
                    return answer.equals(BACK) && hasTurnedRoundTwice(target);
                }
            }
        }
    }

    /** Leads all members back. They are of the wanted kind in the end only if the operator has changed the direction once more. */
    private boolean hasTurnedRoundTwice(Kind target) {
        if (run(target.other())) {
            return false;
        }
        Ensemble now = look();
        return now.reasonToWait().isEmpty() && now.toBecome(target).isEmpty();
    }

    private static String back(Kind target) {
        return "back: make all members servers of " + target.other() + " again";
    }

    private void exchange(Place place, Kind target, Ensemble before) throws StepException {
        Optional<Membership> told = site.members(place);
        Optional<String> reason = reasonToKeep(place, told);
        if (reason.isPresent()) {
            throw new StepException(reason.get());
        }
        boolean votes = before.report(place).filter(Report::votes).isPresent();
        site.say("%s stops. After this step %d of %d voters serve, and %s."
                .formatted(
                        place,
                        before.voters() - (votes ? 1 : 0),
                        before.voters(),
                        hasGroups(told) ? "have a quorum" + BY_GROUPS : "the quorum is " + before.quorum()));
        command(Action.STOP, target.other(), place);
        await(
                place + " has stopped, and another member leads",
                now -> now.report(place).isEmpty() && now.isLed());
        command(Action.START, target, place);
        await(place + " serves as " + target, now -> now.report(place)
                .filter(report -> report.kind() == target && report.isMember())
                .isPresent());
        long newest = look().newestZxid();
        await(place + " has what the others have", now -> now.has(place, newest));
        site.say(place + " is a server of " + target + ".");
    }

    /** Clients that lost their connection find another member; some may have ended meanwhile. */
    private boolean clientsAreBack(int before) {
        try {
            Ensemble now = await(
                    "the clients are back, " + before + " connections before",
                    each -> each.connections() * 10L >= before * 9L);
            site.say("The members have " + now.connections() + " connections of clients, " + before + " before.");
            return true;
        } catch (StepException late) {
            site.say("Look at your clients: " + late.getMessage() + ".");
            return false;
        }
    }

    private void command(Action action, Kind kind, Place place) throws StepException {
        int code = site.run(action, kind, place);
        if (code != 0) {
            throw new StepException("the command to " + (action == Action.STOP ? "stop" : "start") + " " + kind + " at "
                    + place + " ended with exit code " + code);
        }
    }

    private Ensemble awaitAll() throws StepException {
        Ensemble now = await("all members serve", each -> each.reasonToWait().isEmpty());
        long newest = now.newestZxid();
        return await(
                "all members have the same data",
                each -> each.reasonToWait().isEmpty() && places.stream().allMatch(place -> each.has(place, newest)));
    }

    private Ensemble await(String what, Predicate<Ensemble> holds) throws StepException {
        long end = site.nowMillis() + patienceMillis;
        while (true) {
            Ensemble now = look();
            if (holds.test(now)) {
                return now;
            }
            if (site.nowMillis() >= end) {
                throw new StepException("in vain waited until " + what + "; the members now:\n" + now.table());
            }
            site.pause();
        }
    }

    /** Puts a server of the kind that was there back, unless it still serves. */
    private boolean restore(Place place, Kind kind) {
        Optional<Report> now = site.ask(place);
        if (now.filter(report -> report.kind() == kind).isPresent()) {
            return true;
        }
        try {
            // It may have begun to start; if it has not, there is nothing to stop.
            site.run(Action.STOP, kind.other(), place);
            // Two servers on the same data would damage it.
            await(place + " has stopped", each -> each.report(place).isEmpty());
            command(Action.START, kind, place);
            await(place + " serves as " + kind, each -> each.report(place)
                    .filter(report -> report.kind() == kind)
                    .isPresent());
            site.say(place + " is a server of " + kind + " again.");
            return true;
        } catch (StepException failure) {
            site.say(place + " needs your help: " + failure.getMessage() + ".");
            return false;
        }
    }
}
