package io.zookit.assembly.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Running;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The private files of a distribution in an image. */
@Tag("premerge")
class ImagePermissionsIT {
    @TempDir
    Path directory = Path.of("");

    private String shell(int exitCode, String commands) throws Exception {
        Map<String, String> environment =
                Map.of("KIT", Distribution.built().directory().toString());
        try (Running shell = Running.start(directory, environment, List.of("bash", "-ec", commands))) {
            assertEquals(exitCode, shell.exitCode(), shell::text);
            return shell.text();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"conf", "conf/zoo.cfg conf/java.env conf/key"})
    void privateFilesStayPrivate(String restricted) throws Exception {
        // Runs only the installer's lines for that directory, without the change of owner, which needs root.
        shell(0, """
                umask 022; mkdir conf; touch conf/{zoo.cfg,java.env,key,logback.xml}; chmod go= %s
                grep -E '^(find|chmod) .*/opt/zookit/conf' "$KIT/image/install.sh" | sed 's,/opt/zookit/,,g; s/chown/true/' | bash -e
                """.formatted(restricted));
        for (String name : List.of("zoo.cfg", "java.env", "key")) {
            assertEquals(
                    "r--r-----",
                    PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve("conf/" + name))),
                    name);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"zoo.cfg", "zoo_sample.cfg", "java.env", "zookeeper-env.sh"})
    void anUnreadablePluginSelectionIsNotIgnored(String name) throws Exception {
        String output = shell(1, """
                cp -R "$KIT/bin" .; mkdir conf; touch generated.cfg conf/zoo_sample.cfg conf/%1$s; chmod 0 conf/%1$s
                [ "$(id -u)" != 0 ] || set -- setpriv --bounding-set=-all --inh-caps=-all
                "$@" bin/zkPluginConfig.sh generated.cfg
                """.formatted(name));
        assertTrue(output.contains("conf/" + name + ", which may select plugins"), output);
    }
}
