package io.zookit.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.management.ManagementPlugin;
import io.zookit.spi.metrics.Command;
import io.zookit.spi.metrics.CommandAnswer;
import io.zookit.spi.metrics.Health;
import io.zookit.spi.metrics.Metric;
import io.zookit.spi.metrics.PageRequest;
import io.zookit.spi.metrics.WatchedServer;
import io.zookit.spi.transport.PeerFacts;
import io.zookit.tck.PluginUnderTest;
import io.zookit.tck.TestClock;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The limits on the duration and the number of logins. */
class LoginTest {
    private static final String VISITOR = "/console/api/visitor";
    private static final String ZNODE = "/console/api/znode";
    private static final String IDLE = "console-idle-millis";
    private static final String LOGIN = "/console/api/login";

    private final TestClock clock = new TestClock(Instant.EPOCH);
    private final ManagementPlugin console =
            PluginUnderTest.create(new ConsoleProvider(), Map.of("users", ConsoleServer.ANN), clock);

    /** A server that does not accept clients yet. */
    private static final class Starting implements WatchedServer {
        @Override
        public List<Metric> metrics() {
            return List.of();
        }

        @Override
        public Health life() {
            return new Health(true, "starting");
        }

        @Override
        public Health readiness() {
            return new Health(false, "starting");
        }

        @Override
        public List<Command> commands() {
            return List.of();
        }

        @Override
        public CommandAnswer run(String command, Map<String, String> parameters) {
            return CommandAnswer.failed("starting");
        }
    }

    private Browser browser(String address) {
        console.start(new Starting());
        return new Browser(console.pages().orElseThrow(), address);
    }

    private static boolean isKnown(Browser browser) {
        return browser.get(VISITOR).text().contains("\"user\":\"ann\"");
    }

    @AfterEach
    void close() {
        console.close();
    }

    @Test
    void idleUserIsLoggedOut() {
        Browser ann = browser(Browser.ELSEWHERE);
        ann.post(LOGIN, "ann:secret");
        for (int i = 0; i < 3; i++) {
            clock.forward(Duration.ofMillis(WebSessions.IDLE_MILLIS - 1));
            ann.get(ZNODE, "path", "/");
            assertTrue(isKnown(ann));
        }
        clock.forward(Duration.ofMillis(WebSessions.IDLE_MILLIS));
        assertTrue(!isKnown(ann));
    }

    @Test
    void pollingIsNoActivity() {
        Browser ann = browser(Browser.ELSEWHERE);
        ann.post(LOGIN, "ann:secret");
        clock.forward(Duration.ofMillis(WebSessions.IDLE_MILLIS - 1));
        ann.post("/console/api/stats", "/");
        List.of("status", "charts", "metrics").forEach(poll -> ann.get("/console/api/" + poll));
        assertTrue(isKnown(ann));
        clock.forward(Duration.ofMillis(1));
        assertTrue(!isKnown(ann));
    }

    /** A poll reloads a znode that has changed, and also reports input that sends no request, such as typing. */
    @Test
    void theLoginEndsHalfAnHourAfterTheLastInputInAnyTab() {
        Browser ann = browser(Browser.ELSEWHERE);
        ann.post(LOGIN, "ann:secret");
        clock.forward(Duration.ofMinutes(20));
        ann.headers.put(IDLE, Long.toString(Duration.ofMinutes(5).toMillis()));
        assertTrue(isKnown(ann));
        clock.forward(Duration.ofMinutes(25).minusMillis(1));
        ann.headers.put(IDLE, Long.toString(Duration.ofHours(3).toMillis()));
        ann.get(ZNODE, "path", "/");
        assertTrue(isKnown(ann), "a tab without input does not shorten the login");
        clock.forward(Duration.ofMillis(1));
        assertTrue(!isKnown(ann));
    }

    /** This must happen without a further request. */
    @Test
    void credentialsAreDiscardedAfterTheTimeout() throws InterruptedException {
        CountDownLatch later = new CountDownLatch(1);
        List<Thread> threads = new ArrayList<>();
        Users users = new Users(List.of(ConsoleServer.ANN), "SHA1");
        WebSessions visitors =
                new WebSessions(new Starting(), users, false, clock, new SessionCache(Optional::empty), work -> {
                    Thread thread = new Thread(() -> {
                        await(later);
                        work.run();
                    });
                    threads.add(thread);
                    return thread;
                });
        assertEquals(IdleSessionReaper.NO_VISITOR, visitors.removeIdle());
        InetSocketAddress address = new InetSocketAddress(Browser.ELSEWHERE, 1);
        PageRequest login = new PageRequest(
                "POST",
                LOGIN,
                Map.of(),
                Map.of(),
                new PeerFacts(address, address, List.of()),
                false,
                InputStream.nullInputStream());
        visitors.logIn(login, "ann:secret");
        clock.forward(Duration.ofMillis(WebSessions.IDLE_MILLIS - 1));
        assertEquals(1, visitors.removeIdle());
        clock.forward(Duration.ofMillis(1));
        later.countDown();
        threads.get(0).join();
        visitors.logIn(login, "ann:secret");
        assertEquals(2, threads.size(), "the thread ends when the last visitor is forgotten");
        visitors.close();
        threads.get(1).join();
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void wrongPasswordsAreCountedForEachAddress() {
        Browser guesser = browser(Browser.ELSEWHERE);
        for (int i = 0; i < LoginRateLimiter.FAILURES_MAX; i++) {
            assertEquals(401, guesser.post(LOGIN, "ann:" + i).status());
        }
        assertEquals(429, guesser.post(LOGIN, "ann:secret").status());
        assertEquals(200, browser(Browser.HERE).post(LOGIN, "ann:secret").status());
        clock.forward(Duration.ofMillis(LoginRateLimiter.MINUTE_MILLIS));
        assertEquals(200, guesser.post(LOGIN, "ann:secret").status());
    }

    /** Most proxies use the server's own address as the host, and forward the browser's origin headers. */
    @Test
    void aUserLogsInThroughAProxyWhoseNameIsConfigured() {
        Map<String, String> headers = new LinkedHashMap<>(Map.of(
                "host", "127.0.0.1:8080", "origin", "https://Zoo.example.org:8443", "sec-fetch-site", "same-origin"));
        assertEquals(
                403,
                browser(Browser.HERE).send("POST", LOGIN, "ann:secret", headers).status());
        ManagementPlugin proxied = PluginUnderTest.create(
                new ConsoleProvider(),
                Map.of("users", ConsoleServer.ANN, "hostNames", "other.example, zoo.example.org"),
                clock);
        proxied.start(new Starting());
        Browser browser = new Browser(proxied.pages().orElseThrow(), Browser.HERE);
        assertEquals(200, browser.send("POST", LOGIN, "ann:secret", headers).status());
        headers.put("origin", "https://zoo.example.org.other.example");
        assertEquals(403, browser.send("POST", LOGIN, "ann:secret", headers).status());
        headers.put("origin", "https://other.example");
        headers.put("sec-fetch-site", "cross-site");
        assertEquals(403, browser.send("POST", LOGIN, "ann:secret", headers).status());
        proxied.close();
    }

    @Test
    void longestIdleLoginIsEvictedAtTheLimit() {
        Browser first = browser(Browser.ELSEWHERE);
        first.post(LOGIN, "ann:secret");
        Browser second = browser(Browser.ELSEWHERE);
        second.post(LOGIN, "ann:secret");
        assertTrue(isKnown(first));
        for (int i = 0; i < 63; i++) {
            browser(Browser.ELSEWHERE).post(LOGIN, "ann:secret");
        }
        assertTrue(isKnown(first));
        assertTrue(!isKnown(second));
    }

    @Test
    void serverThatAcceptsNoClientsIsNotAFailure() {
        Browser guest = browser(Browser.HERE);
        assertEquals(503, guest.get("/console/api/znode", "path", "/").status());
        assertEquals(503, guest.get("/console/api/sessions").status());
    }
}
