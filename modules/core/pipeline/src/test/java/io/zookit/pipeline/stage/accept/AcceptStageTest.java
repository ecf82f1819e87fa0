package io.zookit.pipeline.stage.accept;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.lmax.disruptor.RingBuffer;
import io.zookit.model.Id;
import io.zookit.monitoring.LimitViolations;
import io.zookit.monitoring.words.FourLetterCommands;
import io.zookit.operation.Operations;
import io.zookit.pipeline.Accounts;
import io.zookit.pipeline.SilentConnection;
import io.zookit.pipeline.schedule.RequestEvent;
import io.zookit.pipeline.setup.PipelineOptions;
import io.zookit.pipeline.stage.authenticate.AuthenticateStage;
import io.zookit.pipeline.stage.decode.DecodeStage;
import io.zookit.pipeline.stage.decode.DecodeStageTest;
import io.zookit.pipeline.stage.reply.ReplyStage;
import io.zookit.pipeline.state.ServerRole;
import io.zookit.pipeline.thread.StateExecutor;
import io.zookit.spi.ServerClock;
import io.zookit.spi.auth.AuthExchange;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.auth.AuthStep;
import io.zookit.spi.auth.IdentityGrant;
import io.zookit.spi.transport.ByteReceiver;
import io.zookit.spi.transport.PeerFacts;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class AcceptStageTest {
    private final RingBuffer<RequestEvent> ring = RingBuffer.createMultiProducer(RequestEvent::new, 4);
    private final StateExecutor executor = new StateExecutor(() -> {}, Runnable::run);
    private final AuthenticateStage authenticate =
            new AuthenticateStage(ring, executor, Map.of(), List.of(), ServerClock.system(), 1_000, Thread::new);

    @AfterEach
    void stop() {
        authenticate.close();
    }

    private AcceptStage accept(List<AuthScheme> schemes, List<IdentityGrant> grants) {
        PipelineOptions options = DecodeStageTest.options();
        LimitViolations violations = new LimitViolations(ServerClock.system());
        DecodeStage decode = new DecodeStage(
                ring,
                new Operations(),
                new FourLetterCommands(Set.of()),
                authenticate,
                new ServerRole(true),
                ServerClock.system(),
                options.frameBytesMax(),
                Accounts.unlimited(),
                violations);
        ReplyStage replies = Accounts.replies();
        return new AcceptStage(
                decode,
                replies,
                executor,
                schemes,
                grants,
                ServerClock.system(),
                options,
                Accounts.unlimited(),
                violations);
    }

    @Test
    void aConnectionKnownFromTheStartMayBeTheSuperuserFromTheStart() {
        IdentityGrant grant = known -> known.contains(new Id("door", "7")) ? List.of(new Id("super", "7")) : List.of();
        AcceptStage accept = accept(List.of(new Door()), List.of(grant, known -> List.of()));
        accept.opened(new SilentConnection());
        assertEquals(
                List.of(new Id("door", "7"), new Id("super", "7")),
                accept.accepted().remove().identities());
    }

    @Test
    void connectionsAreTrackedFromOpenToClose() {
        AcceptStage accept = accept(List.of(), List.of());
        ByteReceiver one = accept.opened(new SilentConnection());
        accept.opened(new SilentConnection());
        assertEquals(2, accept.connections().size());
        one.closed();
        assertEquals(1, accept.connections().size());
        assertEquals(1, accept.count());
    }

    /** A scheme by which every client is known. */
    private static final class Door implements AuthScheme {
        @Override
        public String scheme() {
            return "door";
        }

        @Override
        public List<String> initialIdentities(PeerFacts peer) {
            return List.of("7");
        }

        @Override
        public AuthExchange begin(PeerFacts peer) {
            return credentials -> new AuthStep.Denied("no credentials are right here");
        }

        @Override
        public boolean valid(String id) {
            return true;
        }

        @Override
        public boolean matches(String identity, String expression) {
            return identity.equals(expression);
        }

        @Override
        public boolean expandsAuth() {
            return false;
        }
    }
}
