package io.zookit.relay;

import static io.zookit.relay.WatchSet.CHILD;
import static io.zookit.relay.WatchSet.DATA;
import static io.zookit.relay.WatchSet.PERSISTENT;
import static io.zookit.relay.WatchSet.RECURSIVE;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.wire.JuteReader;
import io.zookit.wire.KeeperOpCodes;
import io.zookit.wire.WireFormatException;

/** Derives from completed reads which watches the member has set or removed. */
final class WatchRequests {
    /** The watch kinds by the watcher type of a removeWatches request. */
    private static final int[] KINDS_BY_TYPE = {
        0, CHILD, DATA, DATA | CHILD | PERSISTENT | RECURSIVE, PERSISTENT, RECURSIVE
    };

    private WatchRequests() {}

    /**
     * Applies any read but a multiRead.
     *
     * @param fired the watches of a setWatches request that have fired instead of being set
     */
    static void apply(Request request, int error, WatchSet fired, WatchSet watches) {
        int kind = watchKind(request.opcode());
        if (!succeeded(request.opcode(), error) || (kind != 0 && request.isPathWithoutFlag())) {
            return;
        }
        JuteReader body = request.body();
        if (kind != 0) {
            String path = body.readRequiredString();
            if (body.readBoolean()) {
                watches.add(path, kind);
            }
        } else if (request.is(OpCode.ADD_WATCH)) {
            watches.add(body.readRequiredString(), body.readInt() == 0 ? PERSISTENT : RECURSIVE);
        } else if (request.is(OpCode.REMOVE_WATCHES)) {
            watches.remove(body.readRequiredString(), KINDS_BY_TYPE[body.readInt()]);
        } else if (request.restoresWatches()) {
            body.readLong(); // relativeZxid
            // The lists are the data, exists and child watches. setWatches2 adds the persistent and recursive ones.
            int[] listKinds = request.is(OpCode.SET_WATCHES)
                    ? new int[] {DATA, DATA, CHILD}
                    : new int[] {DATA, DATA, CHILD, PERSISTENT, RECURSIVE};
            for (int listKind : listKinds) {
                body.readStrings().stream()
                        .filter(path -> !fired.has(path, listKind))
                        .forEach(path -> watches.add(path, listKind));
            }
        }
    }

    /**
     * Applies a successful multiRead in ClickHouse Keeper's form, whose parts can set watches.
     *
     * @throws WireFormatException if a part has an unknown opcode
     */
    static void applyMultiRead(JuteReader request, JuteReader response, WatchSet watches) {
        // Each part of the request and of the response starts with a multi header: opcode, done flag and error.
        for (int opcode = request.readInt(); !request.readBoolean(); opcode = request.readInt()) {
            request.readInt();
            String path = request.readRequiredString();
            boolean watch = watchKind(opcode) != 0 && request.readBoolean();
            skipArguments(opcode, request);
            response.readInt();
            response.readBoolean();
            int error = response.readInt();
            if (error == 0) {
                skipResult(opcode, response);
            }
            if (watch && succeeded(opcode, error)) {
                watches.add(path, watchKind(opcode));
            }
        }
    }

    private static boolean succeeded(int opcode, int error) {
        return error == 0 || (error == ErrorCode.NO_NODE.code() && opcode == OpCode.EXISTS.code());
    }

    /** Returns the watch kind of a read that starts with a path and a watch flag, or 0 for any other read. */
    private static int watchKind(int opcode) {
        if (opcode == OpCode.EXISTS.code() || opcode == OpCode.GET_DATA.code()) {
            return DATA;
        }
        boolean listsChildren = opcode == OpCode.GET_CHILDREN.code()
                || opcode == OpCode.GET_CHILDREN2.code()
                || opcode == KeeperOpCodes.FILTERED_LIST
                || opcode == KeeperOpCodes.LIST_WITH_DATA;
        return listsChildren ? CHILD : 0;
    }

    private static void skipArguments(int opcode, JuteReader request) {
        switch (opcode) {
            case KeeperOpCodes.FILTERED_LIST -> request.readByte();
            case KeeperOpCodes.LIST_WITH_DATA -> request.readRaw(3);
            case KeeperOpCodes.CHECK_NOT_EXISTS, KeeperOpCodes.LIST_RECURSIVE -> request.readInt();
            case KeeperOpCodes.CHECK_STAT -> {
                request.readInt();
                request.readStat();
            }
            default -> {
                if (watchKind(opcode) == 0) {
                    throw new WireFormatException("a multiRead contains the unknown operation " + opcode);
                }
            }
        }
    }

    private static void skipResult(int opcode, JuteReader response) {
        if (opcode == OpCode.GET_DATA.code()) {
            response.readBuffer();
        } else if (watchKind(opcode) == CHILD || opcode == KeeperOpCodes.LIST_RECURSIVE) {
            skipVector(response, response::readBuffer);
        }
        if (watchKind(opcode) != 0 && opcode != OpCode.GET_CHILDREN.code()) {
            response.readStat();
        }
        if (opcode == KeeperOpCodes.LIST_WITH_DATA) {
            skipVector(response, response::readStat);
            skipVector(response, response::readBuffer);
        }
    }

    private static void skipVector(JuteReader response, Runnable skipElement) {
        for (int left = response.readVectorCount(Integer.BYTES); left > 0; left--) {
            skipElement.run();
        }
    }
}
