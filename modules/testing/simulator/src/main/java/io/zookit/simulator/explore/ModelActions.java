package io.zookit.simulator.explore;

import io.zookit.simulator.explore.Action.Kind;
import io.zookit.simulator.explore.ModelLink.End;
import io.zookit.simulator.explore.ModelLink.Item;
import io.zookit.wire.PeerState;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Enumerates the possible next events in a {@link ModelEnsemble}, both normal events and faults. */
final class ModelActions {
    private final ModelEnsemble world;

    ModelActions(ModelEnsemble world) {
        this.world = world;
    }

    /** Returns the possible normal events in their default order. */
    List<Action> usual() {
        List<Action> actions = new ArrayList<>();
        world.links().forEach((number, link) -> {
            for (int end = 0; end < 2; end++) {
                if (isReady(link, end)) {
                    boolean reads =
                            link.next(end) instanceof Item.LogToRead || link.next(end) instanceof Item.SnapshotToRead;
                    actions.add(new Action(reads ? Kind.READ : Kind.DELIVER, number, end));
                }
            }
        });
        for (ModelServer server : world.servers()) {
            if (server.isUp() && server.dial() != null) {
                actions.add(new Action(Kind.DIAL, (int) server.id(), 0));
            }
        }
        addElections(actions);
        for (ModelServer server : world.servers()) {
            if (server.isUp()
                    && !server.disk().pending().isEmpty()
                    && !server.disk().isHeld()
                    && !world.isSlow(server)) {
                actions.add(new Action(Kind.DISK, (int) server.id(), 0));
            }
        }
        for (ModelServer server : world.servers()) {
            if (server.isUp() && server.role() == PeerState.LEADING && !world.isWritten()) {
                actions.add(new Action(Kind.PROPOSE, (int) server.id(), 0));
            }
        }
        return actions;
    }

    private void addElections(List<Action> actions) {
        for (int one = 1; one <= ModelEnsemble.SERVERS; one++) {
            for (int other = 1; other <= ModelEnsemble.SERVERS; other++) {
                if (one < other && !world.isLinked(one, other) && world.reach(one, other)) {
                    actions.add(new Action(Kind.LINK, one, other));
                } else if (world.hasVote(one, other)) {
                    actions.add(new Action(Kind.VOTE, one, other));
                }
            }
        }
    }

    private boolean isReady(ModelLink link, int number) {
        End end = link.end(number);
        Item next = link.next(number);
        if (next == null || !end.isOpen() || end.isHeld()) {
            return false;
        }
        return end.snapshot() != ModelLink.Snapshot.STORED || next instanceof Item.Closed;
    }

    /** Returns the event to run when no other is pending, or {@code null} if the ensemble has converged. */
    @Nullable
    Action last() {
        if (anyHeld()) {
            return new Action(Kind.RELEASE, 0, 0);
        }
        for (ModelServer server : world.servers()) {
            if (!server.isUp()) {
                return new Action(Kind.RESTART, (int) server.id(), 0);
            }
        }
        if (world.isolated() != 0) {
            return new Action(Kind.HEAL, 0, 0);
        }
        for (ModelServer server : world.servers()) {
            if (world.isSlow(server)) {
                return new Action(Kind.DISK, (int) server.id(), 0);
            }
        }
        return isDone() ? null : new Action(Kind.TIME, 0, 0);
    }

    private boolean anyHeld() {
        return world.servers().stream().anyMatch(server -> server.disk().isHeld())
                || world.links().values().stream()
                        .anyMatch(link -> link.end(0).isHeld() || link.end(1).isHeld());
    }

    private boolean isDone() {
        int leaders = 0;
        for (ModelServer server : world.servers()) {
            leaders += server.role() == PeerState.LEADING ? 1 : 0;
            if (server.role() == PeerState.LOOKING
                    || !server.hasApplied(world.rules().committed().size())) {
                return false;
            }
        }
        return leaders == 1 && world.isWritten();
    }

    /** Returns the alternatives to the default event: the other events of {@code usual}, and faults. */
    List<Action> deviations(List<Action> usual, boolean mayCrash, boolean mayIsolate) {
        List<Action> actions = new ArrayList<>();
        for (int i = 0; i < usual.size(); i++) {
            Action action = usual.get(i);
            if (i > 0) {
                actions.add(action);
            }
            if (action.kind() == Kind.DISK) {
                actions.add(new Action(Kind.HOLD_DISK, action.one(), 0));
            } else if (action.kind() == Kind.DELIVER || action.kind() == Kind.READ) {
                actions.add(new Action(Kind.HOLD_LINK, action.one(), action.two()));
            }
        }
        for (ModelServer server : world.servers()) {
            addDeviations(actions, server, mayCrash, mayIsolate);
        }
        if (world.isolated() != 0) {
            actions.add(new Action(Kind.HEAL, 0, 0));
        }
        return actions;
    }

    private void addDeviations(List<Action> actions, ModelServer server, boolean mayCrash, boolean mayIsolate) {
        int id = (int) server.id();
        if (!server.isUp()) {
            actions.add(new Action(Kind.RESTART, id, 0));
            return;
        }
        if (mayCrash) {
            for (int kept = 0; kept <= Math.min(server.disk().unsynced(), ModelEnsemble.LOSES_SENT - 1); kept++) {
                actions.add(new Action(Kind.CRASH, id, kept));
                if (hasSent(id)) {
                    actions.add(new Action(Kind.CRASH, id, kept + ModelEnsemble.LOSES_SENT));
                }
            }
        }
        if (mayIsolate && world.isolated() == 0) {
            actions.add(new Action(Kind.ISOLATE, id, 0));
            actions.add(new Action(Kind.ISOLATE, id, 1));
        }
        if (server.waitMillis() != Long.MAX_VALUE) {
            actions.add(new Action(Kind.EARLY, id, 0));
            actions.add(new Action(Kind.PAUSE, id, 0));
        }
    }

    private boolean hasSent(int id) {
        for (ModelLink link : world.links().values()) {
            for (int end = 0; end < 2; end++) {
                if (link.end(end).server() == id && link.next(1 - end) != null) {
                    return true;
                }
            }
        }
        return false;
    }
}
