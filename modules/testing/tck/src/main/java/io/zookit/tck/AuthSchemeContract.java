package io.zookit.tck;

import static io.zookit.tck.FailureText.call;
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
import java.util.function.Supplier;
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

    private static final String CORRECT_ONE = ". Correct the scheme or the sample";
    private static final String ONLY_VALID_IDS =
            "the fixture's matchesOnlyValidIds() is true. Validate the id, or remove that override";
    private static final String STATELESS =
            " changes with a login, which the leader does not see. Return groups as attributes instead of storing them";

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
    void theProviderIsRegisteredAndDeclaresItsSettings() {
        AuthSchemeProvider provider = fixture().provider();
        assertTrue(
                provider.id().matches("[a-z0-9-]+"),
                "id() must consist of lowercase letters, digits and dashes, but is " + provider.id());
        assertEquals(PluginKind.AUTH, provider.kind(), "do not override kind()");
        assertTrue(
                ServiceLoader.load(AuthSchemeProvider.class).stream()
                        .anyMatch(found -> found.type() == provider.getClass()),
                "add " + provider.getClass().getName() + " to META-INF/services/" + AuthSchemeProvider.class.getName());
        Set<String> names = new TreeSet<>();
        for (Setting setting : provider.settings()) {
            assertTrue(names.add(setting.name()), () -> "settings() declares " + setting.name() + " twice. Remove one");
            assertFalse(setting.description().isBlank(), () -> "settings() must describe " + setting.name());
        }
    }

    @Test
    void theSchemeNameIsValidInAnAcl() {
        String name = newScheme().scheme();
        assertFalse(name.isBlank(), "scheme() must return the name that ACL entries use");
        assertFalse(
                Set.of("auth", "super").contains(name),
                "scheme() returns " + name + ", which the server reserves. Choose another name");
    }

    @Test
    void initialIdentitiesAreValidAndMatchThemselves() throws UnknownHostException {
        AuthScheme scheme = newScheme();
        for (PeerFacts peer : peers()) {
            for (String identity : scheme.initialIdentities(peer)) {
                String reason = "initialIdentities() returns this identity, and an ACL must be able to name it";
                assertValid(true, scheme, identity, reason);
                assertMatches(true, scheme, identity, identity, reason);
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
                assertFalse(
                        condition != null && condition.getAsBoolean(),
                        "reauthenticateWhen() must not hold right after " + stepCall(proof.credentials())
                                + ", or the client reconnects forever");
            }
        }
    }

    @Test
    void validCredentialsAuthenticateTheClient() {
        AuthScheme scheme = newScheme();
        for (Proof proof : fixture().accepted()) {
            List<String> expected = proof.identities();
            AuthStep step = step(scheme, proof.credentials());
            if (step instanceof AuthStep.Identities proved) {
                assertEquals(
                        expected,
                        proved.ids(),
                        stepCall(proof.credentials()) + " must return the identities in accepted(), in order");
                assertTrue(
                        proved.lasts().getAsBoolean(),
                        stepCall(proof.credentials())
                                + " returns expired identities. Set the fixture's clock(), or move the sample to expired()");
            } else {
                fail(stepCall(proof.credentials())
                        + " must return Identities, because the sample is in accepted(), but returns " + step);
            }
            assertFalse(
                    expected.isEmpty(), "each sample in accepted() needs an identity. Move the others to expired()");
        }
    }

    @Test
    void anExpandedIdentityMatchesItself() {
        AuthScheme scheme = newScheme();
        for (Proof proof : fixture().accepted()) {
            for (String identity : proof.identities()) {
                if (scheme.expandsAuth() && !scheme.isAttribute(identity)) {
                    assertMatches(
                            true,
                            scheme,
                            identity,
                            identity,
                            "an auth entry is stored as this identity, without a call of valid(), and would lock out its owner."
                                    + " Match an id that equals the identity, or return false from expandsAuth()");
                    if (fixture().matchesOnlyValidIds()) {
                        assertValid(true, scheme, identity, ONLY_VALID_IDS);
                    }
                }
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
            assertEquals(
                    leader.isAttribute(identity),
                    follower.isAttribute(identity),
                    call("isAttribute", identity) + STATELESS);
            for (String id : fixture().validIds()) {
                assertEquals(
                        leader.matches(identity, id),
                        follower.matches(identity, id),
                        () -> call("matches", identity, id) + STATELESS);
            }
        }
    }

    @Test
    void invalidCredentialsAreDeniedWithoutBeingRevealed() {
        AuthScheme scheme = newScheme();
        for (byte[] credentials : fixture().refused()) {
            AuthStep step = step(scheme, credentials);
            assertTrue(
                    step instanceof AuthStep.Denied,
                    () -> stepCall(credentials) + " must return Denied, because the sample is in refused()");
            if (step instanceof AuthStep.Denied denied) {
                assertFalse(denied.reason().isBlank(), stepCall(credentials) + " must give a reason for the log");
                assertTrue(
                        denied.reason().chars().noneMatch(Character::isISOControl),
                        stepCall(credentials) + " must give a reason without line breaks or other control characters");
                assertHidden(credentials, denied.reason(), "Denied.reason()");
            }
        }
    }

    @Test
    void expiredCredentialsGrantNoIdentityAndAreNotDenied() {
        AuthScheme scheme = newScheme();
        for (byte[] credentials : fixture().expired()) {
            AuthStep step = step(scheme, credentials);
            assertTrue(
                    step instanceof AuthStep.Identities proved && proved.ids().isEmpty(),
                    () -> stepCall(credentials)
                            + " must return empty Identities, because clients resend expired credentials, but returns "
                            + step);
        }
    }

    /**
     * Checks the scheme's lifecycle. A server reads the name before it starts a scheme, and may close a scheme that it
     * never started.
     */
    @Test
    void threadsRunOnlyBetweenStartAndClose() throws Exception {
        AuthSchemeFixture fixture = fixture();
        ContractContext context = new ContractContext(fixture.provider(), fixture.settings(), fixture.clock());
        AuthScheme scheme = fixture.provider().create(context);
        assertEquals(
                newScheme().scheme(), scheme.scheme(), "scheme() must return the same name before and after start()");
        if (scheme instanceof Lifecycle life) {
            assertTrue(context.started().isEmpty(), "create() has started a thread. Move that to start()");
            life.start();
            life.close();
            for (Thread thread : context.started()) {
                assertFalse(thread.isAlive(), () -> "close() must stop and join the thread " + thread.getName());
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
            assertHidden(credentials, exchange.toString(), "the exchange's toString()");
            assertHidden(credentials, scheme.toString(), "the scheme's toString()");
        }
    }

    @Test
    void theCredentialsArrayIsNotModified() {
        AuthScheme scheme = newScheme();
        for (byte[] credentials : allCredentials()) {
            byte[] given = credentials.clone();
            scheme.begin(fixture().peer()).step(given);
            assertArrayEquals(
                    credentials, given, stepCall(credentials) + " must not change its argument. Work on a copy");
        }
    }

    @Test
    void idsAreValidatedAsExpected() {
        AuthScheme scheme = newScheme();
        assertEquals(
                fixture().standsInAcls(),
                !fixture().validIds().isEmpty(),
                "validIds() must have samples if and only if standsInAcls() is true");
        fixture().validIds().forEach(id -> assertValid(true, scheme, id, "the id is in validIds()" + CORRECT_ONE));
        fixture().invalidIds().forEach(id -> assertValid(false, scheme, id, "the id is in invalidIds()" + CORRECT_ONE));
    }

    @Test
    void anEntryMatchesOnlyTheIntendedIdentities() {
        AuthScheme scheme = newScheme();
        assertEquals(
                fixture().standsInAcls(),
                !fixture().matching().isEmpty(),
                "matching() must have samples if and only if standsInAcls() is true");
        fixture().matching().forEach(pair -> assertPair(true, scheme, pair, "the pair is in matching()"));
        fixture().foreign().forEach(pair -> assertPair(false, scheme, pair, "the pair is in foreign()"));
    }

    private void assertPair(boolean expected, AuthScheme scheme, Pair pair, String reason) {
        if (fixture().matchesOnlyValidIds() || !scheme.expandsAuth()) {
            assertValid(true, scheme, pair.expression(), reason + CORRECT_ONE);
        }
        assertMatches(expected, scheme, pair.identity(), pair.expression(), reason + CORRECT_ONE);
    }

    @Test
    void noInputMakesItThrow() throws UnknownHostException {
        long seed = System.nanoTime();
        AuthScheme scheme = newScheme();
        AuthSamples samples = new AuthSamples(seed);
        String remedy = "Return false or Denied for malformed input (seed " + seed + ")";
        for (PeerFacts peer : peers()) {
            String from = " for a client at " + peer.remoteAddress();
            assertReturns(
                    () -> "initialIdentities()" + from,
                    () -> scheme.initialIdentities(peer),
                    "Return an empty list instead");
            for (byte[] credentials : samples.credentials(allCredentials())) {
                assertReturns(
                        () -> stepCall(credentials) + from, () -> stepOrRetry(scheme.begin(peer), credentials), remedy);
            }
        }
        List<String> ids = new ArrayList<>(fixture().invalidIds());
        ids.addAll(samples.ids(identities()));
        for (String id : ids) {
            assertReturns(() -> call("valid", id), () -> scheme.valid(id), remedy);
            if (mustHandle(scheme, id)) {
                assertHandles(scheme, id, remedy);
            }
        }
    }

    /** An ACL holds only valid ids and expanded identities. */
    private boolean mustHandle(AuthScheme scheme, String id) {
        return fixture().matchesOnlyValidIds()
                || scheme.valid(id)
                || (scheme.expandsAuth() && identities().contains(id));
    }

    private void assertHandles(AuthScheme scheme, String id, String remedy) {
        assertReturns(
                () -> call("userName", id), () -> scheme.userName(id), "Return a placeholder for a malformed identity");
        assertReturns(() -> call("isAttribute", id), () -> scheme.isAttribute(id), remedy);
        for (String identity : identities()) {
            assertReturns(() -> call("matches", identity, id), () -> scheme.matches(identity, id), remedy);
            if (fixture().matchesOnlyValidIds()) {
                assertReturns(() -> call("matches", id, identity), () -> scheme.matches(id, identity), remedy);
                if (!scheme.valid(id)) {
                    assertMatches(false, scheme, identity, id, ONLY_VALID_IDS);
                }
            }
        }
    }

    private static void assertReturns(Supplier<String> call, Runnable invocation, String remedy) {
        try {
            invocation.run();
        } catch (RuntimeException | StackOverflowError failure) {
            throw new AssertionError(call.get() + " has thrown " + failure + "\n" + remedy, failure);
        }
    }

    private static void assertValid(boolean expected, AuthScheme scheme, String id, String reason) {
        if (scheme.valid(id) != expected) {
            fail(call("valid", id) + " must return " + expected + ", because " + reason);
        }
    }

    private static void assertMatches(boolean expected, AuthScheme scheme, String identity, String id, String reason) {
        if (scheme.matches(identity, id) != expected) {
            fail(call("matches", identity, id) + " must return " + expected + ", because " + reason);
        }
    }

    private static String stepCall(byte[] credentials) {
        // The credentials are samples, not secrets.
        return call("step", new String(credentials, StandardCharsets.UTF_8));
    }

    @Test
    void everyInstanceReturnsTheSameResults() throws UnknownHostException {
        AuthScheme scheme = newScheme();
        List<Result> first = results(scheme);
        assertResults(first, scheme, "when it is repeated. Keep no state between calls");
        assertResults(first, newScheme(), "in another instance. Derive it only from the arguments and the settings");
    }

    private void assertResults(List<Result> expected, AuthScheme scheme, String problem) throws UnknownHostException {
        List<Result> found = results(scheme);
        for (int i = 0; i < expected.size(); i++) {
            assertEquals(
                    expected.get(i).value(),
                    found.get(i).value(),
                    expected.get(i).call() + " has another result " + problem);
        }
    }

    @Test
    void concurrentCallsReturnTheSameResults() throws Exception {
        AuthScheme scheme = newScheme();
        List<Result> expected = results(scheme);
        ExecutorService executor = Executors.newFixedThreadPool(THREADS, Executors.defaultThreadFactory());
        try {
            List<Future<Boolean>> same = new ArrayList<>();
            for (int i = 0; i < THREADS; i++) {
                same.add(executor.submit(() -> {
                    for (int round = 0; round < ROUNDS; round++) {
                        assertResults(
                                expected,
                                scheme,
                                "on concurrent threads. Share no mutable object, such as a MessageDigest");
                    }
                    return true;
                }));
            }
            for (Future<Boolean> answer : same) {
                answer.get(WAIT_SECONDS, TimeUnit.SECONDS);
            }
        } finally {
            executor.shutdownNow();
            assertTrue(executor.awaitTermination(WAIT_SECONDS, TimeUnit.SECONDS), "a thread did not terminate");
        }
    }

    private record Result(String call, Object value) {}

    /** Collects all results of the scheme for the samples, in a fixed order. */
    private List<Result> results(AuthScheme scheme) throws UnknownHostException {
        List<Result> results = new ArrayList<>();
        results.add(new Result("scheme()", scheme.scheme()));
        results.add(new Result("expandsAuth()", scheme.expandsAuth()));
        peers().forEach(peer -> results.add(new Result("initialIdentities()", scheme.initialIdentities(peer))));
        allCredentials().forEach(each -> results.add(new Result(stepCall(each), comparable(step(scheme, each)))));
        List<String> ids = new ArrayList<>(fixture().validIds());
        ids.addAll(fixture().invalidIds());
        ids.forEach(id -> results.add(new Result(call("valid", id), scheme.valid(id))));
        ids.removeIf(id -> !mustHandle(scheme, id));
        for (String identity : identities()) {
            results.add(new Result(call("userName", identity), scheme.userName(identity)));
            for (String id : ids) {
                boolean matches = scheme.matches(identity, id);
                results.add(new Result(call("matches", identity, id), matches));
                if (matches) {
                    results.add(new Result(
                            call("AccessMatcher.matches", identity, id), accessMatches(scheme, identity, id)));
                }
            }
        }
        return results;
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
            assertHidden(credentials, String.valueOf(retry.getMessage()), "the message of AuthUnavailableException");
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

    private static void assertHidden(byte[] credentials, String text, String origin) {
        if (credentials.length >= SEARCHED_BYTES_MIN) {
            assertFalse(
                    text.contains(new String(credentials, StandardCharsets.UTF_8)),
                    origin + " contains the credentials of " + stepCall(credentials)
                            + ". Omit them, because the text may be logged");
        }
    }
}
