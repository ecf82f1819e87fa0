package io.zookit.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.http.HttpAnswer;
import io.zookit.http.HttpRequest;
import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.spi.metrics.CallerAccess;
import io.zookit.spi.metrics.CallerAccess.Privilege;
import io.zookit.spi.metrics.Clearance;
import io.zookit.spi.metrics.StateAccess;
import io.zookit.spi.metrics.StoredSnapshot;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.transport.PeerFacts;
import io.zookit.tck.TestClock;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StateCommandsTest {
    private static final PersistedStat STAT = new PersistedStat(1, 2, 3, 4, 5, 6, 7, 8, 9);
    private static final long ZXID = 0x100000002L;
    private static final int INTERVAL_MILLIS = 1_000;

    private final List<String> restored = new ArrayList<>();
    private final List<Integer> shedPercentages = new ArrayList<>();
    private final List<String> clientAddresses = new ArrayList<>();
    private final TestClock clock = new TestClock(Instant.EPOCH);
    private final RateLimit snapshotRateLimit = new RateLimit(clock, INTERVAL_MILLIS);
    private StateCommands commands = commands(true);
    private boolean requiresCredentials;

    private StateCommands commands(boolean enabled) {
        return new StateCommands(snapshotRateLimit, new RateLimit(clock, INTERVAL_MILLIS), enabled, enabled, false);
    }

    /** A server with two znodes, whose administrator is called root. */
    private final class State implements StateAccess, StoredSnapshot {
        @Override
        public Clearance clearance(PeerFacts client, String scheme, byte[] credentials) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Optional<CallerAccess> authenticate(PeerFacts client, String scheme, byte[] credentials) {
            clientAddresses.add(client.remoteAddress().getHostString());
            String identity = scheme + " " + new String(credentials, StandardCharsets.UTF_8);
            if (identity.equals("digest root:a b") || identity.equals("ip ")) {
                return Optional.of(new FixedCaller(Set.of(Privilege.values()), this));
            } else if (identity.equals("digest reader:x")) {
                return Optional.of(new FixedCaller(Set.of(Privilege.MANAGE, Privilege.SNAPSHOT), this));
            }
            return identity.startsWith("digest ") ? Optional.of(new FixedCaller(Set.of(), this)) : Optional.empty();
        }

        @Override
        public Optional<CallerAccess> guestAccess(PeerFacts client) {
            return requiresCredentials ? Optional.empty() : Optional.of(new FixedCaller(Set.of(), this));
        }

        @Override
        public int shedConnections(int percentage) {
            shedPercentages.add(percentage);
            return percentage / 10;
        }

        @Override
        public StoredSnapshot takeSnapshot() {
            return this;
        }

        @Override
        public long zxid() {
            return ZXID;
        }

        @Override
        public void read(SnapshotSink sink) {
            sink.node("/", null, Acl.OPEN_UNSAFE, STAT);
            sink.node("/app", null, Acl.OPEN_UNSAFE, STAT);
            sink.end(null);
        }

        @Override
        public long restore(Consumer<SnapshotSink> content) {
            content.accept(new SnapshotSink() {
                @Override
                public void session(long id, int timeoutMillis) {}

                @Override
                public void node(String path, @Nullable ByteBuffer data, List<Acl> acl, PersistedStat stat) {
                    restored.add(path);
                }

                @Override
                public void end(@Nullable Long digest) {
                    restored.add("end");
                }
            });
            return ZXID + 1;
        }
    }

    private HttpAnswer send(
            String method, String name, @Nullable String authorization, Map<String, String> parameters, byte[] body) {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        HttpRequest request = new HttpRequest(
                method,
                "/commands/" + name,
                parameters,
                AdminPagesTest.singleValued(parameters),
                authorization == null ? Map.of() : Map.of("authorization", authorization),
                new PeerFacts(address, address, List.of()),
                false,
                new ByteArrayInputStream(body));
        return commands.answer(StateCommands.find(name).orElseThrow(), request, new State());
    }

    private static byte[] body(HttpAnswer answer) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        answer.body().writeTo(out);
        return out.toByteArray();
    }

    private static String text(HttpAnswer answer) throws IOException {
        return new String(body(answer), StandardCharsets.UTF_8);
    }

    /** The responses are exactly those of Apache ZooKeeper. */
    @ParameterizedTest
    @CsvSource(
            nullValues = "-",
            value = {
                "-, 401, Auth info is missing for the command",
                "digest other:x, 403, Not authorized",
                "nosuch root:a, 401, Not authenticated",
                "nosuch, 401, Not authenticated"
            })
    void unauthorizedRequestIsRejected(@Nullable String authorization, int status, String error) throws IOException {
        for (String name : List.of("snapshot", "restore")) {
            String method = name.equals("snapshot") ? "GET" : "POST";
            HttpAnswer answer = send(method, name, authorization, Map.of(), new byte[0]);
            assertEquals(status, answer.status());
            assertEquals("{\n  \"command\" : \"" + name + "\",\n  \"error\" : \"" + error + "\"\n}", text(answer));
        }
        assertEquals(List.of(), restored);
    }

    @Test
    void aServerThatRequiresCredentialsNamesTheRemedy() throws IOException {
        requiresCredentials = true;
        HttpAnswer answer = send("GET", "snapshot", "nosuch", Map.of(), new byte[0]);
        assertEquals(401, answer.status());
        String text = text(answer);
        assertTrue(text.contains("that the client ports require") && text.contains("superDigest"), text);
    }

    @Test
    void eachCommandNeedsItsOwnPrivilege() throws IOException {
        HttpAnswer snapshot = send("GET", "snapshot", "digest reader:x", Map.of(), new byte[0]);
        assertEquals(200, snapshot.status());
        assertEquals(200, shed("digest reader:x", "{\"percentage\": 0}").status());
        HttpAnswer restore = send("POST", "restore", "digest reader:x", Map.of(), body(snapshot));
        assertEquals(403, restore.status());
        assertTrue(text(restore).contains("DigestAuthenticationProvider.superDigest"));
        assertEquals(List.of(), restored);
    }

    @Test
    void aSnapshotThatWasTakenCanBeRestored() throws IOException {
        HttpAnswer answer = send("GET", "snap", "digest root:a b", Map.of("streaming", "TRUE"), new byte[0]);
        byte[] stream = body(answer);
        assertEquals(200, answer.status());
        assertEquals(
                Map.of(
                        "Content-Type",
                        "application/octet-stream",
                        "last_zxid",
                        "0x100000002",
                        "snapshot_size",
                        Integer.toString(stream.length)),
                answer.headers());
        HttpAnswer restore = send("POST", "rest", "ip", Map.of(), stream);
        assertEquals(
                "{\n  \"last_zxid\" : 4294967299,\n  \"command\" : \"restore\",\n  \"error\" : null\n}", text(restore));
        assertEquals(List.of("/", "/app", "end"), restored);
    }

    @Test
    void snapshotWithoutStreamingIsOnlyWritten() throws IOException {
        HttpAnswer answer = send("GET", "snapshot", "ip", Map.of("streaming", "false"), new byte[0]);
        assertTrue(answer.headers().containsKey("snapshot_size"), answer::toString);
        assertEquals("{\n  \"command\" : \"snapshot\",\n  \"error\" : null\n}", text(answer));
    }

    @Test
    void commandsAreRateLimitedPerInterval() {
        assertEquals(200, send("GET", "snapshot", "ip", Map.of(), new byte[0]).status());
        assertEquals(429, send("GET", "snapshot", "ip", Map.of(), new byte[0]).status());
        assertEquals(1, snapshotRateLimit.refused());
        clock.forward(Duration.ofMillis(INTERVAL_MILLIS));
        assertEquals(200, send("GET", "snapshot", "ip", Map.of(), new byte[0]).status());
    }

    @Test
    void invalidSnapshotAndDisabledCommandsFail() throws IOException {
        HttpAnswer broken = send("POST", "restore", "ip", Map.of(), new byte[100]);
        assertEquals(500, broken.status());
        assertTrue(text(broken).contains("nothing has changed"));
        assertEquals(405, send("GET", "restore", "ip", Map.of(), new byte[0]).status());
        assertEquals(405, send("POST", "snapshot", "ip", Map.of(), new byte[0]).status());
        commands = commands(false);
        assertEquals(503, send("GET", "snapshot", "ip", Map.of(), new byte[0]).status());
        assertEquals(503, send("POST", "restore", "ip", Map.of(), new byte[0]).status());
    }

    @ParameterizedTest
    @CsvSource({"HEAD", "OPTIONS", "PUT", "DELETE", "TRACE"})
    void otherMethodsTakeNoSnapshot(String method) {
        HttpAnswer answer = send(method, "snapshot", "ip", Map.of(), new byte[0]);
        assertEquals(405, answer.status());
        assertEquals("GET", answer.headers().get("Allow"));
        assertEquals(0, snapshotRateLimit.take(), "the rate limit is unused");
    }

    @Test
    void status401HasAChallenge() {
        assertTrue(
                send("GET", "snapshot", null, Map.of(), new byte[0]).headers().containsKey("WWW-Authenticate"));
    }

    private HttpAnswer shed(String authorization, String body) {
        return send("POST", "shed", authorization, Map.of(), body.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void sheddingNeedsAllPermissionsAndAPercentage() throws IOException {
        String half = "{\"percentage\": 50}";
        assertEquals(401, shed(null, half).status());
        assertEquals(403, shed("digest other:x", half).status());
        assertEquals(405, send("GET", "shed", "ip", Map.of(), new byte[0]).status());
        for (String invalid : List.of(
                "",
                "{}",
                "50",
                "{\"percentage\":101}",
                "{\"percentage\":-1}",
                "{\"percentage\":1.5}",
                half + " ".repeat(300) + "x")) {
            assertEquals(400, shed("ip", invalid).status(), invalid);
        }
        assertEquals(List.of(), shedPercentages);

        assertEquals(
                "{ \"connections_shed\" : 5, \"percentage_requested\" : 50, \"command\" : \"shed_connections\", \"error\" : null }",
                text(shed("ip", half)).replaceAll("\\s+", " "));
        assertEquals(200, shed("ip", "{\"percentage\":\"100\"}\n").status(), "it has no rate limit");
        assertEquals(List.of(50, 100), shedPercentages);
    }

    private int statusIfForwardedFor(String header) {
        InetSocketAddress proxy = new InetSocketAddress("127.0.0.1", 1);
        HttpRequest request = new HttpRequest(
                "POST",
                "/commands/shed",
                Map.of(),
                Map.of(),
                Map.of("authorization", "ip", "x-forwarded-for", header),
                new PeerFacts(proxy, proxy, List.of()),
                false,
                new ByteArrayInputStream("{\"percentage\":0}".getBytes(StandardCharsets.UTF_8)));
        return commands.answer(StateCommands.find("shed").orElseThrow(), request, new State())
                .status();
    }

    @Test
    void theForwardedAddressIsUsedOnlyIfEnabledAndValid() {
        assertEquals(200, statusIfForwardedFor("127.0.0.9"));
        commands = new StateCommands(snapshotRateLimit, snapshotRateLimit, true, true, true);
        assertEquals(200, statusIfForwardedFor("127.0.0.9, 127.0.0.8"));
        assertEquals(200, statusIfForwardedFor("::1"));
        for (String invalid : List.of("", "localhost", "127.0.0.256", "127.0.0.9:80", "unknown")) {
            assertEquals(401, statusIfForwardedFor(invalid), invalid);
        }
        assertEquals(List.of("127.0.0.1", "127.0.0.9", "0:0:0:0:0:0:0:1"), clientAddresses);
    }
}
