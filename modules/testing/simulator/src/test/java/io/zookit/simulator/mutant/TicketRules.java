package io.zookit.simulator.mutant;

import io.zookit.model.Id;
import io.zookit.moves.IdentityTickets;
import io.zookit.pipeline.auth.AuthInfo;
import io.zookit.session.SessionPasswords;
import io.zookit.simulator.world.EventQueue;
import io.zookit.simulator.world.SkewedClock;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Passes identity tickets between members, and returns the names of the rules that they violate. */
public final class TicketRules implements Supplier<List<String>> {
    private static final long SESSION = 7;
    private static final List<Id> USER = List.of(new Id("sasl", "alice"));
    private static final SessionPasswords SECRET = SessionPasswords.keyed(new byte[16]);

    private final SkewedClock clock = new SkewedClock(new EventQueue(), 0, 0);
    private final List<String> violated = new ArrayList<>();

    /** Creates the check. {@link EditedServer} calls this. */
    public TicketRules() {}

    @Override
    public List<String> get() {
        byte[] ticket = issue(SECRET, AuthInfo.PERMANENT);
        byte[] otherSecret = new byte[16];
        otherSecret[0] = 1;
        require("carries the identity", accepts(SECRET, SESSION, ticket));
        require("bound to the session", !accepts(SECRET, SESSION + 1, ticket));
        require("needs the same secret", !accepts(SessionPasswords.keyed(otherSecret), SESSION, ticket));
        require("needs a secret", issue(SessionPasswords.compatible(), AuthInfo.PERMANENT) == null);

        long expiryMillis = clock.wallMillis() + 1;
        byte[] ofExpiring = issue(SECRET, () -> clock.wallMillis() < expiryMillis);
        clock.jump(1);
        require("extends no expiry", !accepts(SECRET, SESSION, ofExpiring));
        clock.jump(IdentityTickets.LIFETIME_MILLIS);
        require("short-lived", !accepts(SECRET, SESSION, ticket));
        return violated;
    }

    private byte @Nullable [] issue(SessionPasswords secret, BooleanSupplier lasts) {
        AuthInfo info = new AuthInfo(List.of(), List.of());
        info.add(USER, lasts);
        return new IdentityTickets(secret, clock, List.of()).issue(SESSION, info);
    }

    private boolean accepts(SessionPasswords secret, long sessionId, byte @Nullable [] ticket) {
        return ticket != null
                && new IdentityTickets(secret, clock, List.of())
                        .redeem(sessionId, ticket)
                        .proved()
                        .equals(USER);
    }

    private void require(String rule, boolean holds) {
        if (!holds) {
            violated.add(rule);
        }
    }
}
