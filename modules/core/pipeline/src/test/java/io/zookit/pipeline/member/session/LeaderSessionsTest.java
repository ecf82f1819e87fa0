package io.zookit.pipeline.member.session;

import static io.zookit.fixtures.Requests.TIMEOUT_MILLIS;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.member.MemberFixture;
import io.zookit.pipeline.member.MemberFixture.Client;
import io.zookit.session.Session;
import io.zookit.spi.consensus.Role;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The sessions of a leader that does not use session fencing. */
class LeaderSessionsTest {
    private final MemberFixture fixture = new MemberFixture();

    @BeforeEach
    void lead() {
        fixture.role.become(Role.LEADING, 1);
        fixture.proposals.beginEpoch(1);
    }

    private Session<ClientConnection> session(long sessionId) {
        return Objects.requireNonNull(fixture.state.findSession(sessionId), "the session is there");
    }

    /** The leader has not requested the learners' session activity during its pause. */
    @Test
    void aSessionAtALearnerOutlivesAPauseOfTheLeader() {
        Client client = fixture.open();
        fixture.commit();
        fixture.lose(client);
        long sessionId = client.sessionId();
        fixture.pass(TIMEOUT_MILLIS + 5_000);
        assertFalse(session(sessionId).isClosing());
        fixture.pass(TIMEOUT_MILLIS + 10);
        assertTrue(session(sessionId).isClosing());
    }

    /** Otherwise its older requests would execute after newer ones, once the later connection has closed too. */
    @Test
    void connectionWhoseSessionMovedSubmitsNoMoreRequests() {
        Client first = fixture.open();
        fixture.commit();
        Client second = fixture.resume(first.sessionId());
        assertTrue(fixture.owns(second.connection));
        fixture.lose(second);
        assertFalse(fixture.owns(first.connection));
    }
}
