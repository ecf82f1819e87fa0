package io.zookit.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.config.Config;
import io.zookit.config.Problem;
import io.zookit.spi.PluginContext;
import io.zookit.spi.PluginKind;
import io.zookit.spi.PluginProvider;
import io.zookit.spi.ServerClock;
import io.zookit.spi.Setting;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.auth.AuthSchemeProvider;
import io.zookit.spi.auth.IdentityGrant;
import io.zookit.spi.auth.IdentityGrantProvider;
import io.zookit.spi.consensus.Consensus;
import io.zookit.spi.consensus.ConsensusProvider;
import io.zookit.spi.session.SessionExpiry;
import io.zookit.spi.session.SessionExpiryProvider;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageProvider;
import io.zookit.spi.transport.ConnectionHandler;
import io.zookit.spi.transport.Transport;
import io.zookit.spi.transport.TransportProvider;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ThreadFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plugins that an application supplies, and the context that they receive. */
class PluginsTest {
    /** A provider that records the context that it receives. */
    private abstract static class Recording<T> {
        private final String id;
        private final List<Setting> settings;
        private final Class<T> product;
        PluginContext context;

        Recording(String id, Class<T> product, Setting... settings) {
            this.id = id;
            this.product = product;
            this.settings = List.of(settings);
        }

        public String id() {
            return id;
        }

        public List<Setting> settings() {
            return settings;
        }

        public T create(PluginContext given) {
            context = given;
            return product.cast(Proxy.newProxyInstance(
                    product.getClassLoader(),
                    new Class<?>[] {product},
                    (proxy, method, arguments) -> switch (method.getName()) {
                        case "hashCode" -> id.hashCode();
                        case "equals" -> proxy == arguments[0];
                        case "toString", "scheme" -> id;
                        default -> null;
                    }));
        }
    }

    private static final class FakeTransport extends Recording<Transport> implements TransportProvider {
        FakeTransport(String id) {
            super(id, Transport.class);
        }
    }

    /** A transport with only the mandatory methods. */
    private static final class PlaintextTransport implements TransportProvider {
        @Override
        public String id() {
            return "plain";
        }

        @Override
        public Transport create(PluginContext context) {
            return new Transport() {
                @Override
                public InetSocketAddress start(InetSocketAddress address, int backlog, ConnectionHandler handler) {
                    return address;
                }

                @Override
                public void execute(Runnable task) {
                    task.run();
                }

                @Override
                public void close() {}
            };
        }
    }

    private static final class FakeConsensus extends Recording<Consensus> implements ConsensusProvider {
        FakeConsensus(String id) {
            super(id, Consensus.class);
        }
    }

    private static final class FakeStorage extends Recording<Storage> implements StorageProvider {
        FakeStorage(String id, Setting... settings) {
            super(id, Storage.class, settings);
        }
    }

    private static final class FakeExpiry extends Recording<SessionExpiry> implements SessionExpiryProvider {
        FakeExpiry(String id) {
            super(id, SessionExpiry.class, new Setting("interval", "3000", "d", List.of("tickTime")));
        }
    }

    private static final class FakeScheme extends Recording<AuthScheme> implements AuthSchemeProvider {
        FakeScheme(String id) {
            super(id, AuthScheme.class);
        }
    }

    private static final class FakeGrant extends Recording<IdentityGrant> implements IdentityGrantProvider {
        FakeGrant(String id) {
            super(id, IdentityGrant.class);
        }
    }

    private final FakeStorage disk = new FakeStorage(
            "mapdb",
            new Setting("mmap", "yes", "d"),
            new Setting("size", "5", "d", List.of("preAllocSize")),
            new Setting("secretFile", null, "d"));
    private final FakeExpiry expiry = new FakeExpiry("buckets");
    private final FakeTransport net = new FakeTransport("netty");

    /** Returns a minimal set of plugins with which a server could start. */
    static List<PluginProvider<?>> usual() {
        return List.of(
                new FakeTransport("netty"),
                new FakeConsensus("single"),
                new FakeStorage("mapdb"),
                new FakeExpiry("buckets"),
                new FakeScheme("world"));
    }

    private PluginSource source(PluginProvider<?>... more) {
        List<PluginProvider<?>> providers = new ArrayList<>(List.of(
                net,
                new FakeConsensus("single"),
                disk,
                expiry,
                new FakeScheme("world"),
                new FakeScheme("ip"),
                new FakeScheme("digest"),
                new FakeGrant("super")));
        providers.addAll(List.of(more));
        return PluginSource.instances(providers.toArray(new PluginProvider<?>[0]));
    }

    private static Config config(String... keysAndValues) {
        Map<String, String> entries = new TreeMap<>(Map.of("dataDir", "/data"));
        for (int i = 0; i < keysAndValues.length; i += 2) {
            entries.put(keysAndValues[i], keysAndValues[i + 1]);
        }
        return Config.of(entries);
    }

    private static Plugins load(Config config, PluginSource source) {
        return Plugins.load(config, source, Surroundings.ofMachine("test"));
    }

    private static List<String> failures(Config config, PluginSource source) {
        return assertThrows(StartException.class, () -> load(config, source)).reasons();
    }

    private static List<String> warnings(Config config, PluginSource source) {
        return Plugins.check(config, source, Surroundings.ofMachine("test")).stream()
                .filter(problem -> problem.severity() == Problem.Severity.WARNING)
                .map(Problem::message)
                .toList();
    }

    @Test
    void aTransportWithoutTlsIsDetectedBeforeStartup() {
        Config config = config("plugin.transport", "plain", "clientPort", "2181", "secureClientPort", "2281");
        assertEquals(
                List.of("This transport has no TLS. Choose another by plugin.transport, or remove secureClientPort."),
                Problem.errorsOf(
                        Plugins.check(config, source(new PlaintextTransport()), Surroundings.ofMachine("test"))));
        assertEquals(
                List.of(),
                Problem.errorsOf(Plugins.check(
                        config("plugin.transport", "plain"),
                        source(new PlaintextTransport()),
                        Surroundings.ofMachine("test"))));
    }

    @Test
    void givesEachKindByItsType() {
        Plugins plugins = load(config(), source());
        assertEquals("netty", plugins.transport().toString());
        assertEquals("single", plugins.consensus().toString());
        assertEquals("mapdb", plugins.storage().toString());
        assertEquals("buckets", plugins.sessionExpiry().toString());
        assertEquals("[world, ip, digest]", plugins.authSchemes().toString());
        assertEquals("[super]", plugins.grants().toString());
        assertSame(plugins.storage(), plugins.storage());
    }

    @Test
    void authSchemesFollowConfigurationOrder() {
        Plugins plugins = load(config("plugin.auth", "digest, token ,world"), source(new FakeScheme("token")));
        assertEquals("[digest, token, world]", plugins.authSchemes().toString());
        assertEquals("[]", plugins.grants().toString());
    }

    @Test
    void apacheProviderClassNamesMapToPlugins() {
        Config config = config(
                "serverCnxnFactory", "org.apache.zookeeper.server.NettyServerCnxnFactory",
                "authProvider.1", "org.apache.zookeeper.server.auth.DigestAuthenticationProvider",
                "authProvider.2", "org.apache.zookeeper.server.auth.SASLAuthenticationProvider");
        assertEquals(
                "[world, ip, digest, sasl]",
                load(config, source(new FakeScheme("sasl"))).authSchemes().toString());
        assertEquals("[world, ip, digest]", load(config, source()).authSchemes().toString());
    }

    @Test
    void unknownProviderClassIsReportedAndAuthenticatesNoClient() {
        assertEquals(
                List.of(
                        "authProvider.1=org.apache.zookeeper.server.auth.KeyAuthenticationProvider: there is no plugin for"
                                + " the scheme key, so no client can authenticate with it. See docs/extend/writing-an-auth-plugin.md.",
                        "authProvider.2=org.apache.zookeeper.server.auth.SASLAuthenticationProvider: there is no plugin"
                                + " auth/sasl, so no client can authenticate with it. Add its jar to the application; a shaded jar must merge the files in META-INF/services."),
                warnings(
                        config(
                                "authProvider.1",
                                "org.apache.zookeeper.server.auth.KeyAuthenticationProvider",
                                "authProvider.2",
                                "org.apache.zookeeper.server.auth.SASLAuthenticationProvider"),
                        source()));
    }

    /** Under any key, such a class may replace a built-in scheme with a stricter one. */
    @Test
    void aCustomAuthenticationClassStopsStartup() {
        for (String key : List.of("authProvider.x509", "authProvider.1", "authProvider.sasl")) {
            for (String name : List.of("com.example.Strict", "org.apache.zookeeper.server.auth.StrictProvider")) {
                List<String> failures = failures(config(key, name), source());
                assertEquals(1, failures.size(), failures::toString);
                assertTrue(failures.get(0).startsWith(key + "=" + name + ": "), failures::toString);
                assertTrue(failures.get(0).contains("docs/extend/writing-an-auth-plugin.md"), failures::toString);
            }
        }
    }

    @Test
    void customConnectionFactoryIsRejectedWithTheAlternative() {
        assertEquals(
                List.of(
                        "serverCnxnFactory=com.example.Net: the network layer is not loaded by class name. Install a plugin and"
                                + " write plugin.transport=<id>."),
                failures(config("serverCnxnFactory", "com.example.Net"), source()));
    }

    @Test
    void aMalformedChoiceIsRefused() {
        assertEquals(
                List.of("plugin.storage=a,b: expected the id of one plugin."),
                failures(config("plugin.storage", "a,b"), source()));
        assertEquals(
                List.of("plugin.auth=world,,ip: expected ids of plugins, separated by commas."),
                failures(config("plugin.auth", "world,,ip"), source()));
        assertEquals(
                List.of("plugin.auth=ip,ip: ip is listed twice. Remove one."),
                failures(config("plugin.auth", "ip,ip"), source()));
    }

    @Test
    void twoInstancesOfOnePluginAreRefused() {
        assertEquals(
                List.of("storage/mapdb is provided twice: given by the application (" + FakeStorage.class.getName()
                        + ") and given by the application (" + FakeStorage.class.getName() + "). Remove one."),
                failures(config(), source(new FakeStorage("mapdb"))));
    }

    @Test
    void providerReturningNoInstanceIsRejected() {
        StorageProvider returnsNull = new StorageProvider() {
            @Override
            public String id() {
                return "nothing";
            }

            @Override
            public Storage create(PluginContext context) {
                return null;
            }
        };
        assertEquals(
                List.of("given by the application: the plugin storage/nothing cannot be created:"
                        + " java.lang.NullPointerException: create returned null"),
                failures(config("plugin.storage", "nothing"), source(returnsNull)));
    }

    @Test
    void pluginReceivesItsContext() {
        ServerClock clock = ServerClock.system();
        Config config = config("dataLogDir", "/log");
        Plugins.load(config, source(), new Surroundings("s1", clock, 42));
        PluginContext context = disk.context;
        assertSame(clock, context.clock());
        // This stub has the id mapdb, whose folder is inside version-2.
        assertEquals(Path.of("/data/version-2"), context.dataDirectory());
        assertEquals(Path.of("/log/version-2"), context.logDirectory());
        ThreadFactory threads = context.threads("log");
        Thread first = threads.newThread(() -> {});
        assertEquals("zookit-s1-log", first.getName());
        assertTrue(first.isDaemon());
        assertEquals("zookit-s1-log-2", threads.newThread(() -> {}).getName());
        long firstRandom = context.random().nextLong();
        assertNotEquals(firstRandom, net.context.random().nextLong());
        Plugins.load(config, source(), new Surroundings("s1", clock, 42));
        assertEquals(firstRandom, disk.context.random().nextLong());
    }

    @Test
    void settingsComeFromTheirKeyAnAliasOrTheDefault() {
        load(config("storage.mapdb.mmap", "off", "preAllocSize", "0x10", "tickTime", "2000"), source());
        assertEquals(Optional.of("off"), disk.context.settings().text("mmap"));
        assertEquals(16, disk.context.settings().number("size", 1, 100));
        assertEquals(Optional.empty(), disk.context.settings().text("secretFile"));
        assertEquals(2000, expiry.context.settings().number("interval", 1, 10_000));
        load(config(), source());
        assertTrue(disk.context.settings().flag("mmap"));
        assertEquals(5, disk.context.settings().number("size", 1, 100));
        assertEquals(3000, expiry.context.settings().number("interval", 1, 10_000));
    }

    @Test
    void numberedKeysAreJoinedIntoLines() {
        Setting servers = new Setting("members", null, "d", List.of("server.N"));
        FakeStorage numbered = new FakeStorage("other", servers);
        Config ensemble = config(
                "plugin.storage", "other",
                "initLimit", "10",
                "syncLimit", "5",
                "server.1", "a:1:2",
                "server.22", "b:1:2",
                "server.realm", "c");
        load(ensemble, source(numbered, new FakeConsensus("zab")));
        assertEquals(
                Optional.of("server.1=a:1:2\nserver.22=b:1:2"),
                numbered.context.settings().text("members"));
        load(config("plugin.storage", "other"), source(numbered));
        assertEquals(Optional.empty(), numbered.context.settings().text("members"));
    }

    @Test
    void theFullKeyWinsOverAnAlias() {
        load(config("storage.mapdb.size", "7", "preAllocSize", "8"), source());
        assertEquals(7, disk.context.settings().number("size", 1, 100));
    }

    @Test
    void aStandardSettingHasOnlyItsStandardKey() {
        FakeStorage other = new FakeStorage("other", Setting.standard("sync", "forceSync"));
        load(config("plugin.storage", "other", "forceSync", "no"), source(other));
        assertEquals(Optional.of("no"), other.context.settings().text("sync"));
        assertEquals(
                List.of(
                        "storage.other.sync=***: the plugin storage/other has no such setting. Use the standard key forceSync."),
                failures(config("plugin.storage", "other", "storage.other.sync", "no"), source(other)));
    }

    @Test
    void settingErrorNamesTheKeyAndExpectedValue() {
        load(config("storage.mapdb.size", "7"), source());
        assertEquals(
                "storage.mapdb.size=7: expected a power of two.",
                disk.context
                        .settings()
                        .invalid("size", "expected a power of two")
                        .getMessage());
        assertEquals(
                "storage.mapdb.secretFile is not set: expected a file.",
                disk.context
                        .settings()
                        .invalid("secretFile", "expected a file.")
                        .getMessage());
        assertEquals(
                "storage.mapdb.mmap=*** (default): expected a whole number, at least 0.",
                assertThrows(
                                RuntimeException.class,
                                () -> disk.context.settings().number("mmap", 0, Long.MAX_VALUE))
                        .getMessage());
    }

    @Test
    void anUndeclaredSettingIsABugOfThePlugin() {
        load(config(), source());
        assertThrows(
                IllegalArgumentException.class, () -> disk.context.settings().text("other"));
        assertThrows(
                IllegalArgumentException.class, () -> disk.context.settings().flag("secretFile"));
    }

    @Test
    void servicesOfAClassLoaderArePluginsToo(@TempDir Path directory) throws Exception {
        Path jar = PluginJar.storage("a.rocks", "rocks").write(directory.resolve("rocks.jar"));
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {jar.toUri().toURL()}, PluginsTest.class.getClassLoader())) {
            PluginSource source = PluginSource.several(PluginSource.services(loader), source());
            Plugins plugins = load(config("plugin.storage", "rocks"), source);
            assertEquals(
                    List.of(
                            new InstalledPlugin(
                                    PluginKind.STORAGE,
                                    "mapdb",
                                    FakeStorage.class.getName(),
                                    "given by the application",
                                    false),
                            new InstalledPlugin(PluginKind.STORAGE, "rocks", "a.rocks.Provider", "class path", true)),
                    plugins.installed().stream()
                            .filter(plugin -> plugin.kind() == PluginKind.STORAGE)
                            .toList());
        }
    }

    @Test
    void aServiceThatCannotBeInstantiatedIsReported(@TempDir Path directory) throws Exception {
        Path jar = PluginJar.storage("a.rocks", "rocks")
                .resource("META-INF/services/io.zookit.spi.storage.StorageProvider", "a.rocks.Gone\na.rocks.Provider\n")
                .write(directory.resolve("rocks.jar"));
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {jar.toUri().toURL()}, PluginsTest.class.getClassLoader())) {
            assertEquals(
                    List.of("StorageProvider cannot be created: java.util.ServiceConfigurationError:"
                            + " io.zookit.spi.storage.StorageProvider: Provider a.rocks.Gone not found. A jar is"
                            + " missing or is incompatible with the others."),
                    failures(config(), PluginSource.several(PluginSource.services(loader), source())));
        }
    }

    @Test
    void twoServersShareNothing() {
        Plugins one = load(config("tickTime", "1000"), source());
        PluginContext first = expiry.context;
        Plugins two = load(config("tickTime", "2000"), source());
        assertEquals(1000, first.settings().number("interval", 1, 10_000));
        assertEquals(2000, expiry.context.settings().number("interval", 1, 10_000));
        assertNotEquals(one.storage(), two.storage());
    }

    @Test
    void aWrongConfigurationDoesNotStart() {
        assertEquals(
                List.of("tickTime=x: expected a whole number, at least 1 (ms)."),
                failures(config("tickTime", "x"), source()));
    }
}
