package io.zookit.recipes;

import static io.zookit.localserver.LocalServer.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.client.Client;
import io.zookit.client.ClientOptions;
import io.zookit.localserver.LocalServer;
import io.zookit.model.OpCode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The order of the callbacks of two candidates. */
@Tag("slow")
class CandidacyTest {
    private static final String PATH = "/election";

    private final BlockingQueue<String> calls = new LinkedBlockingQueue<>();
    private final BlockingQueue<Long> tokens = new LinkedBlockingQueue<>();
    private LocalServer server;
    private FaultyLink link;
    private Client client;
    private Client other;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        server = new LocalServer(directory, Map.of("tickTime", "100", "maxSessionTimeout", "30000"));
        link = new FaultyLink(server.port(), false, Client::connectLongLived);
        client = link.client();
        other = Client.connect(ClientOptions.of(server.connectString()));
    }

    @AfterEach
    void stop() throws IOException {
        other.close();
        link.close();
        server.close();
    }

    private Candidacy campaign(Client candidate, String name, Candidacy.Elected work) {
        Candidacy.Elected elected = token -> {
            tokens.add(token);
            calls.add(name + " leads");
            work.lead(token);
        };
        return Election.campaign(candidate, PATH, name, elected, () -> calls.add(name + " stops"));
    }

    private Candidacy campaign(Client candidate, String name) {
        return campaign(candidate, name, token -> {});
    }

    private void assertCalls(String... expected) throws InterruptedException {
        for (String call : expected) {
            assertEquals(call, calls.take());
        }
    }

    @Test
    void aLeaderBehindAFrozenProxyStopsFirstAlthoughAllItsThreadsAreBlocked() throws Exception {
        Semaphore callbacks = new Semaphore(0);
        Semaphore leader = new Semaphore(0);
        try (FaultyLink frozen = new FaultyLink(
                server.port(),
                false,
                options -> Client.connectLongLived(options.withSessionTimeout(Duration.ofSeconds(3))))) {
            Candidacy first = campaign(frozen.client(), "first", token -> leader.acquireUninterruptibly());
            assertCalls("first leads");
            Candidacy second = campaign(other, "second");
            frozen.client().later(callbacks::acquireUninterruptibly);
            frozen.freeze();
            frozen.client().direct().later(callbacks::acquireUninterruptibly);
            assertCalls("first stops", "second leads");
            assertFalse(first.isLeader());

            callbacks.release(2);
            leader.release(2);
            assertCalls("first stops");
            frozen.thaw();
            second.close();
            assertCalls("second stops", "first leads");
            long firstToken = tokens.take();
            long secondToken = tokens.take();
            assertTrue(firstToken < secondToken && secondToken < tokens.take());
        }
    }

    @Test
    void aDisconnectEndsTheTermAndTheNextHasTheSameToken() throws Exception {
        Candidacy first = campaign(client, "first", token -> new CountDownLatch(1).await());
        assertCalls("first leads");
        campaign(other, "second");
        assertTrue(first.isLeader());
        link.cut();
        assertCalls("first stops");
        link.heal();
        assertCalls("first leads");
        assertEquals(tokens.take(), tokens.take());
    }

    @Test
    void closingTheClientEndsTheTermFirst() throws Exception {
        Election.campaign(client, PATH, "first", token -> calls.add("first leads"), () -> {
            calls.add("first stops while " + Election.leader(other, PATH).orElseThrow() + " has the znode");
        });
        assertCalls("first leads");
        campaign(other, "second");
        client.close();
        assertCalls("first stops while first has the znode", "second leads");
    }

    @Test
    void aLeaderThatClosesTheClientInItsCallbackStopsFirst() throws Exception {
        Semaphore closing = new Semaphore(0);
        Semaphore returning = new Semaphore(0);
        campaign(client, "first", _ -> {
            closing.acquire();
            client.close();
            returning.acquireUninterruptibly();
        });
        assertCalls("first leads");
        campaign(other, "second");
        closing.release();
        assertCalls("first stops", "second leads");
        returning.release();
    }

    @Test
    void aLeaderCanResignInItsCallback() throws Exception {
        CompletableFuture<Candidacy> first = new CompletableFuture<>();
        first.complete(campaign(client, "first", token -> first.get().close()));
        campaign(other, "second");
        assertCalls("first leads", "first stops", "second leads");
    }

    @Test
    void aLeaderThatThrowsJoinsAgainAtTheEnd() throws Exception {
        Semaphore failures = new Semaphore(0);
        campaign(client, "first", token -> {
            failures.acquire();
            throw new IOException("cannot start");
        });
        assertCalls("first leads");
        Candidacy second = campaign(other, "second");
        failures.release();
        assertCalls("first stops", "second leads");
        second.close();
        assertCalls("second stops", "first leads");
    }

    @Test
    void aLeaderWhoseZnodeIsDeletedJoinsAgain() throws Exception {
        campaign(client, "first");
        assertCalls("first leads");
        other.blocking().delete(PATH + "/" + other.blocking().children(PATH).get(0), -1);
        assertCalls("first stops", "first leads");
        assertTrue(tokens.take() < tokens.take());
        assertEquals(1, other.blocking().children(PATH).size());
    }

    @Test
    void aCandidateJoinsOnceIfTheResponseIsLostInTheNewSession() throws Exception {
        campaign(client, "first");
        assertCalls("first leads");
        link.cut();
        link.loseTheAnswerTo(OpCode.MULTI);
        link.healWithoutSession();
        await("the lost response", link::isCut);
        link.heal();
        assertCalls("first stops", "first leads");
        assertEquals(1, other.blocking().children(PATH).size());
    }

    @Test
    void aCandidateThatNeverLedLeavesWithoutCallbacks() throws Exception {
        campaign(other, "first");
        assertCalls("first leads");
        campaign(client, "second").close();
        await("one candidate", () -> other.blocking().children(PATH).size() == 1);
        assertEquals(List.of(), List.copyOf(calls));
    }
}
