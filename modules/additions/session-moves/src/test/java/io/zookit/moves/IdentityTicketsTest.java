package io.zookit.moves;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.zookit.fixtures.ManualClock;
import io.zookit.model.Id;
import io.zookit.pipeline.auth.AuthInfo;
import io.zookit.session.SessionPasswords;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class IdentityTicketsTest {
    private static final long SESSION = 7;
    private static final Id ALICE = new Id("sasl", "alice");
    private static final SessionPasswords SECRET = SessionPasswords.keyed(new byte[16]);

    private final ManualClock clock = new ManualClock(0);
    private final IdentityTickets tickets = member(SECRET);

    private IdentityTickets member(SessionPasswords secret) {
        return new IdentityTickets(secret, clock, List.of());
    }

    private static AuthInfo authenticated(Id... ids) {
        AuthInfo info =
                new AuthInfo(List.of(new Id("ip", "10.0.0.1")), List.of(known -> List.of(new Id("sasl", "granted"))));
        info.add(List.of(ids), AuthInfo.PERMANENT);
        return info;
    }

    private byte[] ticket() {
        return Objects.requireNonNull(tickets.issue(SESSION, authenticated(ALICE, new Id("digest", "bob:hash"))));
    }

    @Test
    void aTicketCarriesOnlyAuthenticatedSaslIdentities() {
        IdentityTickets migrating = member(SessionPasswords.mixed(SessionPasswords.compatible(), SECRET));
        assertEquals(List.of(ALICE), migrating.redeem(SESSION, ticket()).proved());
        assertArrayEquals(new byte[0], tickets.issue(SESSION, authenticated(new Id("digest", "bob:hash"))));
        assertArrayEquals(new byte[0], tickets.issue(SESSION, null));
    }

    @Test
    void aTicketIsBoundToItsSessionAndSecret() {
        byte[] other = new byte[16];
        other[0] = 1;
        assertNotNull(tickets.redeem(SESSION + 1, ticket()).reason());
        assertNotNull(
                member(SessionPasswords.keyed(other)).redeem(SESSION, ticket()).reason());
        assertNotNull(
                member(SessionPasswords.compatible()).redeem(SESSION, ticket()).reason());
    }

    @Test
    void aChangedOrTruncatedTicketIsDenied() {
        for (int at = 0; at < ticket().length; at++) {
            byte[] changed = ticket();
            changed[at] ^= 1;
            assertNotNull(tickets.redeem(SESSION, changed).reason());
            assertNotNull(tickets.redeem(SESSION, Arrays.copyOf(ticket(), at)).reason());
        }
    }

    @Test
    void aTicketExpires() {
        byte[] ticket = ticket();
        clock.forward(IdentityTickets.LIFETIME_MILLIS);
        assertNull(tickets.redeem(SESSION, ticket).reason());
        clock.forward(1);
        assertNotNull(tickets.redeem(SESSION, ticket).reason());
    }

    @Test
    void noTicketIsIssuedWithoutASecretOrForExpiringOrOversizedIdentities() {
        assertNull(member(SessionPasswords.compatible()).issue(SESSION, authenticated(ALICE)));
        assertNull(tickets.issue(SESSION, authenticated(new Id("sasl", "a".repeat(IdentityTickets.BYTES_MAX)))));
        AuthInfo expiring = authenticated(ALICE);
        expiring.add(List.of(new Id("sasl", "guest")), () -> true);
        assertNull(tickets.issue(SESSION, expiring));
    }
}
