package io.zookit.tck;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.zookit.model.Acl;
import io.zookit.model.Permissions;
import io.zookit.spi.Lifecycle;
import io.zookit.spi.PluginKind;
import io.zookit.spi.Setting;
import io.zookit.spi.auth.AccessRequest;
import io.zookit.spi.auth.AuthExchange;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.auth.AuthSchemeProvider;
import io.zookit.spi.auth.AuthStep;
import io.zookit.spi.auth.AuthUnavailableException;
import io.zookit.spi.transport.PeerFacts;
import io.zookit.tck.AuthSchemeFixture.Pair;
import io.zookit.tck.AuthSchemeFixture.Proof;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Contract test for an {@link AuthScheme}: results are deterministic, no input causes an exception, and no message
 * reveals a secret.
 */
public abstract class AuthSchemeContract {
    @RegisterExtension
    static final TimeLimitedContract RULES = TimeLimitedContract.within(Duration.ofMinutes(1));

    private static final int THREADS = 4;
    private static final int ROUNDS = 50;
    private static final int WAIT_SECONDS = 60;
    /** The minimum length of credentials that messages are searched for. Shorter ones could appear by chance. */
    private static final int SEARCHED_BYTES_MIN = 4;

    private final StartedPlugins living = new StartedPlugins();
    private @Nullable AuthSchemeFixture current;

    /** Constructor for subclasses. */
    protected AuthSchemeContract() {}

    /**
     * Creates the fixture that describes the scheme under test and its expected behavior.
     *
     * @throws Exception if the fixture cannot be created, which fails the test
     */
    protected abstract AuthSchemeFixture newFixture() throws Exception;

    @BeforeEach
    void makeFixture() throws Exception {
        current = newFixture();
    }

    @AfterEach
    void closeSchemes() {
        living.close();
    }

    private AuthSchemeFixture fixture() {
        AuthSchemeFixture fixture = current;
        if (fixture == null) {
            throw new IllegalStateException("no test is running");
        }
        return fixture;
    }

    private AuthScheme newScheme() {
        AuthSchemeProvider provider = fixture().provider();
        return living.start(
                PluginUnderTest.create(provider, fixture().settings(), fixture().clock()));
    }

    @Test
    void theProviderIsFoundAndSaysWhatItUnderstands() {
        AuthSchemeProvider provider = fixture().provider();
        assertTrue(provider.id().matches("[a-z0-9-]+"), provider.id());
        assertEquals(PluginKind.AUTH, provider.kind());
        assertTrue(
                ServiceLoader.load(AuthSchemeProvider.class).stream()
                        .anyMatch(found -> found.type() == provider.getClass()),
                "META-INF/services does not name the provider");
        Set<String> names = new TreeSet<>();
        for (Setting setting : provider.settings()) {
            assertTrue(names.add(setting.name()), () -> setting.name() + " is declared twice");
            assertFalse(setting.description().isBlank(), () -> setting.name() + " has no description");
        }
    }

    @Test
    void theNameOfTheSchemeCanStandInAnAcl() {
        String name = newScheme().scheme();
        assertTrue(name.matches("[a-z0-9-]+"), name);
        assertFalse(Set.of("auth", "super").contains(name), "this scheme name is reserved by the server");
    }

    @Test
    void initialIdentitiesAreValidAndMeanTheirOwner() throws UnknownHostException {
        AuthScheme scheme = newScheme();
        for (PeerFacts peer : peers()) {
            for (String identity : scheme.initialIdentities(peer)) {
                assertTrue(scheme.valid(identity), identity);
                assertTrue(scheme.matches(identity, identity), identity);
            }
        }
    }

    /** Otherwise the server would close each new connection of the client. */
    @Test
    void freshCredentialsNeedNoReauthentication() {
        AuthScheme scheme = newScheme();
        for (Proof proof : fixture().accepted()) {
            AuthExchange exchange = scheme.begin(fixture().peer());
            if (exchange.step(proof.credentials().clone()) instanceof AuthStep.Identities) {
                BooleanSupplier condition = exchange.reauthenticateWhen();
                assertFalse(condition != null && condition.getAsBoolean(), "reauthenticateWhen holds immediately");
            }
        }
    }

    @Test
    void goodCredentialsProveWhoTheClientIs() {
        AuthScheme scheme = newScheme();
        for (Proof proof : fixture().accepted()) {
            List<String> expected = proof.identities();
            AuthStep step = step(scheme, proof.credentials());
            if (step instanceof AuthStep.Identities proved) {
                assertEquals(expected, proved.ids());
                assertTrue(proved.lasts().getAsBoolean(), "an identity has already expired");
            } else {
                fail("proved nothing: " + AuthSamples.shown(proof.credentials()) + ": " + step);
            }
            assertFalse(expected.isEmpty(), "a successful authentication must yield at least one identity");
        }
    }

    @Test
    void whatStandsForAClientInAnAclIsValidAndMeansIt() {
        AuthScheme scheme = newScheme();
        for (Proof proof : fixture().accepted()) {
            for (String identity : proof.identities()) {
                boolean expands = scheme.expandsAuth() && !scheme.isAttribute(identity);
                assertTrue(!expands || scheme.valid(identity), identity);
                assertTrue(!expands || scheme.matches(identity, identity), identity);
            }
        }
    }

    /** The leader checks a write with the identities alone, in an instance that has never seen the credentials. */
    @Test
    void aLoginDoesNotChangeWhatAnIdentityMatches() {
        AuthScheme follower = newScheme();
        AuthScheme leader = newScheme();
        fixture().accepted().forEach(proof -> step(follower, proof.credentials()));
        for (String identity : identities()) {
            assertEquals(leader.isAttribute(identity), follower.isAttribute(identity), identity);
            for (String id : fixture().validIds()) {
                assertEquals(
                        leader.matches(identity, id),
                        follower.matches(identity, id),
                        () -> identity + " and " + id + ": return groups as attributes instead of storing them");
            }
        }
    }

    @Test
    void badCredentialsAreDeniedForAReasonThatDoesNotHoldThem() {
        AuthScheme scheme = newScheme();
        for (byte[] credentials : fixture().refused()) {
            AuthStep step = step(scheme, credentials);
            assertTrue(step instanceof AuthStep.Denied, () -> AuthSamples.shown(credentials) + " proved something");
            if (step instanceof AuthStep.Denied denied) {
                assertFalse(denied.reason().isBlank(), "a denial must have a reason for the log");
                assertTrue(
                        denied.reason().chars().noneMatch(Character::isISOControl), "the reason must be a single line");
                assertHidden(credentials, denied.reason());
            }
        }
    }

    @Test
    void expiredCredentialsProveNothingAndDenyNothing() {
        AuthScheme scheme = newScheme();
        for (byte[] credentials : fixture().expired()) {
            AuthStep step = step(scheme, credentials);
            assertTrue(
                    step instanceof AuthStep.Identities proved && proved.ids().isEmpty(),
                    () -> "a client that resends the credentials would lose its session: " + step);
        }
    }

    /**
     * Checks the scheme's lifecycle. A server reads the name before it starts a scheme, and may close a scheme that it
     * never started.
     */
    @Test
    void aLifeBeginsWithTheStartAndEndsWithTheClose() throws Exception {
        AuthSchemeFixture fixture = fixture();
        ContractContext context = new ContractContext(fixture.provider(), fixture.settings(), fixture.clock());
        AuthScheme scheme = fixture.provider().create(context);
        assertEquals(newScheme().scheme(), scheme.scheme());
        if (scheme instanceof Lifecycle life) {
            assertTrue(context.started().isEmpty(), "a thread was started before start()");
            life.start();
            life.close();
            for (Thread thread : context.started()) {
                assertFalse(thread.isAlive(), () -> "threads alive after close(): " + thread.getName());
            }
            ((Lifecycle) PluginUnderTest.create(fixture.provider(), fixture.settings(), fixture.clock())).close();
        }
    }

    @Test
    void noObjectShowsCredentialsInItsText() {
        AuthScheme scheme = newScheme();
        for (byte[] credentials : allCredentials()) {
            AuthExchange exchange = scheme.begin(fixture().peer());
            exchange.step(credentials.clone());
            assertHidden(credentials, exchange.toString());
            assertHidden(credentials, scheme.toString());
        }
    }

    @Test
    void theArrayWithTheCredentialsIsLeftAsItIs() {
        AuthScheme scheme = newScheme();
        for (byte[] credentials : allCredentials()) {
            byte[] given = credentials.clone();
            scheme.begin(fixture().peer()).step(given);
            assertArrayEquals(credentials, given);
        }
    }

    @Test
    void idsAreValidOrNot() {
        AuthScheme scheme = newScheme();
        assertEquals(fixture().standsInAcls(), !fixture().validIds().isEmpty(), "samples of valid ids");
        assertFalse(fixture().invalidIds().isEmpty(), "samples of invalid ids");
        fixture().validIds().forEach(id -> assertTrue(scheme.valid(id), () -> "not valid: " + id));
        fixture().invalidIds().forEach(id -> assertFalse(scheme.valid(id), () -> "valid: " + id));
    }

    @Test
    void anEntryMeansWhomItShouldMeanAndNobodyElse() {
        AuthScheme scheme = newScheme();
        assertEquals(fixture().standsInAcls(), !fixture().matching().isEmpty(), "samples of pairs that match");
        for (Pair pair : fixture().matching()) {
            assertTrue(scheme.valid(pair.expression()), () -> "not valid: " + pair.expression());
            assertTrue(scheme.matches(pair.identity(), pair.expression()), pair::toString);
        }
        for (Pair pair : fixture().foreign()) {
            assertTrue(scheme.valid(pair.expression()), () -> "not valid: " + pair.expression());
            assertFalse(scheme.matches(pair.identity(), pair.expression()), pair::toString);
        }
    }

    @Test
    void anEntryThatIsNotValidMeansNobody() {
        AuthScheme scheme = newScheme();
        for (String identity : identities()) {
            for (String expression : fixture().invalidIds()) {
                assertFalse(scheme.matches(identity, expression), () -> identity + " matches " + expression);
            }
        }
    }

    @Test
    void noInputMakesItThrow() throws UnknownHostException {
        long seed = System.nanoTime();
        AuthScheme scheme = newScheme();
        AuthSamples samples = new AuthSamples(seed);
        List<String> ids = samples.ids(identities());
        try {
            for (PeerFacts peer : peers()) {
                scheme.initialIdentities(peer);
                samples.credentials(allCredentials())
                        .forEach(credentials -> stepOrRetry(scheme.begin(peer), credentials));
            }
            for (String id : ids) {
                boolean valid = scheme.valid(id);
                scheme.userName(id);
                scheme.isAttribute(id);
                for (String identity : identities()) {
                    boolean matches = scheme.matches(identity, id);
                    assertTrue(valid || !matches, () -> identity + " matches an invalid id: " + id);
                    scheme.matches(id, identity);
                }
            }
        } catch (RuntimeException | Error failure) {
            throw new AssertionError("seed " + seed + ": " + RecentCalls.reason(failure), failure);
        }
    }

    @Test
    void theSameQuestionHasTheSameAnswerInEveryInstance() throws UnknownHostException {
        AuthScheme scheme = newScheme();
        List<Object> first = answers(scheme);
        assertEquals(first, answers(scheme));
        assertEquals(first, answers(newScheme()));
    }

    @Test
    void manyThreadsGetTheAnswersOfOne() throws Exception {
        AuthScheme scheme = newScheme();
        List<Object> expected = answers(scheme);
        ExecutorService executor = Executors.newFixedThreadPool(THREADS, Executors.defaultThreadFactory());
        try {
            List<Future<Boolean>> same = new ArrayList<>();
            for (int i = 0; i < THREADS; i++) {
                same.add(executor.submit(() -> {
                    boolean equal = true;
                    for (int round = 0; round < ROUNDS; round++) {
                        equal &= expected.equals(answers(scheme));
                    }
                    return equal;
                }));
            }
            for (Future<Boolean> answer : same) {
                assertTrue(answer.get(WAIT_SECONDS, TimeUnit.SECONDS), "the result differs under concurrency");
            }
        } finally {
            executor.shutdownNow();
            assertTrue(executor.awaitTermination(WAIT_SECONDS, TimeUnit.SECONDS), "a thread did not terminate");
        }
    }

    /** Collects all results of the scheme for the samples, in a fixed order. */
    private List<Object> answers(AuthScheme scheme) throws UnknownHostException {
        List<Object> answers = new ArrayList<>(List.of(scheme.scheme(), scheme.expandsAuth()));
        for (PeerFacts peer : peers()) {
            answers.add(scheme.initialIdentities(peer));
        }
        allCredentials().forEach(credentials -> answers.add(comparable(step(scheme, credentials))));
        List<String> ids = new ArrayList<>(fixture().validIds());
        ids.addAll(fixture().invalidIds());
        for (String id : ids) {
            answers.add(scheme.valid(id));
        }
        for (String identity : identities()) {
            answers.add(scheme.userName(identity));
            ids.forEach(id -> answers.add(scheme.matches(identity, id)));
            ids.stream()
                    .filter(id -> scheme.matches(identity, id))
                    .forEach(id -> answers.add(accessMatches(scheme, identity, id)));
        }
        return answers;
    }

    /** Collects the results of the scheme's access matcher for each permission, if it has one. */
    private static List<Boolean> accessMatches(AuthScheme scheme, String identity, String expression) {
        List<Boolean> results = new ArrayList<>();
        scheme.accessMatcher().ifPresent(matcher -> {
            for (int permission = 1; permission <= Permissions.ALL; permission <<= 1) {
                results.add(matcher.matches(identity, expression, new AccessRequest("/", permission)));
                results.add(
                        matcher.matches(identity, expression, new AccessRequest("/a/b", permission, Acl.OPEN_UNSAFE)));
            }
        });
        return results;
    }

    /**
     * Converts a step to a value that can be compared with {@code equals}. Omits the validity condition of the
     * identities, because that is a callback.
     */
    private static Object comparable(AuthStep step) {
        return step instanceof AuthStep.Identities proved ? proved.ids() : step;
    }

    private static void stepOrRetry(AuthExchange exchange, byte[] credentials) {
        try {
            exchange.step(credentials);
        } catch (AuthUnavailableException retry) {
            assertHidden(credentials, String.valueOf(retry.getMessage()));
        }
    }

    private AuthStep step(AuthScheme scheme, byte[] credentials) {
        return scheme.begin(fixture().peer()).step(credentials.clone());
    }

    private List<byte[]> allCredentials() {
        List<byte[]> all = new ArrayList<>();
        fixture().accepted().forEach(proof -> all.add(proof.credentials()));
        all.addAll(fixture().refused());
        all.addAll(fixture().expired());
        return all;
    }

    private List<String> identities() {
        List<String> identities = new ArrayList<>();
        fixture().accepted().forEach(proof -> identities.addAll(proof.identities()));
        fixture().matching().forEach(pair -> identities.add(pair.identity()));
        fixture().foreign().forEach(pair -> identities.add(pair.identity()));
        return identities;
    }

    /** Returns clients of all address families. The last one uses a transport without addresses. */
    private List<PeerFacts> peers() throws UnknownHostException {
        PeerFacts peer = fixture().peer();
        List<PeerFacts> peers = new ArrayList<>(List.of(peer));
        byte[][] addresses = {{10, 1, 2, 3}, new byte[16], {32, 1, 13, -72, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1}};
        for (byte[] address : addresses) {
            InetSocketAddress remote = new InetSocketAddress(InetAddress.getByAddress(address), 40000);
            peers.add(new PeerFacts(remote, peer.localAddress(), List.of()));
        }
        InetSocketAddress nowhere = InetSocketAddress.createUnresolved("nowhere.invalid", 40000);
        peers.add(new PeerFacts(nowhere, peer.localAddress(), List.of()));
        return peers;
    }

    private static void assertHidden(byte[] credentials, String text) {
        if (credentials.length >= SEARCHED_BYTES_MIN) {
            assertFalse(text.contains(new String(credentials, StandardCharsets.UTF_8)), "credentials are shown");
        }
    }
}
