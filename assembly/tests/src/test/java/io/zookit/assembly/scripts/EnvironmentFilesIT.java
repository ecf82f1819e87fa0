package io.zookit.assembly.scripts;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.fixture.ZooCfg;
import io.zookit.ports.Ports;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A setting in an environment file reaches the server, or both its startup and {@code check-config} fail. */
@Tag("premerge")
class EnvironmentFilesIT {
    private static final String SETTING = "-Dzookeeper.skipACL=yes";
    private static final String SETTING_APPLIES = "NO ACL IS CHECKED";
    private static final String PRINT_COMMAND = "zkServer.sh --config . print-cmd";
    private static final String CHECK = "zkTool.sh --config . check-config --config-only";

    @TempDir
    Path directory = Path.of("");

    @BeforeEach
    void configure() throws IOException {
        ZooCfg.write(directory, Ports.free());
    }

    @ParameterizedTest
    @CsvSource({
        "zookeeper-env.sh, JVMFLAGS",
        "java.env, SERVER_JVMFLAGS",
        "environment, JAVA_OPTS",
        "environment, SERVER_JVMFLAGS"
    })
    void aFileAppliesOrIsRefused(String name, String variable) throws Exception {
        Path file = directory.resolve(name);
        for (String text : List.of(
                "%s=%s",
                "\ufeff# options\r\n%s=\"-Da=b \\\r\n %s\"\r\n",
                "# options\r%s=%s\r",
                "ZOO_LOG4J_PROP=INFO, CONSOLE\nHOST=$(no-such-program)\n%s=\"%s $(false)\"\n",
                "no-such-program\n%s=%s # -Dzookeeper.skipACL=yes\n",
                "echo false > nested; . ./nested\ndeclare -x %s=%s\n[ -n '' ] && export UNUSED=1\n")) {
            Files.writeString(file, text.formatted(variable, SETTING));
            run(PRINT_COMMAND).expect(0, SETTING + " ");
        }
        for (String encoding : List.of("UTF-16", "UTF-16LE")) {
            Files.write(file, (variable + "=" + SETTING).getBytes(encoding));
            assertRefused(name + " is encoded in UTF-16");
        }
        Files.writeString(file, "A=1\n%s=\"%s\n".formatted(variable, SETTING));
        assertRefused(name + " is not valid shell syntax");
        for (String text : List.of(
                "%s = %s\ntrue",
                "%s=-Da=b %s\r\n", "export %s=-Da=b %s", "%s=\"$(cat missing) %s\"", ". ./missing\n%s=%s")) {
            Files.writeString(file, text.formatted(variable, SETTING));
            assertRefused(name + " has a command that failed");
        }
        Files.delete(file);
        Files.createSymbolicLink(file, Path.of("unmounted"));
        assertRefused(name + " is not a file that this user can read");
    }

    @Test
    void aMistakeDoesNotKeepTheStatusFromBeingQueried() throws Exception {
        Files.writeString(directory.resolve("java.env"), "JVMFLAGS='");
        run("zkServer.sh --config . status").expect(1, "not valid shell syntax", "Client port found");
        run("zkServer.sh --config . restart").expect(2, "not valid shell syntax");
    }

    @Test
    void theScriptsReadZooCfgAsTheServerDoes() throws Exception {
        Path file = directory.resolve("zoo.cfg");
        String text = "\ufeff" + Files.readString(file).replace('\n', '\r');
        Files.writeString(file, text);
        run("zkServer.sh --config . status").expect(1, "Client port found");
        Files.writeString(file, text, StandardCharsets.UTF_16LE);
        run("zkServer.sh --config . start").expect(2, "zoo.cfg is encoded in UTF-16");
    }

    @Test
    void aServiceManagerMayHaveAppliedAValueWithoutQuotes() throws Exception {
        Files.writeString(directory.resolve("java.env"), "JVMFLAGS=-Da=b " + SETTING);
        run(PRINT_COMMAND).expect(2, "does not set -Dzookeeper.skipACL");
        run("JVMFLAGS='-Da=b " + SETTING + "' " + PRINT_COMMAND).expect(0, SETTING);
    }

    @Test
    void aFailedCommandMayLoseThePropertyOfAVariable() throws Exception {
        Files.writeString(directory.resolve("java.env"), "JVMFLAGS=-Da=b ${SECURITY}");
        run("SECURITY=" + SETTING + " " + PRINT_COMMAND).expect(2, "does not set -Dzookeeper.skipACL");
    }

    @Test
    void aClientDoesNotNeedTheFilesThatOnlyTheServerCanSource() throws Exception {
        Files.writeString(directory.resolve("java.env"), ". ./secrets");
        run("zkCli.sh --config . --help").expect(0);
    }

    @Test
    void debiansFileContributesOnlyPropertiesWithTheLowestPrecedence() throws Exception {
        Files.writeString(
                directory.resolve("environment"),
                "JAVA=/nowhere ZOOCFG=/nowhere\nJAVA_OPTS=\"-Xmx1k -Dzookeeper.log.dir=/nowhere " + SETTING + "\"\n");
        String command = run(PRINT_COMMAND).expect(0).text();
        assertFalse(command.contains("nowhere") || command.contains("-Xmx1k"), command);
        run(CHECK).expect(0, SETTING_APPLIES);
        run("SERVER_JVMFLAGS=-Dzookeeper.skipACL=no " + PRINT_COMMAND).expect(0, SETTING + " -Dzookeeper.skipACL=no");
    }

    @Test
    void aPropertyBesideAnotherConfigurationMustComeFromSomewhere() throws Exception {
        Files.writeString(directory.resolve("java.env"), "export SERVER_JVMFLAGS=" + SETTING);
        run("zkServer.sh print-cmd ./zoo.cfg").expect(2, "java.env is not read", "-Dzookeeper.skipACL", "--config .");
        run("zkTool.sh check-config --config-only ./zoo.cfg").expect(2, "java.env is not read");
        run(". ./java.env; zkServer.sh print-cmd ./zoo.cfg").expect(0, SETTING);
    }

    @Test
    void theCheckReadsAFileOfOptions() throws Exception {
        Files.writeString(directory.resolve("options"), "# -javaagent:missing.jar\n\"" + SETTING + "\"\n");
        run("SERVER_JVMFLAGS=@options " + CHECK).expect(0, SETTING_APPLIES);
    }

    private void assertRefused(String cause) throws Exception {
        run(PRINT_COMMAND).expect(2, cause);
        run(CHECK).expect(2, cause);
    }

    private ToolRun run(String command) throws Exception {
        String path = Distribution.built().directory().resolve("bin") + ":" + System.getenv("PATH");
        return ToolRun.of(directory, Map.of("PATH", path), List.of("bash", "-c", command));
    }
}
