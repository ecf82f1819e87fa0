package io.zookit.operation;

import static io.zookit.operation.ReadPermissionTest.SECRET;
import static io.zookit.operation.ReadPermissionTest.apply;
import static io.zookit.operation.ReadPermissionTest.tree;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.model.Id;
import io.zookit.model.OpCode;
import io.zookit.model.Permissions;
import io.zookit.model.Txn;
import io.zookit.tree.DataTree;
import io.zookit.tree.PendingTree;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SnapshotPermissionsTest {
    private static final AccessControl ACLS = new AccessControl(Map.of(), Map.of(), false);
    private static final SnapshotPermissions ANYONE = new SnapshotPermissions(ACLS, List.of());

    @Test
    void aPasswordHashNeedsAdminBesidesRead() {
        Acl hash = Acl.of(Permissions.ALL, "digest", "ann:hash");
        assertTrue(ANYONE.mayDownload(Acl.READ_UNSAFE));
        assertFalse(ANYONE.mayDownload(List.of(hash, new Acl(Permissions.READ, Id.ANYONE))));
        assertFalse(ANYONE.mayDownload(List.of(hash, new Acl(Permissions.ADMIN, Id.ANYONE))));
        assertTrue(ANYONE.mayDownload(List.of(hash, new Acl(Permissions.READ | Permissions.ADMIN, Id.ANYONE))));
    }

    @Test
    void replacingNeedsEveryPermission() {
        for (int missing = 1; missing <= Permissions.ALL; missing <<= 1) {
            assertFalse(ANYONE.mayReplace(List.of(new Acl(Permissions.ALL & ~missing, Id.ANYONE))));
        }
        assertTrue(new SnapshotPermissions(ACLS, List.of(new Id("super", ""))).mayReplace(Acl.NOBODY));
        assertTrue(
                new SnapshotPermissions(new AccessControl(Map.of(), Map.of(), true), List.of()).mayReplace(Acl.NOBODY),
                "skipACL");
    }

    @Test
    void theAclOfTheConfigZnodeCountsOnlyIfAnotherZnodeHasIt() {
        DataTree tree = tree(Acl.OPEN_UNSAFE, false);
        assertEquals(List.of(Acl.OPEN_UNSAFE), tree.aclsWithoutConfig());
        apply(tree, 11, new Txn.SetAcl("/public", Acl.READ_UNSAFE, 1));
        assertTrue(tree.aclsWithoutConfig().contains(Acl.READ_UNSAFE));
    }

    @Test
    void aRestoreChangesAProtectedZnodeOnlyIfItsAclIsFromTheSnapshot() {
        PendingTree live = new PendingTree(tree(Acl.NOBODY, false));
        for (Txn txn : List.of(
                new Txn.Create(OpCode.CREATE, SECRET + "/new", null, Acl.OPEN_UNSAFE, false, 0, -1),
                new Txn.Delete(OpCode.DELETE, SECRET + "/common"),
                new Txn.Delete(OpCode.DELETE, SECRET),
                new Txn.SetData(OpCode.SET_DATA, SECRET, null, 1),
                new Txn.SetAcl(SECRET, Acl.OPEN_UNSAFE, 1))) {
            assertFalse(ANYONE.mayPropose(txn, live, tree(Acl.OPEN_UNSAFE, false)), txn::toString);
            assertTrue(ANYONE.mayPropose(txn, live, tree(Acl.NOBODY, false)), txn::toString);
        }
        assertTrue(ANYONE.mayPropose(new Txn.Delete(OpCode.DELETE, "/public"), live, tree(Acl.OPEN_UNSAFE, false)));
    }
}
