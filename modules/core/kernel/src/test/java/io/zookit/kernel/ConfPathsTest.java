package io.zookit.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.config.Config;
import io.zookit.spi.PluginContext;
import io.zookit.spi.PluginProvider;
import io.zookit.spi.Setting;
import io.zookit.spi.auth.IdentityGrant;
import io.zookit.spi.auth.IdentityGrantProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The working directory of these tests has no {@code conf}. {@code ConfFallbackIT} covers one that has. */
class ConfPathsTest {
    @TempDir
    Path home = Path.of("");

    private final List<String> received = new ArrayList<>();

    private final class Groups implements IdentityGrantProvider {
        @Override
        public String id() {
            return "groups";
        }

        @Override
        public List<Setting> settings() {
            return List.of(new Setting("file", "conf/groups", "d", List.of("groupFile", "ssl.keyStore.location")));
        }

        @Override
        public boolean reloadable() {
            return true;
        }

        @Override
        public IdentityGrant create(PluginContext context) {
            received.add(context.settings().text("file").orElseThrow());
            return identities -> List.of();
        }
    }

    @BeforeEach
    void install() throws IOException {
        for (String file : List.of("bin/zkServer.sh", "conf/groups", "conf/more/groups", "config/groups", "groups")) {
            Files.createDirectories(home.resolve(file).getParent());
            Files.createFile(home.resolve(file));
        }
    }

    private Config config(String line) throws IOException {
        Path file = Files.write(
                home.resolve("conf/zoo.cfg"),
                List.of("dataDir=/data", "clientPort=0", "plugin.auth=world,groups", line));
        return Config.read(List.of(file.toString()), Map.of());
    }

    private Plugins load(String line) throws IOException {
        List<PluginProvider<?>> providers = new ArrayList<>(PluginsTest.usual());
        providers.add(new Groups());
        return Plugins.load(config(line), new PluginSource.Instances(providers), Surroundings.ofMachine("test"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"auth.groups.file=conf/groups", "auth.groups.file=./conf/more/groups", "groupFile=conf/groups"})
    void aPathBelowConfFallsBackToTheInstallation(String line) throws IOException {
        load(line);
        assertEquals(List.of(home.resolve(value(line)).normalize().toString()), received);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "auth.groups.file=groups",
                "auth.groups.file=config/groups",
                "auth.groups.file=conf/../groups",
                "auth.groups.file=conf",
                "auth.groups.file=conf/missing",
                "auth.groups.file=/conf/groups",
                "ssl.keyStore.location=conf/groups"
            })
    void anyOtherValueIsUnchanged(String line) throws IOException {
        load(line);
        assertEquals(List.of(value(line)), received);
    }

    @Test
    void onlyAnInstallationIsSearched() throws IOException {
        Files.delete(home.resolve("bin/zkServer.sh"));
        load("");
        assertEquals(List.of("conf/groups"), received);
    }

    @Test
    void aReloadKeepsTheLocationOfADeletedFile() throws IOException {
        Path file = home.resolve("conf/groups");
        Plugins plugins = load("");
        Files.delete(file);
        plugins.prepareReload(config(""));
        assertEquals(List.of(file.toString(), file.toString()), received);
    }

    private static String value(String line) {
        return line.substring(line.indexOf('=') + 1);
    }
}
