package io.zookit.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.model.Id;
import io.zookit.model.Permissions;
import io.zookit.spi.auth.AccessMatcher;
import io.zookit.spi.auth.AuthExchange;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.transport.PeerFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AccessCheckTest {
    private final List<Limit> violations = new ArrayList<>();
    private final AccessControl access = new AccessControl(Map.of("name", new CountingScheme()), Map.of(), false);
    private final AccessCheck check = new AccessCheck(access, (limit, message) -> violations.add(limit));
    private long comparisons;

    private static List<Id> users(int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(i -> new Id("name", "user" + i))
                .toList();
    }

    private static List<Acl> readable(List<Id> users) {
        return users.stream().map(user -> new Acl(Permissions.READ, user)).toList();
    }

    @Test
    void tooManyEntriesTimesIdentitiesDenyAccess() {
        List<Id> identities = new ArrayList<>(users(30_000, 30_999));
        identities.add(new Id("name", "user29999"));
        assertFalse(check.allows("/a", readable(users(0, 30_000)), Permissions.READ, identities));
        assertTrue(comparisons < 2_000_000, () -> comparisons + " comparisons");
        assertEquals(List.of(Limit.ACL_WORK), violations);
    }

    @Test
    void aThousandEntriesCanBeComparedWithAThousandIdentities() {
        assertTrue(check.allows("/a", readable(users(0, 1_000)), Permissions.READ, users(999, 1_999)));
    }

    @Test
    void aClientWithFewIdentitiesNeverReachesTheLimit() {
        List<Id> identities = users(9_999, 10_007);
        List<Acl> acl = readable(users(0, 10_000));
        for (int i = 0; i < 50; i++) {
            assertTrue(check.allows("/a", new ArrayList<>(acl), Permissions.READ, identities));
        }
        assertEquals(List.of(), violations);
    }

    @Test
    void aLargeAclIsEvaluatedOncePerRequestAndPermission() {
        List<Acl> granting = readable(users(0, 1_000));
        List<Acl> denying = readable(users(1_000, 2_000));
        List<Id> identities = users(999, 1_000);
        for (int part = 0; part < 1_000; part++) {
            assertTrue(check.allows("/a", granting, Permissions.READ, identities));
            assertFalse(check.allows("/a", granting, Permissions.WRITE, identities));
            assertFalse(check.allows("/a", denying, Permissions.READ, identities));
        }
        assertEquals(2_000, comparisons);
    }

    @Test
    void theEntryThatGrantedAccessIsEvaluatedFirstInTheNextRequest() {
        AclHint hint = new AclHint();
        List<Acl> acl = readable(users(0, 20));
        assertTrue(reads(hint, acl, 19));
        assertTrue(reads(hint, acl, 19));
        assertEquals(20 + 1, comparisons);
    }

    @Test
    void aHintNeverChangesTheResult() {
        AclHint hint = new AclHint();
        for (int hinted = 0; hinted < 5; hinted++) {
            for (int entries = 1; entries <= 5; entries++) {
                for (int user = 0; user <= 5; user++) {
                    assertTrue(reads(hint, readable(users(0, 5)), hinted));
                    assertEquals(user < entries, reads(hint, readable(users(0, entries)), user));
                }
            }
        }
    }

    private boolean reads(AclHint hint, List<Acl> acl, int user) {
        return new AccessCheck(access, (limit, message) -> {}, hint)
                .allows("/a", acl, Permissions.READ, users(user, user + 1));
    }

    @Test
    void eventsAreCheckedOncePerClientAndTransaction() {
        EventAccess events = new EventAccess(access, (limit, message) -> violations.add(limit));
        List<Acl> acl = readable(users(0, 1_000));
        List<Id> reader = users(999, 1_000);
        List<Id> stranger = users(1_000, 1_001);
        for (int event = 0; event < 100; event++) {
            assertTrue(events.allows("/a", acl, Permissions.READ, reader));
            assertFalse(events.allows("/a", acl, Permissions.READ, stranger));
        }
        events.reset();
        assertTrue(events.allows("/a", acl, Permissions.READ, reader));
        assertEquals(3_000, comparisons);
    }

    @Test
    void aResultThatDependsOnThePathIsNotCached() {
        AccessCheck byPath = checkWithMatcher();
        List<Acl> acl = readable(users(0, 1_000));
        assertTrue(byPath.allows("/a", acl, Permissions.READ, users(999, 1_000)));
        assertFalse(byPath.allows("/b", acl, Permissions.READ, users(999, 1_000)));
        assertTrue(byPath.allows("/a", acl, Permissions.READ, users(999, 1_000)));
    }

    @Test
    void uncachedEvaluationsAreBounded() {
        AccessCheck byPath = checkWithMatcher();
        List<Acl> acl = readable(users(0, 1_000));
        List<Id> identities = users(999, 1_000);
        long allowed = IntStream.range(0, 10_000)
                .filter(part -> byPath.allows("/a", acl, Permissions.READ, identities))
                .count();
        assertTrue(
                allowed >= 1_000 && comparisons < 2_000_000,
                () -> allowed + " allowed, " + comparisons + " comparisons");
        assertEquals(List.of(Limit.ACL_WORK), violations);
    }

    @Test
    void theWorkOfAuthorizersIsBoundedOnlyForManyIdentities() {
        AccessControl authorized = new AccessControl(Map.of(), Map.of("all", (identities, request) -> true), false);
        for (int count : new int[] {128, 1_000}) {
            AccessCheck each = new AccessCheck(authorized, (limit, message) -> violations.add(limit));
            List<Id> identities = users(0, count);
            assertEquals(
                    count == 128,
                    IntStream.range(0, 200_000)
                            .allMatch(part -> each.allows("/a", Acl.OPEN_UNSAFE, Permissions.READ, identities)));
        }
        assertEquals(List.of(Limit.ACL_WORK), violations);
    }

    private AccessCheck checkWithMatcher() {
        return new AccessCheck(accessWithMatcher(), (limit, message) -> violations.add(limit));
    }

    private AccessControl accessWithMatcher() {
        AuthScheme scheme = new CountingScheme() {
            @Override
            public Optional<AccessMatcher> accessMatcher() {
                return Optional.of(
                        (identity, expression, request) -> request.path().equals("/a"));
            }
        };
        return new AccessControl(Map.of("name", scheme), Map.of(), false);
    }

    @Test
    void anEntryWithAMatcherGrantsNoSnapshot() {
        List<Id> identities = users(0, 1);
        List<Acl> acl = List.of(new Acl(Permissions.ALL, identities.get(0)));
        assertTrue(accessWithMatcher().allows("/a", acl, Permissions.READ, identities));
        assertFalse(new SnapshotPermissions(accessWithMatcher(), identities).mayDownload(acl));
    }

    @Test
    void theExpansionOfAuthIsBounded() {
        List<Acl> requested = IntStream.range(0, 40_000)
                .mapToObj(i -> new Acl(31, new Id("auth", "" + i)))
                .toList();
        assertNull(check.complete(requested, users(0, 1_000)));
        assertEquals(List.of(Limit.ACL_WORK), violations);
    }

    private class CountingScheme implements AuthScheme {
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
            return true;
        }

        @Override
        public boolean matches(String identity, String expression) {
            comparisons++;
            return identity.equals(expression);
        }

        @Override
        public boolean expandsAuth() {
            return true;
        }
    }
}
