package io.zookit.operation;

import static io.zookit.operation.ReadPermissionTest.SECRET;
import static io.zookit.operation.ReadPermissionTest.apply;
import static io.zookit.operation.ReadPermissionTest.create;
import static io.zookit.operation.ReadPermissionTest.decode;
import static io.zookit.operation.ReadPermissionTest.fields;
import static io.zookit.operation.ReadPermissionTest.run;
import static io.zookit.operation.ReadPermissionTest.tree;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.Id;
import io.zookit.model.OpCode;
import io.zookit.model.Permissions;
import io.zookit.model.RestorePaths;
import io.zookit.model.Txn;
import io.zookit.model.ZnodePath;
import io.zookit.operation.ReadPermissionTest.Case;
import io.zookit.operation.ReadPermissionTest.Kind;
import io.zookit.spi.auth.AccessRequest;
import io.zookit.spi.authorization.Authorizer;
import io.zookit.tree.ChildListCache;
import io.zookit.tree.DataTree;
import io.zookit.watch.WatchTable;
import io.zookit.wire.JuteWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/**
 * Checks that an authorizer restricts every operation exactly as an ACL with the same permissions does. The requests are
 * those of {@link ReadPermissionTest}, which fails for an opcode or a reserved path that has none.
 */
class AuthorizerRoutesTest {
    private static final LimitListener IGNORED = (limit, message) -> {};
    private static final Map<String, Case> CASES = withEachWriteInAMulti();

    private static Map<String, Case> withEachWriteInAMulti() {
        Map<String, Case> cases = new TreeMap<>(ReadPermissionTest.CASES);
        ReadPermissionTest.CASES.forEach((name, each) -> {
            Case part = inMulti(each.opcode(), each.kind(), each.body());
            if (decode(part).body() != null) {
                cases.put(name + " in a multi", part);
            }
        });
        return cases;
    }

    private static Case inMulti(int opcode, Kind kind, Consumer<JuteWriter> body) {
        Consumer<JuteWriter> header = new MultiHeader(opcode, false, -1)::write;
        return new Case(OpCode.MULTI.code(), kind, "", header.andThen(body).andThen(MultiHeader.END::write));
    }

    private static Case plain(int opcode, Consumer<JuteWriter> body) {
        return new Case(opcode, Kind.NEEDS_OTHER_PERMISSION, "", body);
    }

    private static AccessControl with(Authorizer authorizer) {
        return new AccessControl(Map.of(), Map.of("test", authorizer), false);
    }

    private static Authorizer granting(String subtree, int permissions) {
        return (identities, request) ->
                !(request.path() + "/").startsWith(subtree + "/") || (permissions & request.permission()) != 0;
    }

    /** Returns a tree in which no ACL restricts anything. */
    private static DataTree openTree() {
        DataTree tree = tree(Acl.OPEN_UNSAFE, true);
        apply(tree, 11, new Txn.SetAcl(ZnodePath.CONFIG, Acl.OPEN_UNSAFE, 1));
        return tree;
    }

    private static boolean isDeniedWithoutTheLeader(Case each, AccessControl access) {
        return decode(each) instanceof WriteRequest<?> write
                && write.denial(new AccessCheck(access, IGNORED), List.of()) != null;
    }

    @Test
    void anAuthorizerHasTheEffectOfAnAclWithAndWithoutSkipAcl() {
        assertTrue(CASES.containsKey("CREATE_TTL in a multi") && CASES.containsKey("RemoveRecursive in a multi"));
        for (int permissions = 0; permissions <= Permissions.ALL; permissions++) {
            Map<String, Authorizer> plugins = Map.of("test", granting(SECRET, permissions));
            for (Map.Entry<String, Case> each : CASES.entrySet()) {
                // The response to getACL contains the ACL, which differs. Whether it succeeds is compared.
                int compared = each.getValue().opcode() == OpCode.GET_ACL.code() ? 2 : Integer.MAX_VALUE;
                String byAcl = prefix(run(each.getValue(), permissions, true), compared);
                String name = each.getKey() + " with permissions " + permissions;
                String withOpenAcl =
                        run(each.getValue(), tree(Acl.OPEN_UNSAFE, true), new AccessControl(Map.of(), plugins, false));
                assertEquals(byAcl, prefix(withOpenAcl, compared), name);
                if (each.getValue().kind() != Kind.REVEALS_NOTHING) {
                    String withSkipAcl = run(
                            each.getValue(), tree(Acl.READ_UNSAFE, true), new AccessControl(Map.of(), plugins, true));
                    assertEquals(byAcl, prefix(withSkipAcl, compared), name);
                }
            }
        }
    }

    private static String prefix(String text, int length) {
        return text.substring(0, Math.min(length, text.length()));
    }

    @Test
    void anAuthorizerGrantsNothingThatTheAclDenies() {
        List<Acl> closed = List.of(new Acl(0, Id.ANYONE));
        CASES.forEach((name, each) -> assertEquals(
                run(each, 0, true), run(each, tree(closed, true), with((identities, request) -> true)), name));
    }

    /** Only the writes of extensions are left to the leader. */
    @Test
    void theClientsServerDeniesExactlyTheWritesThatTheLeaderWould() {
        for (int permissions = 0; permissions <= Permissions.ALL; permissions++) {
            for (String subtree : List.of(SECRET, ZnodePath.CONFIG)) {
                AccessControl access = with(granting(subtree, permissions));
                CASES.forEach((name, each) -> {
                    if (decode(each) instanceof WriteRequest<?> write
                            && !write.body().usesExtension()) {
                        boolean byLeader = !run(each, openTree(), access)
                                .equals(run(each, openTree(), with((identities, request) -> true)));
                        assertEquals(byLeader, isDeniedWithoutTheLeader(each, access), name);
                    }
                });
            }
        }
    }

    @Test
    void operatorsNeedWritePermissionOnTheConfigZnode() {
        Case epoch = inMulti(OpCode.CHECK.code(), Kind.REVEALS_NOTHING, fields(RestorePaths.EPOCH, 5));
        AccessControl readOnly = with((identities, request) -> request.permission() == Permissions.READ);
        AccessControl operator = with((identities, request) -> request.path().equals(ZnodePath.CONFIG));
        for (Case each : List.of(CASES.get("RECONFIG"), CASES.get("member control"), epoch)) {
            String unrestricted = run(each, openTree(), new AccessControl(Map.of(), Map.of(), false));
            assertEquals(unrestricted, run(each, openTree(), operator));
            assertNotEquals(unrestricted, run(each, openTree(), readOnly));
        }
        assertTrue(isDeniedWithoutTheLeader(epoch, readOnly));
        assertFalse(isDeniedWithoutTheLeader(epoch, operator));
    }

    @Test
    void aRecursiveRemoveFailsForOneDeniedDescendant() {
        DataTree tree = openTree();
        String result = run(CASES.get("RemoveRecursive"), tree, with(granting(SECRET + "/common", 0)));
        assertTrue(result.startsWith("NO_AUTH"), result);
        assertEquals(2, tree.descendantCount(SECRET));
    }

    @Test
    void theErrorsOfExtendedRemovesRevealNothingAboutADeniedZnode() {
        for (Case each : List.of(plain(503, fields(SECRET, 1)), plain(505, fields(SECRET, 7)))) {
            assertTrue(run(each, openTree(), with(granting(SECRET, 0))).startsWith("NO_AUTH"));
        }
    }

    @Test
    void anAuthorizerReceivesOnlyValidPathsWithZerosForACounter() {
        List<AccessRequest> seen = new ArrayList<>();
        AccessControl access = with((identities, request) -> seen.add(request));
        Case sequential = plain(OpCode.CREATE.code(), create(SECRET + "/", CreateMode.PERSISTENT_SEQUENTIAL.flag()));
        assertFalse(isDeniedWithoutTheLeader(sequential, access));
        run(sequential, openTree(), access);
        run(plain(OpCode.GET_ALL_CHILDREN_NUMBER.code(), fields("")), openTree(), access);
        for (String invalid : List.of("/public/../secret", "//secret", "/secret/", "secret")) {
            assertTrue(isDeniedWithoutTheLeader(plain(OpCode.DELETE.code(), fields(invalid, -1)), access), invalid);
        }
        AccessRequest creation = new AccessRequest(SECRET + "/0000000000", Permissions.CREATE, Acl.OPEN_UNSAFE);
        assertEquals(List.of(creation, creation, new AccessRequest("/", Permissions.READ)), seen);
    }

    @Test
    void theEventsOfAMovedSessionAreChecked() {
        DataTree tree = openTree();
        RecordingCaller caller = new RecordingCaller();
        ReadContext context = new ReadContext(
                tree,
                new ChildListCache(0, 0),
                new WatchTable<>(0),
                with(granting(SECRET, 0)),
                caller,
                new RequestLimits(0, 0, false, WatchLimits.UNLIMITED, MultiReadLimits.UNLIMITED, IGNORED));
        WatchReplay replay = new WatchReplay(2, 0);
        assertTrue(
                replay.add(decode(plain(OpCode.SET_WATCHES2.code(), fields(2L, 0, 0, 1, SECRET, 0, 1, "/"))), context));
        assertTrue(replay.advance(tree.lastZxid(), context));
        assertEquals(List.of("NODE_CREATED /public"), caller.events);
    }

    @Test
    void fullAccessNeedsTheRootAclAndTheExplicitConsentOfEveryAuthorizer() {
        Authorizer generous = new Authorizer() {
            @Override
            public boolean allows(List<Id> identities, AccessRequest request) {
                return true;
            }

            @Override
            public boolean allowsFullAccess(List<Id> identities) {
                return true;
            }
        };
        assertTrue(with(generous).allowsFullAccess(Acl.OPEN_UNSAFE, List.of()));
        assertFalse(with(generous).allowsFullAccess(Acl.READ_UNSAFE, List.of()));
        AccessControl both =
                new AccessControl(Map.of(), Map.of("one", generous, "other", (identities, request) -> true), true);
        assertFalse(both.allowsFullAccess(Acl.OPEN_UNSAFE, List.of()));
        assertTrue(both.allowsFullAccess(Acl.OPEN_UNSAFE, List.of(new Id("super", ""))));
    }
}
