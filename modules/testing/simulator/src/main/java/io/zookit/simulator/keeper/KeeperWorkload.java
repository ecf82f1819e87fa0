package io.zookit.simulator.keeper;

import static io.zookit.simulator.keeper.KeeperRequest.ANY;

import io.zookit.model.Acl;
import io.zookit.model.Id;
import io.zookit.model.Permissions;
import io.zookit.model.Stat;
import io.zookit.model.TxnHeader;
import io.zookit.model.ZnodePath;
import io.zookit.simulator.keeper.KeeperRequest.Filter;
import io.zookit.simulator.keeper.KeeperRequest.Operation;
import io.zookit.simulator.world.RandomStream;
import java.util.ArrayList;
import java.util.List;

/**
 * Generates the requests of one client. All clients work on one small subtree, so their requests conflict.
 *
 * <p>Arguments are chosen from a prediction: the newest committed tree plus the client's outstanding writes. Many
 * requests therefore succeed only if the server takes uncommitted proposals and earlier operations of a multi into
 * account.
 */
public final class KeeperWorkload {
    private static final String TOP = "/t";
    private static final List<String> NAMES = List.of("a", "b", "c");
    private static final int PATH_LENGTH_MAX = "/t/a/a/a".length();
    private static final int PARTS_MAX = 5;
    private static final long UNLIMITED = 0xFFFF_FFFFL;

    /**
     * The write operations to choose from. Creates are listed more often, so that the tree grows between recursive
     * removes.
     */
    private static final List<Operation> WRITES = List.of(
            Operation.CREATE,
            Operation.CREATE,
            Operation.CREATE_IF_NOT_EXISTS,
            Operation.CREATE_IF_NOT_EXISTS,
            Operation.CREATE_IF_NOT_EXISTS,
            Operation.CREATE_IF_NOT_EXISTS,
            Operation.SET_DATA,
            Operation.DELETE,
            Operation.TRY_REMOVE,
            Operation.REMOVE_RECURSIVE);

    private static final List<Operation> CONDITIONS = List.of(Operation.CHECK_NOT_EXISTS, Operation.CHECK_STAT);
    private static final List<Operation> LISTS =
            List.of(Operation.FILTERED_LIST, Operation.LIST_WITH_STAT_AND_DATA, Operation.LIST_RECURSIVE);
    private static final List<Operation> STANDARD_READS =
            List.of(Operation.EXISTS, Operation.GET_DATA, Operation.GET_CHILDREN, Operation.GET_CHILDREN2);

    private final KeeperChecker model;
    private final RandomStream random;
    private final Id identity;
    private final Id reader;
    private ModelTree predicted = new ModelTree();
    private int values;

    /**
     * Creates a workload.
     *
     * @param reader an identity that has read permission in every generated ACL, so that a change stream sees the whole
     *     subtree
     */
    public KeeperWorkload(KeeperChecker model, RandomStream random, Id identity, Id reader) {
        this.model = model;
        this.random = random;
        this.identity = identity;
        this.reader = reader;
    }

    /**
     * Returns the next request.
     *
     * @param pipelined whether earlier requests are outstanding
     */
    public KeeperRequest next(long sessionId, boolean pipelined) {
        if (!pipelined) {
            predicted = model.latest().copy();
        }
        int roll = random.below(100);
        if (roll < 30) {
            KeeperRequest write = request(random.of(WRITES));
            predict(sessionId, write);
            return write;
        } else if (roll < 55) {
            return multi(sessionId);
        } else if (roll < 85) {
            return request(random.of(roll < 67 ? CONDITIONS : LISTS));
        }
        List<KeeperRequest> parts = new ArrayList<>();
        for (int i = random.below(PARTS_MAX); i >= 0; i--) {
            parts.add(request(random.of(random.coin() ? LISTS : STANDARD_READS)));
        }
        return new KeeperRequest.Batch(Operation.MULTI_READ, parts);
    }

    private KeeperRequest multi(long sessionId) {
        ModelTree before = predicted.copy();
        boolean fails = false;
        List<KeeperRequest> parts = new ArrayList<>();
        for (long count = random.between(1, PARTS_MAX); parts.size() < count; ) {
            KeeperRequest part =
                    request(random.percent(5) ? Operation.CHECK : random.of(random.percent(30) ? CONDITIONS : WRITES));
            boolean succeeds = predict(sessionId, part);
            // Discard most operations that are predicted to fail; otherwise long multis would rarely commit.
            if (succeeds || random.percent(35)) {
                parts.add(part);
                fails |= !succeeds;
            }
        }
        predicted = fails ? before : predicted;
        return new KeeperRequest.Batch(Operation.MULTI, parts);
    }

    /**
     * Applies a write to the predicted tree. The write's zxid and time are not known yet, so a later check-stat
     * operation uses wildcards for those fields.
     */
    private boolean predict(long sessionId, KeeperRequest write) {
        return !new WriteModel(predicted, identity, new TxnHeader(sessionId, 0, ANY, ANY))
                .execute(write)
                .failed();
    }

    private KeeperRequest request(Operation type) {
        boolean creates = type == Operation.CREATE || type == Operation.CREATE_IF_NOT_EXISTS;
        String path = path(creates ? 80 : 15);
        boolean watch = random.coin();
        Filter filter = random.of(List.of(Filter.values()));
        return switch (type) {
            case CREATE, CREATE_IF_NOT_EXISTS -> {
                boolean isTop = path.equals(TOP);
                boolean sequential = type == Operation.CREATE_IF_NOT_EXISTS && random.percent(4);
                yield new KeeperRequest.Create(
                        type, path, value(), isTop ? Acl.OPEN_UNSAFE : acl(), !isTop && random.percent(20), sequential);
            }
            case SET_DATA -> new KeeperRequest.SetData(path, value());
            case DELETE, TRY_REMOVE, CHECK, CHECK_NOT_EXISTS -> new KeeperRequest.Versioned(type, path, version(path));
            case CHECK_STAT -> new KeeperRequest.CheckStat(path, version(path), stat(path));
            case REMOVE_RECURSIVE ->
                new KeeperRequest.Recursive(type, random.percent(10) ? ZnodePath.ROOT : path, limit(path));
            case LIST_RECURSIVE -> new KeeperRequest.Recursive(type, path, limit(path));
            case EXISTS, GET_DATA -> new KeeperRequest.Get(type, path, watch);
            case GET_CHILDREN, GET_CHILDREN2 -> new KeeperRequest.Children(type, path, watch, Filter.ALL, false, false);
            case FILTERED_LIST -> new KeeperRequest.Children(type, path, watch, filter, false, false);
            case LIST_WITH_STAT_AND_DATA ->
                new KeeperRequest.Children(type, path, watch, filter, random.coin(), random.coin());
            case MULTI, MULTI_READ -> throw new IllegalArgumentException("Not a single operation: " + type);
        };
    }

    /** Returns the path of a predicted znode or, with the given probability, a path one or two levels below it. */
    private String path(int belowPercent) {
        List<String> existing = predicted.descendants(ZnodePath.ROOT);
        String path = existing.isEmpty() || random.percent(10) ? TOP : random.of(existing);
        if (!existing.isEmpty() && random.percent(belowPercent)) {
            for (int i = random.percent(15) ? 2 : 1; i > 0 && path.length() < PATH_LENGTH_MAX; i--) {
                path = ZnodePath.child(path, random.of(NAMES));
            }
        }
        return path;
    }

    /** Returns the open ACL, or one that denies other clients one permission. */
    private List<Acl> acl() {
        if (random.percent(70)) {
            return Acl.OPEN_UNSAFE;
        }
        int denied = random.of(List.of(Permissions.READ, Permissions.CREATE, Permissions.DELETE));
        return List.of(
                new Acl(Permissions.ALL, identity),
                new Acl(Permissions.READ, reader),
                new Acl(Permissions.ALL & ~denied, Id.ANYONE));
    }

    private int version(String path) {
        ModelTree.Node node = predicted.find(path);
        return node == null || random.coin() ? ANY : node.stat().version() + (random.percent(30) ? 1 : 0);
    }

    /** Returns no limit, zero, or a limit close to the size of the subtree. */
    private long limit(String path) {
        int roll = random.below(10);
        return roll < 3
                ? UNLIMITED
                : roll < 4 ? 0 : Math.max(0, predicted.descendants(path).size() + random.between(-2, 2));
    }

    /** Returns the predicted stat with some wildcards, and sometimes with one wrong field. */
    private Stat stat(String path) {
        ModelTree.Node node = predicted.find(path);
        long[] fields = WriteModel.fields((node == null ? predicted.get(ZnodePath.ROOT) : node).stat());
        for (int i = 0; i < fields.length; i++) {
            fields[i] = random.percent(30) ? ANY : fields[i];
        }
        if (random.percent(30)) {
            fields[random.below(fields.length)]++;
        }
        return new Stat(
                fields[0],
                fields[1],
                fields[2],
                fields[3],
                (int) fields[4],
                (int) fields[5],
                (int) fields[6],
                fields[7],
                (int) fields[8],
                (int) fields[9],
                fields[10]);
    }

    private String value() {
        return random.percent(10) ? "" : identity.id() + ":" + values++;
    }
}
