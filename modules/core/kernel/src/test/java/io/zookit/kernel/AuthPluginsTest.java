package io.zookit.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.config.Config;
import io.zookit.spi.Lifecycle;
import io.zookit.spi.PluginContext;
import io.zookit.spi.PluginProvider;
import io.zookit.spi.Setting;
import io.zookit.spi.Settings;
import io.zookit.spi.auth.AuthExchange;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.auth.AuthSchemeProvider;
import io.zookit.spi.transport.PeerFacts;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The names and the lifecycle of authentication schemes. */
class AuthPluginsTest {
    private final List<String> lifecycleCalls = new ArrayList<>();

    private static Plugins load(String auth, PluginProvider<?>... more) {
        List<PluginProvider<?>> providers = new ArrayList<>(PluginsTest.usual());
        providers.addAll(List.of(more));
        return Plugins.load(
                Config.of(Map.of("dataDir", "/data", "plugin.auth", auth)),
                PluginSource.instances(providers.toArray(new PluginProvider<?>[0])),
                Surroundings.ofMachine("test"));
    }

    private static List<String> failures(String auth, PluginProvider<?>... providers) {
        return assertThrows(StartException.class, () -> load(auth, providers)).reasons();
    }

    @Test
    void duplicateSchemeNamesAreRejected() {
        assertEquals(
                List.of("the plugins auth/signed (given by the application) and auth/plain (given by the"
                        + " application) both call their scheme \"token\", so an ACL entry could match the"
                        + " clients of either. Remove one of the plugins from plugin.auth."),
                failures("signed,plain", new Provider("signed", "token"), new Provider("plain", "token")));
        assertEquals(
                1,
                load("signed", new Provider("signed", "token"), new Provider("plain", "token"))
                        .authSchemes()
                        .size(),
                "an unselected plugin causes no conflict");
    }

    @Test
    void aSchemeNameMustNotBeEmptyOrReserved() {
        for (String name : List.of("super", "auth", "", " ")) {
            List<String> failures = failures("mine", new Provider("mine", name));
            assertEquals(1, failures.size(), failures::toString);
            assertTrue(failures.get(0).contains("\"" + name + "\", which is reserved for the server"), failures.get(0));
        }
        List<String> failures = failures("mine", new Provider("mine", null));
        assertTrue(failures.get(0).contains("auth/mine failed to return its scheme name"), failures::toString);
    }

    @Test
    void lifecyclePluginsStartInOrderAndCloseInReverse() {
        ClosingStack running = new ClosingStack();
        load("world,one,two", new LifecycleProvider("one", null), new LifecycleProvider("two", null))
                .startAuthentication(running);
        assertEquals(List.of("start one", "start two"), lifecycleCalls);
        running.close();
        assertEquals(List.of("start one", "start two", "close two", "close one"), lifecycleCalls);
    }

    @Test
    void aPluginThatCannotStartIsClosedAndNamedWithTheCause() {
        ClosingStack running = new ClosingStack();
        Plugins plugins = load(
                "world,one,two",
                new LifecycleProvider("one", null),
                new LifecycleProvider("two", Path.of("/no/such/key")));
        StartException refused = assertThrows(StartException.class, () -> plugins.startAuthentication(running));
        assertEquals(
                List.of(
                        "given by the application: the plugin auth/two cannot start: NoSuchFileException: /no/such/key"),
                refused.reasons());
        assertInstanceOf(NoSuchFileException.class, refused.getCause());
        running.close();
        assertEquals(List.of("start one", "start two", "close two", "close one"), lifecycleCalls);
    }

    @Test
    void aPluginWhoseStartWasNeverReachedIsClosedToo() {
        ClosingStack running = new ClosingStack();
        Plugins plugins = load(
                "world,one,two",
                new LifecycleProvider("one", Path.of("/no/such/key")),
                new LifecycleProvider("two", null));
        assertThrows(StartException.class, () -> plugins.startAuthentication(running));
        running.close();
        assertEquals(List.of("start one", "close two", "close one"), lifecycleCalls);
    }

    @Test
    void unusableSettingIsReportedWithItsLine() {
        Plugins plugins = load("one", new LifecycleProvider("one", Path.of("")));
        StartException refused =
                assertThrows(StartException.class, () -> plugins.startAuthentication(new ClosingStack()));
        assertEquals(List.of("auth.one.file is not set: expected the path of a key."), refused.reasons());
    }

    private static class Scheme implements AuthScheme {
        private final String name;

        Scheme(String name) {
            this.name = name;
        }

        @Override
        public String scheme() {
            return name;
        }

        @Override
        public AuthExchange begin(PeerFacts peer) {
            throw new UnsupportedOperationException("not used here");
        }

        @Override
        public boolean valid(String id) {
            return false;
        }

        @Override
        public boolean matches(String identity, String expression) {
            return false;
        }

        @Override
        public boolean expandsAuth() {
            return false;
        }
    }

    private record Provider(String id, String scheme) implements AuthSchemeProvider {
        @Override
        public AuthScheme create(PluginContext context) {
            return new Scheme(scheme);
        }
    }

    /** Its scheme reads the key file at startup. A null path is skipped, and an empty one is an invalid setting. */
    private final class LifecycleProvider implements AuthSchemeProvider {
        private final String id;
        private final Path key;

        LifecycleProvider(String id, Path key) {
            this.id = id;
            this.key = key;
        }

        @Override
        public String id() {
            return id;
        }

        @Override
        public List<Setting> settings() {
            return List.of(new Setting("file", null, "A key."));
        }

        @Override
        public AuthScheme create(PluginContext context) {
            return new LifecycleScheme(id, key, context.settings(), lifecycleCalls);
        }
    }

    private static final class LifecycleScheme extends Scheme implements Lifecycle {
        private final Path key;
        private final Settings settings;
        private final List<String> lifecycleCalls;

        LifecycleScheme(String name, Path key, Settings settings, List<String> lifecycleCalls) {
            super(name);
            this.key = key;
            this.settings = settings;
            this.lifecycleCalls = lifecycleCalls;
        }

        @Override
        public void start() throws Exception {
            lifecycleCalls.add("start " + scheme());
            if (key != null && key.toString().isEmpty()) {
                throw settings.invalid("file", "expected the path of a key");
            }
            if (key != null) {
                Files.readAllBytes(key);
            }
        }

        @Override
        public void close() {
            lifecycleCalls.add("close " + scheme());
        }
    }
}
