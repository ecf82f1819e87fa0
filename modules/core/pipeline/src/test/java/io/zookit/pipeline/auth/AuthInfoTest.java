package io.zookit.pipeline.auth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.model.Id;
import io.zookit.model.Permissions;
import io.zookit.spi.auth.IdentityGrant;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AuthInfoTest {
    private static final Id ADDRESS = new Id("ip", "127.0.0.1");
    private static final Id ALICE = new Id("token", "alice");
    private static final Id BOB = new Id("token", "bob");
    private static final Id SUPER = new Id("super", "alice");

    private final IdentityGrant grant = known -> known.contains(ALICE) ? List.of(SUPER) : List.of();
    private final AuthInfo authInfo = new AuthInfo(List.of(ADDRESS), List.of(grant));
    private final AtomicBoolean valid = new AtomicBoolean(true);

    @Test
    void identityAndItsGrantsExpireWithTheCredentials() {
        assertTrue(authInfo.add(List.of(ALICE), valid::get));
        assertTrue(authInfo.add(List.of(BOB), () -> true));
        assertEquals(List.of(ADDRESS, ALICE, BOB, SUPER), authInfo.identities());
        assertSame(authInfo.identities(), authInfo.identities());
        valid.set(false);
        assertEquals(List.of(ADDRESS, BOB), authInfo.identities());
        valid.set(true);
        assertEquals(List.of(ADDRESS, BOB), authInfo.identities(), "an end is final");
    }

    @Test
    void newestCredentialsOfAnIdentityApply() {
        authInfo.add(List.of(ALICE), valid::get);
        authInfo.add(List.of(ALICE), () -> true);
        valid.set(false);
        assertEquals(List.of(ADDRESS, ALICE, SUPER), authInfo.identities());
    }

    @Test
    void credentialsWithoutIdentitiesChangeNothing() {
        authInfo.add(List.of(ALICE), () -> true);
        assertTrue(authInfo.add(List.of(), () -> true));
        assertEquals(List.of(ADDRESS, ALICE, SUPER), authInfo.identities());
    }

    @Test
    void identitiesPerClientAreLimited() {
        List<Id> many = IntStream.range(0, AuthInfo.IDENTITIES_MAX)
                .mapToObj(i -> new Id("token", "user" + i))
                .toList();
        assertTrue(authInfo.add(many, () -> true));
        assertTrue(authInfo.add(many, () -> true), "the same ones again are no more");
        assertFalse(authInfo.add(List.of(BOB), () -> true));
        assertEquals(1 + AuthInfo.IDENTITIES_MAX, authInfo.identities().size());
        Id longName = new Id("token", "x".repeat(AuthInfo.CHARACTERS_MAX));
        assertTrue(new AuthInfo(List.of(), List.of()).add(List.of(longName), () -> true));
        assertFalse(new AuthInfo(List.of(), List.of()).add(List.of(longName, BOB), () -> true));
    }

    @Test
    void olderCredentialsThatArriveLastDoNotShortenAnIdentity() {
        AtomicBoolean renewed = new AtomicBoolean(true);
        authInfo.add(List.of(BOB), renewed::get);
        authInfo.add(List.of(BOB), valid::get);
        valid.set(false);
        assertEquals(List.of(ADDRESS, BOB), authInfo.identities());
        renewed.set(false);
        assertEquals(List.of(ADDRESS), authInfo.identities());
    }

    @Test
    void repeatedCredentialsTakeBoundedMemory() {
        for (int i = 0; i < AuthInfo.CREDENTIALS_MAX; i++) {
            authInfo.add(List.of(BOB), valid::get);
        }
        authInfo.add(List.of(ALICE), AuthInfo.PERMANENT);
        long bytes = authInfo.heapBytes();
        authInfo.add(List.of(BOB), valid::get);
        authInfo.add(List.of(ALICE), AuthInfo.PERMANENT);
        assertEquals(bytes, authInfo.heapBytes());
    }

    @Test
    void aGroupThatARenewalHasDroppedIsNotAwaited() {
        Id group = new Id("token", "@team");
        for (boolean renewsInTime : List.of(true, false)) {
            AuthInfo client = new AuthInfo(List.of(), List.of());
            AtomicBoolean first = new AtomicBoolean(true);
            client.add(List.of(ALICE, group), first::get);
            first.set(renewsInTime);
            client.add(List.of(ALICE), valid::get);
            first.set(false);
            assertEquals(List.of(ALICE), client.identities());
            assertFalse(client.awaitsRenewal());
        }
    }

    @Test
    void theLoginOfAnotherUserIsNoRenewal() {
        authInfo.add(List.of(ALICE), valid::get);
        authInfo.add(List.of(BOB), () -> true);
        valid.set(false);
        assertEquals(List.of(ADDRESS, BOB), authInfo.identities());
        assertTrue(authInfo.awaitsRenewal());
    }

    @Test
    void expiredCredentialsBesideValidOnesNeedNoRenewal() {
        List<Acl> acl = List.of(new Acl(Permissions.READ, ALICE));
        authInfo.addExpired("token");
        assertTrue(authInfo.renewalMayAllow(acl));
        assertFalse(authInfo.renewalMayAllow(List.of(new Acl(Permissions.READ, ADDRESS))));
        authInfo.add(List.of(BOB), valid::get);
        authInfo.addExpired("token");
        assertFalse(authInfo.renewalMayAllow(acl));
    }
}
