package io.zookit.operation;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Map.entry;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.zookit.model.Acl;
import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.model.OpCode;
import io.zookit.model.Permissions;
import io.zookit.model.RestorePaths;
import io.zookit.model.Stat;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.spi.consensus.MembershipAnswer;
import io.zookit.tree.ChildListCache;
import io.zookit.tree.DataTree;
import io.zookit.tree.Outcome;
import io.zookit.tree.PendingTree;
import io.zookit.tree.TreeListener;
import io.zookit.tree.TreeOptions;
import io.zookit.watch.WatchTable;
import io.zookit.watch.WatcherType;
import io.zookit.wire.ChangesRequest;
import io.zookit.wire.ChildPageRequest;
import io.zookit.wire.ControlRequest;
import io.zookit.wire.JuteWriter;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Checks that no operation reveals the contents of a znode to a caller without READ permission.
 *
 * <p>Each request runs against two trees that differ only in the data, children and history of one znode. Without
 * permission, the responses and events must be identical. A new operation or reserved path must be added to
 * {@link #CASES}.
 */
class ReadPermissionTest {
    static final String SECRET = "/secret";
    private static final String CHILD = SECRET + "/new";
    private static final int WRITE_ONLY = Permissions.ALL & ~Permissions.READ;
    private static final int CONTAINER = 4;
    private static final int WITH_TTL = 5;
    private static final long LAST_ZXID = 10;

    private static final Consumer<JuteWriter> ANY_STAT =
            writer -> writer.writeStat(new Stat(-1, -1, -1, -1, -1, -1, -1, -1, -1, -1, -1));

    enum Kind {
        /** Reveals something about the znode, but only to a caller with READ. */
        NEEDS_READ,
        /** Reveals nothing about the znode to any caller. */
        REVEALS_NOTHING,
        /** Needs another permission, and may then return metadata such as the stat, but no data or child names. */
        NEEDS_OTHER_PERMISSION
    }

    record Case(int opcode, Kind kind, String reservedPath, Consumer<JuteWriter> body, boolean extendedForm) {
        Case(int opcode, Kind kind, String reservedPath, Consumer<JuteWriter> body) {
            this(opcode, kind, reservedPath, body, false);
        }
    }

    static final Map<String, Case> CASES = Map.ofEntries(
            plain(OpCode.EXISTS, Kind.NEEDS_READ, read(SECRET)),
            plain(OpCode.GET_DATA, Kind.NEEDS_READ, read(SECRET)),
            plain(OpCode.GET_CHILDREN, Kind.NEEDS_READ, read(SECRET)),
            plain(OpCode.GET_CHILDREN2, Kind.NEEDS_READ, read(SECRET)),
            extended("child page", OpCode.GET_CHILDREN2.code(), Kind.NEEDS_READ, writer -> {
                byte[] body = ChildPageRequest.encode(SECRET, "");
                writer.writeRaw(body, 0, body.length);
            }),
            plain(OpCode.GET_ACL, Kind.NEEDS_READ, fields(SECRET)),
            plain(OpCode.GET_ALL_CHILDREN_NUMBER, Kind.NEEDS_READ, fields(SECRET)),
            plain(OpCode.SET_WATCHES, Kind.NEEDS_READ, fields(2L, 1, SECRET, 1, SECRET, 1, SECRET)),
            plain(
                    OpCode.SET_WATCHES2,
                    Kind.NEEDS_READ,
                    fields(2L, 1, SECRET, 1, SECRET, 1, SECRET, 1, SECRET, 1, SECRET)),
            entry("change stream", new Case(ChangesRequest.NUMBER, Kind.NEEDS_READ, "", fields("/", 0L))),
            part(OpCode.MULTI_READ, OpCode.GET_DATA, Kind.NEEDS_READ, "", read(SECRET)),
            part(OpCode.MULTI_READ, OpCode.GET_CHILDREN, Kind.NEEDS_READ, "", read(SECRET)),
            part(
                    OpCode.MULTI_READ,
                    OpCode.GET_DATA,
                    Kind.NEEDS_READ,
                    RestorePaths.RAW,
                    read(RestorePaths.RAW + SECRET)),
            part(OpCode.MULTI, OpCode.CHECK, Kind.NEEDS_READ, "", fields(SECRET, 0)),
            part(OpCode.MULTI, OpCode.CHECK, Kind.REVEALS_NOTHING, RestorePaths.EPOCH, fields(RestorePaths.EPOCH, 0)),
            part(
                    OpCode.MULTI,
                    OpCode.CHECK,
                    Kind.NEEDS_READ,
                    RestorePaths.CREATED,
                    fields(RestorePaths.CREATED + SECRET, 0)),
            part(OpCode.MULTI, OpCode.SET_DATA, Kind.NEEDS_OTHER_PERMISSION, "", fields(SECRET, "x", -1)),
            part(
                    OpCode.MULTI,
                    OpCode.SET_DATA,
                    Kind.NEEDS_OTHER_PERMISSION,
                    RestorePaths.VERSION,
                    fields(RestorePaths.VERSION + SECRET, "x", 0)),
            part(
                    OpCode.MULTI,
                    OpCode.CREATE,
                    Kind.NEEDS_OTHER_PERMISSION,
                    RestorePaths.COUNTER,
                    create(RestorePaths.COUNTER + CHILD, 0)),
            plain(OpCode.CREATE, Kind.NEEDS_OTHER_PERMISSION, create(CHILD, 0)),
            plain(OpCode.CREATE2, Kind.NEEDS_OTHER_PERMISSION, create(CHILD, 0)),
            plain(OpCode.CREATE_CONTAINER, Kind.NEEDS_OTHER_PERMISSION, create(CHILD, CONTAINER)),
            plain(
                    OpCode.CREATE_TTL,
                    Kind.NEEDS_OTHER_PERMISSION,
                    create(CHILD, WITH_TTL).andThen(fields(1_000L))),
            plain(OpCode.DELETE, Kind.NEEDS_OTHER_PERMISSION, fields(SECRET + "/common", -1)),
            plain(OpCode.SET_DATA, Kind.NEEDS_OTHER_PERMISSION, fields(SECRET, "x", -1)),
            plain(
                    OpCode.SET_ACL,
                    Kind.NEEDS_OTHER_PERMISSION,
                    fields(SECRET, 1, Permissions.ALL, "world", "anyone", -1)),
            extended("FilteredList", 500, Kind.NEEDS_READ, read(SECRET).andThen(bytes(0))),
            extended(
                    "FilteredList with a filter",
                    500,
                    Kind.NEEDS_READ,
                    read(SECRET).andThen(bytes(1))),
            extended("CheckNotExists", 501, Kind.NEEDS_READ, fields(SECRET, 0)),
            extended("CreateIfNotExists", 502, Kind.NEEDS_OTHER_PERMISSION, create(CHILD, 0)),
            extended("RemoveRecursive", 503, Kind.NEEDS_OTHER_PERMISSION, fields(SECRET, 100)),
            extended("CheckStat", 504, Kind.NEEDS_READ, fields(SECRET, 0).andThen(ANY_STAT)),
            extended("TryRemove", 505, Kind.NEEDS_OTHER_PERMISSION, fields(SECRET + "/common", -1)),
            extended(
                    "List with stats and data",
                    506,
                    Kind.NEEDS_READ,
                    read(SECRET).andThen(bytes(0, 1, 1))),
            extended(
                    "List of the parent with data",
                    506,
                    Kind.NEEDS_READ,
                    read("/").andThen(bytes(0, 1, 1))),
            extended("ListRecursive", 507, Kind.NEEDS_READ, fields(SECRET, 100)),
            extended("ListRecursive of the parent", 507, Kind.NEEDS_READ, fields("/", 100)),
            extendedPart(OpCode.MULTI, 501, fields(SECRET, 0)),
            extendedPart(OpCode.MULTI, 504, fields(SECRET, 0).andThen(ANY_STAT)),
            extendedPart(OpCode.MULTI_READ, OpCode.EXISTS.code(), read(SECRET)),
            extendedPart(OpCode.MULTI_READ, OpCode.GET_DATA.code(), read(SECRET)),
            extendedPart(OpCode.MULTI_READ, OpCode.GET_CHILDREN2.code(), read(SECRET)),
            extendedPart(OpCode.MULTI_READ, 506, read(SECRET).andThen(bytes(0, 1, 1))),
            entry(
                    "member control",
                    new Case(ControlRequest.NUMBER, Kind.REVEALS_NOTHING, "", fields(ControlRequest.DRAIN, 0L))),
            plain(OpCode.RECONFIG, Kind.REVEALS_NOTHING, fields("", "", "", -1L)),
            plain(OpCode.CLOSE_SESSION, Kind.REVEALS_NOTHING, fields()),
            plain(OpCode.SYNC, Kind.REVEALS_NOTHING, fields(SECRET)),
            plain(OpCode.PING, Kind.REVEALS_NOTHING, fields()),
            plain(OpCode.ADD_WATCH, Kind.REVEALS_NOTHING, fields(SECRET, 1)),
            plain(OpCode.CHECK_WATCHES, Kind.REVEALS_NOTHING, fields(SECRET, WatcherType.ANY.code())),
            plain(OpCode.REMOVE_WATCHES, Kind.REVEALS_NOTHING, fields(SECRET, WatcherType.ANY.code())),
            plain(OpCode.GET_EPHEMERALS, Kind.REVEALS_NOTHING, fields("/")),
            plain(OpCode.WHO_AM_I, Kind.REVEALS_NOTHING, fields()),
            plain(OpCode.SASL, Kind.REVEALS_NOTHING, fields("token")));

    private static final Operations OPERATIONS = new Operations(MemberControl.NONE, InstalledExtensions.load());

    @Test
    void everyOperationIsClassified() {
        Set<Integer> served = IntStream.concat(
                        IntStream.rangeClosed(Short.MIN_VALUE, Short.MAX_VALUE), IntStream.of(ChangesRequest.NUMBER))
                .filter(opcode -> OPERATIONS.find(opcode) != null)
                .boxed()
                .collect(Collectors.toCollection(TreeSet::new));
        assertEquals(served, CASES.values().stream().map(Case::opcode).collect(Collectors.toCollection(TreeSet::new)));
    }

    @Test
    void everyReservedPathIsClassified() throws IllegalAccessException {
        Set<String> reserved = new TreeSet<>();
        for (Field field : RestorePaths.class.getFields()) {
            if (field.get(null) instanceof String path && !path.equals(RestorePaths.ROOT)) {
                reserved.add(path);
            }
        }
        assertEquals(
                reserved,
                CASES.values().stream()
                        .map(Case::reservedPath)
                        .filter(path -> !path.isEmpty())
                        .collect(Collectors.toSet()));
    }

    @Test
    void aCallerWithoutPermissionsCannotDistinguishTheTrees() {
        CASES.forEach((name, each) -> assertEquals(run(each, 0, false), run(each, 0, true), name));
    }

    @Test
    void noOtherPermissionRevealsDataOrChildNames() {
        CASES.forEach((name, each) -> {
            String seen = run(each, WRITE_ONLY, true);
            assertFalse(seen.contains("hidden"), name);
            // ADMIN suffices for getACL, which also returns the stat.
            if (each.kind() != Kind.NEEDS_OTHER_PERMISSION && each.opcode() != OpCode.GET_ACL.code()) {
                assertEquals(run(each, WRITE_ONLY, false), seen, name);
            }
        });
    }

    /** Guards the other tests against requests that pass only because they are malformed or miss the znode. */
    @Test
    void everyRequestBehavesAsClassified() {
        CASES.forEach((name, each) -> {
            String seen = run(each, Permissions.ALL, true);
            assertFalse(seen.startsWith(ErrorCode.MARSHALLING_ERROR.name()), name);
            switch (each.kind()) {
                case NEEDS_READ -> assertNotEquals(run(each, Permissions.ALL, false), seen, name);
                case REVEALS_NOTHING -> assertEquals(run(each, Permissions.ALL, false), seen, name);
                case NEEDS_OTHER_PERMISSION -> assertNotEquals(run(each, 0, true), run(each, WRITE_ONLY, true), name);
            }
        });
    }

    /** Runs a request against a new tree, and returns everything that the caller receives. */
    static String run(Case each, int permissions, boolean changed) {
        return run(
                each,
                tree(List.of(new Acl(permissions, Id.ANYONE)), changed),
                new AccessControl(Map.of(), Map.of(), false));
    }

    static Request decode(Case each) {
        JuteWriter body = new JuteWriter(64);
        each.body().accept(body);
        return Request.decode(
                Objects.requireNonNull(
                        each.extendedForm() ? OPERATIONS.findExtended(each.opcode()) : OPERATIONS.find(each.opcode())),
                1,
                ByteBuffer.wrap(body.toByteArray()),
                0,
                false);
    }

    static String run(Case each, DataTree tree, AccessControl access) {
        Request request = decode(each);
        RequestLimits limits =
                new RequestLimits(0, 0, false, WatchLimits.UNLIMITED, MultiReadLimits.UNLIMITED, (limit, what) -> {});
        RecordingCaller caller = new RecordingCaller();
        JuteWriter response = new JuteWriter(64);
        ErrorCode result;
        if (request instanceof WriteRequest<?> write) {
            TxnHeader header = new TxnHeader(caller.sessionId(), 1, LAST_ZXID + 1, 0);
            MemberChange members = (change, zxid) -> new MembershipAnswer.Proposable("members");
            AccessCheck check = new AccessCheck(access, limits.listener());
            Txn txn = write.prepare(
                    new PrepareContext(header, new PendingTree(tree), List.of(), true, true, members, limits, check));
            txn = write.finish(txn);
            Outcome outcome = tree.apply(header, txn, TreeListener.NONE);
            result = outcome.error();
            if (result == ErrorCode.OK) {
                write.writeResponse(txn, outcome, response);
            }
        } else {
            result = ((ReadRequest<?>) request)
                    .respond(
                            new ReadContext(
                                    tree, new ChildListCache(0, 0), new WatchTable<>(0), access, caller, limits),
                            response);
        }
        return result.name() + " " + caller.events + " " + new String(response.toByteArray(), ISO_8859_1);
    }

    static DataTree tree(List<Acl> acl, boolean changed) {
        DataTree tree = new DataTree(new TreeOptions(false, true, 0, 1 << 20));
        apply(tree, changed ? 1 : 0, new Txn.Create(OpCode.CREATE, SECRET, new byte[0], acl, false, 0, -1));
        apply(tree, 2, new Txn.Create(OpCode.CREATE, SECRET + "/common", null, acl, false, 0, -1));
        if (changed) {
            apply(tree, 3, new Txn.SetData(OpCode.SET_DATA, SECRET, "hidden data".getBytes(UTF_8), 1));
            apply(tree, 4, new Txn.Create(OpCode.CREATE, SECRET + "/hidden-name", null, acl, false, 0, -1));
        }
        apply(tree, LAST_ZXID, new Txn.Create(OpCode.CREATE, "/public", null, Acl.OPEN_UNSAFE, false, 0, -1));
        return tree;
    }

    static void apply(DataTree tree, long zxid, Txn txn) {
        assertEquals(
                ErrorCode.OK,
                tree.apply(new TxnHeader(2, 1, zxid, 0), txn, TreeListener.NONE).error());
    }

    private static Map.Entry<String, Case> plain(OpCode code, Kind kind, Consumer<JuteWriter> body) {
        return entry(code.name(), new Case(code.code(), kind, "", body));
    }

    private static Map.Entry<String, Case> part(
            OpCode whole, OpCode part, Kind kind, String reservedPath, Consumer<JuteWriter> body) {
        Consumer<JuteWriter> header = MultiHeader.result(part)::write;
        return entry(
                whole + " " + part + " " + reservedPath,
                new Case(whole.code(), kind, reservedPath, header.andThen(body).andThen(MultiHeader.END::write)));
    }

    private static Map.Entry<String, Case> extended(String name, int opcode, Kind kind, Consumer<JuteWriter> body) {
        return entry(name, new Case(opcode, kind, "", body));
    }

    private static Map.Entry<String, Case> extendedPart(OpCode whole, int part, Consumer<JuteWriter> body) {
        Consumer<JuteWriter> header = new MultiHeader(part, false, -1)::write;
        return entry(
                "extended " + whole + " " + part,
                new Case(
                        whole.code(), Kind.NEEDS_READ, "", header.andThen(body).andThen(MultiHeader.END::write), true));
    }

    private static Consumer<JuteWriter> bytes(int... values) {
        return writer -> Arrays.stream(values).forEach(writer::writeByte);
    }

    private static Consumer<JuteWriter> read(String path) {
        return fields(path).andThen(writer -> writer.writeBoolean(true));
    }

    /** Returns a create request. Its data is the number that the reserved counter path expects. */
    static Consumer<JuteWriter> create(String path, int flags) {
        return fields(path, Integer.BYTES, 100, 1, Permissions.ALL, "world", "anyone", flags);
    }

    /** Returns a body of strings, ints and longs. A list is its size followed by its elements. */
    static Consumer<JuteWriter> fields(Object... values) {
        return writer -> Arrays.stream(values).forEach(value -> {
            if (value instanceof String text) {
                writer.writeString(text);
            } else if (value instanceof Long number) {
                writer.writeLong(number);
            } else {
                writer.writeInt((Integer) value);
            }
        });
    }
}
