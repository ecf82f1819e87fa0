package io.zookit.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.model.Id;
import io.zookit.model.Permissions;
import io.zookit.spi.auth.AuthExchange;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.transport.PeerFacts;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AccessControlTest {
    private static final Id ALICE = new Id("name", "alice");
    private static final Id BOB = new Id("name", "bob");
    private static final Id SUPER = new Id("super", "");

    private final AccessControl access = new AccessControl(Map.of("name", new NameScheme()), Map.of(), false);
    private final AccessCheck check = new AccessCheck(access, (limit, message) -> {});

    @Test
    void entryGrantsItsPermissionsToMatchingIdentities() {
        List<Acl> acl = List.of(new Acl(Permissions.READ | Permissions.WRITE, ALICE));
        assertTrue(access.allows("/a", acl, Permissions.READ, List.of(ALICE)));
        assertFalse(access.allows("/a", acl, Permissions.ADMIN, List.of(ALICE)));
        assertFalse(access.allows("/a", acl, Permissions.READ, List.of(BOB)));
        assertFalse(access.allows("/a", acl, Permissions.READ, List.of()));
    }

    @Test
    void anyoneAnEmptyListAndTheSuperuserPassEveryCheck() {
        assertTrue(access.allows("/a", Acl.READ_UNSAFE, Permissions.READ, List.of()));
        assertFalse(access.allows("/a", Acl.READ_UNSAFE, Permissions.WRITE, List.of()));
        assertTrue(access.allows("/a", List.of(), Permissions.ADMIN, List.of()));
        assertTrue(access.allows("/a", List.of(new Acl(0, ALICE)), Permissions.ADMIN, List.of(SUPER)));
    }

    @Test
    void aMissingSchemeDenies() {
        assertFalse(access.allows("/a", List.of(new Acl(31, new Id("gone", "x"))), 1, List.of(new Id("gone", "x"))));
        assertNull(check.complete(List.of(new Acl(31, new Id("gone", "x"))), List.of()));
    }

    @Test
    void authSchemeExpandsToTheClientsAuthenticatedIdentities() {
        List<Acl> wish = List.of(new Acl(Permissions.ALL, new Id("auth", "")));
        assertEquals(List.of(new Acl(Permissions.ALL, ALICE)), check.complete(wish, List.of(ALICE, SUPER)));
        assertNull(check.complete(wish, List.of()));
    }

    @Test
    void duplicateEntriesAreRemovedAndInvalidAclsRejected() {
        Acl twice = new Acl(Permissions.READ, ALICE);
        assertEquals(List.of(twice), check.complete(List.of(twice, twice), List.of()));
        List<Acl> proved = List.of(new Acl(Permissions.READ, new Id("auth", "")), twice);
        assertEquals(
                List.of(twice, twice), check.complete(proved, List.of(ALICE)), "what auth brings in is not compared");
        assertNull(check.complete(List.of(), List.of()));
        assertNull(check.complete(List.of(new Acl(1, new Id("name", ""))), List.of()));
        assertNull(check.complete(List.of(new Acl(1, new Id("world", "nobody"))), List.of()));
    }

    @Test
    void entriesWithCollidingHashCodesKeepTheirOrder() {
        Acl first = new Acl(Permissions.READ, new Id("name", "BB"));
        Acl second = new Acl(Permissions.READ, new Id("name", "Aa"));
        assertEquals(first.hashCode(), second.hashCode());

        assertEquals(List.of(first, second), check.complete(List.of(first, second, first), List.of()));
    }

    /** Matches equal names, and authenticates no client. */
    private static final class NameScheme implements AuthScheme {
        @Override
        public String scheme() {
            return "name";
        }

        @Override
        public AuthExchange begin(PeerFacts peer) {
            throw new UnsupportedOperationException("not used here");
        }

        @Override
        public boolean valid(String id) {
            return !id.isEmpty();
        }

        @Override
        public boolean matches(String identity, String expression) {
            return identity.equals(expression);
        }

        @Override
        public boolean expandsAuth() {
            return true;
        }
    }
}
