package io.zookit.operation;

import static io.zookit.operation.ReadPermissionTest.apply;
import static io.zookit.operation.ReadPermissionTest.tree;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.model.Acl;
import io.zookit.model.Id;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.spi.authorization.Authorizer;
import io.zookit.tree.DataTree;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PathMaskTest {
    private static final AccessControl ACLS = new AccessControl(Map.of(), Map.of(), false);

    private final DataTree tree = tree(Acl.NOBODY, false);

    private String shown(AccessControl access, String path, Id... identities) {
        return new PathMask(() -> tree, access, List.of(identities)).apply(path);
    }

    @ParameterizedTest
    @CsvSource({
        "/, /",
        "/secret, /secret",
        "/secret/common, /secret/...",
        "/secret/common/deeper, /secret/...",
        "/secret/missing, /secret/...",
        "/public/missing, /public/missing",
        "/public/deleted/name, /public/deleted/...",
        "/zookeeper/config, /zookeeper/config"
    })
    void aPathEndsAtTheFirstZnodeThatCannotBeListed(String path, String expected) {
        assertEquals(expected, shown(ACLS, path));
        assertEquals(path, shown(ACLS, path, new Id("super", "")));
        assertEquals(path, shown(new AccessControl(Map.of(), Map.of(), true), path), "skipACL");
    }

    @Test
    void aProtectedRootHidesItsOpenChildren() {
        apply(tree, 11, new Txn.SetAcl("/", Acl.NOBODY, 1));
        assertEquals("/...", shown(ACLS, "/public"));
    }

    @Test
    void anAuthorizerHidesNamesEvenWithSkipAcl() {
        Authorizer authorizer = (identities, request) -> !request.path().equals("/public");
        AccessControl access = new AccessControl(Map.of(), Map.of("test", authorizer), true);
        assertEquals("/public/...", shown(access, "/public/name"));
        assertEquals("/secret/common", shown(access, "/secret/common"));
    }

    @Test
    void onlyPluginsLimitTheDepth() {
        for (int depth = 1; depth <= 150; depth++) {
            apply(
                    tree,
                    10 + depth,
                    new Txn.Create(OpCode.CREATE, "/d".repeat(depth), null, Acl.READ_UNSAFE, false, 0, -1));
        }
        String path = "/d".repeat(150);
        assertEquals(path, shown(ACLS, path));
        AccessControl access = new AccessControl(Map.of(), Map.of("test", (identities, request) -> true), false);
        assertEquals("/d".repeat(100) + "/...", shown(access, path));
    }
}
