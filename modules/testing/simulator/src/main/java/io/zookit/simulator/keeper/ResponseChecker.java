package io.zookit.simulator.keeper;

import static io.zookit.simulator.keeper.KeeperChecker.expect;

import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.model.Permissions;
import io.zookit.simulator.keeper.KeeperRequest.Batch;
import io.zookit.simulator.keeper.KeeperRequest.Children;
import io.zookit.simulator.keeper.KeeperRequest.Get;
import io.zookit.simulator.keeper.KeeperRequest.Operation;
import io.zookit.wire.JuteReader;
import io.zookit.wire.WireFormatException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks the responses and watch events of one connection against the model (invariant I30). A response must match the
 * tree at its zxid, and must be preceded by exactly the events that the transactions up to that zxid trigger.
 */
public final class ResponseChecker {
    private final KeeperChecker model;
    private final long sessionId;
    private final Id identity;
    /** The watched paths, each with the name of the operation that set the watch. */
    private final Map<String, String> dataWatches = new HashMap<>();

    private final Map<String, String> childWatches = new HashMap<>();
    private final List<Change> events = new ArrayList<>();
    private final boolean relayed;
    /** The paths of watches that ended without an event for lack of permission. A move restores them, so their events are not checked. */
    private final Set<String> uncertain = new HashSet<>();

    private long lastZxid;

    /** Creates the checker for a connection that has received the feature flags. */
    public ResponseChecker(KeeperChecker model, long sessionId, Id identity, boolean relayed) {
        this.relayed = relayed;
        this.model = model;
        this.sessionId = sessionId;
        this.identity = identity;
    }

    /** Records a watch event. */
    public void notified(JuteReader body) {
        Change.Kind kind = switch (body.readInt()) {
            case 1 -> Change.Kind.CREATED;
            case 2 -> Change.Kind.DELETED;
            case 3 -> Change.Kind.DATA_CHANGED;
            case 4 -> Change.Kind.CHILDREN_CHANGED;
            default -> throw new WireFormatException("unknown event type");
        };
        body.readInt();
        events.add(new Change(kind, body.readRequiredString()));
    }

    /** Checks the response to the oldest outstanding request. */
    public void responded(KeeperRequest request, int xid, long zxid, int error, JuteReader body) {
        expect(Math.max(lastZxid, zxid), zxid, "zxid", request);
        Set<String> denied = new HashSet<>();
        expect(certain(fireWatches(zxid, denied)), certain(events), "events before the response", request);
        uncertain.addAll(denied);
        events.clear();
        lastZxid = zxid;
        ReadModel reads = new ReadModel(model.at(zxid), identity);
        if (request.isWrite()) {
            String bytes = HexFormat.of().formatHex(body.readRaw(body.remaining()));
            expect(model.response(sessionId, xid), new KeeperChecker.Response(zxid, error, bytes), "response", request);
        } else if (request instanceof Batch batch) {
            expect(0, error, "error", request);
            for (KeeperRequest part : batch.parts()) {
                PartHeader header = PartHeader.read(body);
                Operation type = part.type() == Operation.FILTERED_LIST ? Operation.GET_CHILDREN2 : part.type();
                expect(new PartHeader(type.opcode(), false, header.error()), header, "header", part);
                checkRead(reads, part, true, header.error(), body);
            }
            expect(PartHeader.END, PartHeader.read(body), "last header", request);
        } else {
            checkRead(reads, request, false, error, body);
        }
        expect(0, body.remaining(), "number of trailing bytes", request);
    }

    private List<Change> certain(List<Change> all) {
        return all.stream().filter(event -> !uncertain.contains(event.path())).toList();
    }

    private void checkRead(ReadModel reads, KeeperRequest request, boolean isPart, int error, JuteReader body) {
        ErrorCode expected = reads.error(request);
        expect(expected.code(), error, "error", request);
        model.covered(request, isPart, expected.name());
        boolean succeeded = expected == ErrorCode.OK;
        if (succeeded) {
            reads.checkBody(request, body);
        }
        String origin = request.type() + (isPart ? " part" : " alone");
        if (request instanceof Children list && list.watch() && succeeded) {
            childWatches.put(list.path(), origin);
        } else if (request instanceof Get get
                && get.watch()
                && (succeeded || (get.type() == Operation.EXISTS && expected == ErrorCode.NO_NODE))) {
            dataWatches.put(get.path(), origin);
        }
    }

    /** Removes the watches that fire up to a zxid, and returns the events that the client must receive. */
    private List<Change> fireWatches(long zxid, Set<String> denied) {
        List<Change> expected = new ArrayList<>();
        for (KeeperChecker.Commit commit : model.between(lastZxid, zxid)) {
            for (KeeperChecker.Trigger trigger : commit.triggers()) {
                Change.Kind kind = trigger.event().kind();
                String path = trigger.event().path();
                String data = kind == Change.Kind.CHILDREN_CHANGED ? null : dataWatches.remove(path);
                String children = kind == Change.Kind.CHILDREN_CHANGED || kind == Change.Kind.DELETED
                        ? childWatches.remove(path)
                        : null;
                String origin = data == null ? children : data;
                if (denied.contains(path)) {
                    uncertain.add(path);
                }
                if (origin != null && trigger.node().allows(identity, Permissions.READ)) {
                    expected.add(trigger.event());
                    model.covered(origin + " WATCH_FIRED");
                } else if (origin != null && relayed) {
                    denied.add(path);
                }
            }
        }
        return expected;
    }
}
