package io.zookit.tck;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.model.Id;
import io.zookit.model.Permissions;
import io.zookit.model.ZnodePath;
import io.zookit.spi.Lifecycle;
import io.zookit.spi.PluginKind;
import io.zookit.spi.ServerClock;
import io.zookit.spi.auth.AccessRequest;
import io.zookit.spi.authorization.Authorizer;
import io.zookit.spi.authorization.AuthorizerProvider;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Contract test for an {@link Authorizer}: it decides the samples as expected, gives the same result in every instance
 * and thread, and accepts any valid path and any identity.
 */
public abstract class AuthorizerContract {
    @RegisterExtension
    static final TimeLimitedContract RULES = TimeLimitedContract.within(Duration.ofMinutes(1));

    private static final int THREADS = 4;
    private static final int ROUNDS = 20;
    /** The depth of the deepest path that fits into a request with default settings. */
    private static final int DEPTH_MAX = 500_000;

    private static final String FOREIGN_SCHEME = "contract-test";

    private final StartedPlugins living = new StartedPlugins();

    /**
     * A request of a client.
     *
     * @param identities the client's identities
     * @param request what the client wants to do
     */
    public record Access(List<Id> identities, AccessRequest request) {
        /** Creates the request of a client with one identity. */
        public Access(Id identity, String path, int permission) {
            this(List.of(identity), new AccessRequest(path, permission));
        }
    }

    /** Constructor for subclasses. */
    protected AuthorizerContract() {}

    /** Returns the provider of the authorizer. */
    protected abstract AuthorizerProvider provider();

    /**
     * Returns the settings by name, and creates the files that they refer to. Omitted settings have their defaults.
     *
     * @throws Exception if a file cannot be created, which fails the test
     */
    protected abstract Map<String, String> settings() throws Exception;

    /** Returns at least one request that the policy allows. */
    protected abstract List<Access> allowed();

    /** Returns at least one request that the policy denies. Include near misses, such as {@code /ab} beside {@code /a}. */
    protected abstract List<Access> denied();

    private Authorizer newAuthorizer() throws Exception {
        return living.start(PluginUnderTest.create(provider(), settings()));
    }

    @AfterEach
    @Remedy("Let close() release the plugin's resources without throwing.")
    void closeAuthorizers() {
        living.close();
    }

    @Test
    @Remedy("List the provider in META-INF/services, and do not override kind().")
    void theProviderIsRegistered() {
        assertEquals(PluginKind.AUTHORIZATION, provider().kind());
        assertTrue(
                ServiceLoader.load(AuthorizerProvider.class).stream()
                        .anyMatch(found -> found.type() == provider().getClass()),
                "META-INF/services does not name the provider");
    }

    @Test
    @Remedy("Correct allows() or the sample, and give samples in both allowed() and denied().")
    void theSamplesAreDecidedAsExpected() throws Exception {
        assertFalse(allowed().isEmpty() || denied().isEmpty(), "samples of allowed and of denied requests");
        assertSamples(newAuthorizer());
    }

    private void assertSamples(Authorizer authorizer) {
        allowed().forEach(access -> assertTrue(allows(authorizer, access), () -> "denied: " + access));
        denied().forEach(access -> assertFalse(allows(authorizer, access), () -> "allowed: " + access));
    }

    /** A client chooses the order of its logins, and resends them in any order after a reconnect. */
    @Test
    @Remedy("In allows(), examine every identity, and not only the first one.")
    void theOrderOfIdentitiesDoesNotMatter() throws Exception {
        Authorizer authorizer = newAuthorizer();
        for (Access sample : samples()) {
            List<Id> identities = new ArrayList<>(sample.identities());
            identities.add(new Id(FOREIGN_SCHEME, "other"));
            boolean expected = authorizer.allows(List.copyOf(identities), sample.request());
            Collections.reverse(identities);
            assertEquals(expected, authorizer.allows(List.copyOf(identities), sample.request()), sample::toString);
        }
    }

    /** Otherwise a client could authenticate a privileged name with a weaker scheme. */
    @Test
    @Remedy("In allows(), compare the scheme of an identity as well as its id.")
    void theSameIdInAnotherSchemeGrantsNothing() throws Exception {
        Authorizer authorizer = newAuthorizer();
        for (Access sample : allowed()) {
            List<Id> foreign = sample.identities().stream()
                    .map(identity -> new Id(FOREIGN_SCHEME, identity.id()))
                    .toList();
            List<Id> unknown = List.of(new Id(FOREIGN_SCHEME, "other"));
            assertTrue(
                    !authorizer.allows(foreign, sample.request()) || authorizer.allows(unknown, sample.request()),
                    () -> "the scheme is ignored: " + sample);
        }
    }

    /** The leader repeats the check of a write, in an instance that has seen other requests. */
    @Test
    @Remedy("Make allows() depend only on its arguments and the policy, and share no mutable object.")
    void everyInstanceAndThreadGetsTheSameResults() throws Exception {
        List<Access> requests = variations();
        List<Boolean> expected = results(newAuthorizer(), requests);
        Authorizer shared = newAuthorizer();
        assertSamples(shared);
        Callable<List<Boolean>> round = () -> results(shared, requests);
        ExecutorService executor = Executors.newFixedThreadPool(THREADS, Executors.defaultThreadFactory());
        try {
            for (Future<List<Boolean>> result : executor.invokeAll(Collections.nCopies(ROUNDS, round))) {
                assertEquals(expected, result.get());
            }
        } finally {
            executor.shutdownNow();
        }
    }

    /** A snapshot or the history would otherwise give a client what the policy denies it. */
    @Test
    @Remedy("Return false from allowsFullAccess() if allows() can deny those identities anything.")
    void fullAccessImpliesEveryPermissionOnEveryPath() throws Exception {
        Authorizer authorizer = newAuthorizer();
        for (Access access : variations()) {
            assertTrue(
                    !authorizer.allowsFullAccess(access.identities()) || allows(authorizer, access),
                    () -> "has full access, but is denied " + access);
        }
    }

    /** The check runs on the thread that serves all clients. Copying each ancestor of such a path takes minutes. */
    @Test
    @Remedy("In allows(), match the path in linear time, without recursion.")
    void theDeepestPathNeitherStallsNorThrows() throws Exception {
        Authorizer authorizer = newAuthorizer();
        for (Access sample : samples()) {
            String path = ZnodePath.child(sample.request().path(), "x") + "/x".repeat(DEPTH_MAX);
            AccessRequest request = new AccessRequest(path, sample.request().permission());
            assertEquals(
                    authorizer.allows(sample.identities(), request), authorizer.allows(sample.identities(), request));
        }
    }

    @Test
    @Remedy("In prepareReload(), read the whole policy, and return a task that replaces the old one.")
    void reloadingAnUnchangedPolicyChangesNoResult() throws Exception {
        Authorizer authorizer = newAuthorizer();
        authorizer.prepareReload().ifPresent(Runnable::run);
        assertSamples(authorizer);
    }

    /** A server may close an authorizer that it has never started. */
    @Test
    @Remedy("Start threads in start(), and stop and join them in close().")
    void threadsRunOnlyBetweenStartAndClose() throws Exception {
        ContractContext context = new ContractContext(provider(), settings(), ServerClock.system());
        Authorizer authorizer = provider().create(context);
        assertTrue(context.started().isEmpty(), "a thread was started before start()");
        if (authorizer instanceof Lifecycle life) {
            life.start();
            life.close();
            for (Thread thread : context.started()) {
                assertFalse(thread.isAlive(), () -> "threads alive after close(): " + thread.getName());
            }
            ((Lifecycle) PluginUnderTest.create(provider(), settings())).close();
        }
    }

    private List<Access> samples() {
        return Stream.concat(allowed().stream(), denied().stream()).toList();
    }

    /** Combines the clients and paths of the samples, and unusual ones, with every permission. */
    private List<Access> variations() {
        Set<List<Id>> clients = new LinkedHashSet<>(List.of(List.of(), List.of(new Id("", ""))));
        Set<String> paths = new LinkedHashSet<>(List.of(ZnodePath.ROOT, ZnodePath.CONFIG, "/ ", "/[*%\\\u00e4"));
        for (Access sample : samples()) {
            clients.add(sample.identities());
            sample.identities().forEach(identity -> clients.add(List.of(new Id(identity.scheme(), ""))));
            paths.add(sample.request().path());
            paths.add(ZnodePath.child(sample.request().path(), "0000000000"));
        }
        List<Access> all = new ArrayList<>(samples());
        for (List<Id> client : clients) {
            for (String path : paths) {
                for (int permission = 1; permission <= Permissions.ALL; permission <<= 1) {
                    boolean setsAcl = permission == Permissions.CREATE || permission == Permissions.ADMIN;
                    all.add(new Access(
                            client, new AccessRequest(path, permission, setsAcl ? Acl.OPEN_UNSAFE : List.of())));
                }
            }
        }
        return all;
    }

    private static List<Boolean> results(Authorizer authorizer, List<Access> requests) {
        return requests.stream().map(access -> allows(authorizer, access)).toList();
    }

    private static boolean allows(Authorizer authorizer, Access access) {
        return authorizer.allows(access.identities(), access.request());
    }
}
