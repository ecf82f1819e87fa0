package io.zookit.assembly.scripts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Maven;
import io.zookit.assembly.fixture.Page;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.fixture.Transcript;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.ports.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs {@code assembly/quickstart.sh} and the README in one shell, with free ports. The copy of the sources has no {@code .git},
 * and a space in its path. The user is {@code nobody} if the test runs as root.
 */
@Timeout(3600)
class QuickStartIT {
    private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(20);
    private static final Pattern RESULT = Pattern.compile("(?s)(.*)\nexit code (\\d+)\\.$");
    private static final String QUICK_START = "cd \"$SOURCES\" && assembly/quickstart.sh";
    private static final String CHANGE_SOURCES = "echo >> \"$SOURCES/docs/README.md\"";

    @TempDir
    Path home = Path.of("");

    private final int port = Ports.freeSequence(12);
    private final boolean isRoot = System.getProperty("user.name").equals("root");
    private Path sources = home;
    private @Nullable Running shell;

    @BeforeEach
    void copySources() throws Exception {
        sources = Files.createDirectory(home.resolve("my sources"));
        runAsTester(
                "tar -C \"$ORIGINAL\" -cf - --exclude=target --exclude=.git --exclude=./run --exclude=node_modules . | tar -xf -");
        Path sample = sources.resolve("conf/zoo_sample.cfg");
        Files.writeString(
                sample,
                Files.readString(sample).replace("=2181", "=" + port) + "admin.serverPort=" + (port + 9) + "\n");
    }

    @AfterEach
    void stopServers() throws Exception {
        try (Running opened = shell) {
            if (opened != null) {
                run("cd \"$SOURCES/run/zookit\" && { bin/zkCluster.sh kill; bin/zkServer.sh stop; }");
            }
        }
    }

    @Test
    void theReadmeWorksInOrderAndNoBuildDeletesData() throws Exception {
        Maven.configureHome(home, isRoot);
        String ports = " --client-port %d --quorum-port %d --election-port %d --admin-port %d"
                .formatted(port, port + 3, port + 6, port + 9);
        List<Page.Step> steps = Page.of("README.md").allSteps().stream()
                .filter(step -> !step.command().startsWith("mvn verify"))
                .toList();
        Transcript readme = new Transcript(steps, line -> run(line.replaceFirst("zkCluster.sh start$", "$0" + ports)));

        readme.runThrough("quickstart.sh").expect(0, "Zookit assembly", "port " + port, (port + 9) + "/console");
        readme.runThrough("zkCluster.sh stop");
        readme.assertComplete();
        run("zkTool.sh plugin new authorization teams && (cd authorization-teams && mvn verify && zkTool.sh plugin install .)")
                .expect(0);
        run("zkAssemble.sh lists/standard.list my-zookit").expect(0);
        run("ls repository/io/zookit/zookit-{spi,client,recipes,embedded}/*/*-sources.jar")
                .expect(0);
        assertFalse(run(QUICK_START).expect(0).text().contains("Building"));

        // The README of release 1.3.0 ran a server in the build's output.
        String files = "assembly/target/zookit/{conf/zoo.cfg,run/data/myid}";
        run("mkdir -p assembly/target/zookit/run/data && touch " + files).expect(0);
        run(CHANGE_SOURCES + "; " + QUICK_START).expect(1, "The build would delete");
        run("mvn --batch-mode --quiet clean && ls " + files + " && [ ! -e assembly/target/zookit/lib ]")
                .expect(0);
        run("zkCli.sh get /app/config").expect(0, "v1");
    }

    @Test
    void anUpdateRestartsTheServerAndKeepsTheUsersFiles() throws Exception {
        replaceMavenWithACopyOfTheBuild();
        run(QUICK_START).expect(0, "Building", "Started");
        run("cd run/zookit && bin/zkCli.sh create /app v1").expect(0);
        String pid = serverPid();
        assertFalse(run(QUICK_START).expect(0, "already running").text().contains("Building"));

        String added = "{bin/run/data,docs,lists,plugins/admin,repository}/mine";
        run("cd run/zookit && echo '# mine' >> conf/zoo.cfg && echo '<!-- mine -->' >> conf/logback.xml"
                        + " && bin/zkTool.sh plugin install optional-plugins/auth-jwt"
                        + " && touch lib/zookit-removed-1.0.0.jar plugins/{admin,auth-jwt}/removed.jar"
                        + " && mkdir -p bin/run/data && touch " + added)
                .expect(0);
        run(CHANGE_SOURCES + "; (export BREAK=yes; " + QUICK_START + ")").expect(1, "[ERROR] broken");
        assertEquals(pid, serverPid());

        // These variables belong to another server.
        run("(export ZOOCFGDIR=/nowhere ZOOPIDFILE=/nowhere/pid; " + QUICK_START + ")")
                .expect(0, "STOPPED", "Started");
        assertNotEquals(pid, serverPid());
        run("grep -q mine conf/zoo.cfg && grep -q mine conf/logback.xml && ls plugins/auth-jwt && bin/zkCli.sh get /app")
                .expect(0, "v1");
        assertEquals("", run("find lib plugins -name '*removed*.jar'").expect(0).text());
        run("ls replaced-jars/*/plugins/admin/removed.jar " + added).expect(0);
    }

    @Test
    void anInstallationThatWasMovedOutOfTheBuildKeepsItsData() throws Exception {
        replaceMavenWithACopyOfTheBuild();
        run("mvn && cp conf/zoo_sample.cfg assembly/target/zookit/conf && cd assembly/target/zookit")
                .expect(0);
        run("bin/zkServer.sh start && bin/zkCli.sh create /app v1; bin/zkServer.sh stop")
                .expect(0, "Created /app");
        run("cd \"$SOURCES\" && BREAK=yes assembly/quickstart.sh").expect(1, "The build failed");
        String refusal = run("mv assembly/target/zookit run/zookit && " + QUICK_START)
                .expect(1, "An installation was moved")
                .text();
        run(refusal.substring(refusal.lastIndexOf('\n') + 1) + " && " + QUICK_START)
                .expect(0);
        run("run/zookit/bin/zkCli.sh get /app").expect(0, "v1");
    }

    @Test
    void aConfiguredPidFileIdentifiesTheServer() throws Exception {
        replaceMavenWithACopyOfTheBuild();
        run("mkdir -p run/zookit/conf && echo 'ZOOPIDFILE=~/server.pid' > run/zookit/conf/zookeeper-env.sh")
                .expect(0);
        run(QUICK_START + " && ls ~/server.pid").expect(0, "Started");
        run(CHANGE_SOURCES + "; " + QUICK_START).expect(0, "STOPPED", "Started");
    }

    @Test
    void aConcurrentRunIsRefusedButAKilledOneDoesNotBlock() throws Exception {
        replaceMavenWithACopyOfTheBuild();
        run("DURING_BUILD=assembly/quickstart.sh assembly/quickstart.sh").expect(1, "already running as process");
        run("DURING_BUILD='xargs -a run/quickstart.pid kill -9' BREAK=yes assembly/quickstart.sh; ls run/quickstart.pid")
                .expect(0);
        run(QUICK_START).expect(0, "Started");
    }

    @Test
    void anInterruptIsNotReportedAsAFailedBuild() throws Exception {
        replaceMavenWithACopyOfTheBuild();
        // A test that runs in the background inherits an ignored SIGINT, which a shell cannot trap.
        ToolRun interrupted = run("DURING_BUILD='xargs -a run/quickstart.pid kill -INT' BREAK=yes"
                + " env --default-signal=INT assembly/quickstart.sh");
        assertFalse(interrupted.expect(1, "Interrupted").text().contains("failed"), interrupted::text);
        run(QUICK_START).expect(0, "Building", "Started");
    }

    @Test
    void aMissingProgramOrABusyPortIsNamed() throws Exception {
        replaceMavenWithACopyOfTheBuild();
        run("JAVA_HOME=/nowhere assembly/quickstart.sh").expect(1, "There is no JDK in /nowhere");
        run("mkdir ~/few && ln -s $(type -P bash cat cksum dirname find mkdir rm sed sort) ~/few")
                .expect(0);
        run("PATH=~/few assembly/quickstart.sh").expect(1, "Install Maven");
        try (ServerSocket taken = listen(port)) {
            run(QUICK_START).expect(1, "Port " + taken.getLocalPort() + " is in use", "clientPort in " + sources);
        }
        assertTrue(Files.notExists(sources.resolve("assembly/target")), "nothing was built");
        try (ServerSocket taken = listen(port + 9)) {
            run(QUICK_START).expect(0, "There is no console", taken.getLocalPort() + " cannot be opened");
        }
    }

    private static ServerSocket listen(int port) throws IOException {
        return new ServerSocket(port, 10, InetAddress.getLoopbackAddress());
    }

    /** Changes to the installation, and returns the process id of its server. */
    private String serverPid() throws Exception {
        return run("cd \"$SOURCES/run/zookit\" && cat run/data/zookeeper_server.pid")
                .expect(0)
                .text();
    }

    private void replaceMavenWithACopyOfTheBuild() throws Exception {
        runAsTester(
                "tar -C \"$ORIGINAL\" -cf ../build.tar --exclude='*.jsa' --exclude='*.tar.gz' assembly/target/zookit"
                        + " assembly/repository/target/{repository,optional-plugins,examples}");
        Path mvn = Files.writeString(Files.createDirectory(home.resolve("bin")).resolve("mvn"), """
                #!/bin/sh
                env DURING_BUILD= ${DURING_BUILD:-true} || exit 1
                [ -z "$BREAK" ] || { echo '[ERROR] broken'; exit 1; }
                tar -xf "$HOME/build.tar"
                """);
        Files.setPosixFilePermissions(mvn, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private void runAsTester(String command) throws Exception {
        Map<String, String> variables = Map.of("ORIGINAL", Maven.source().toString());
        try (Running running = Running.start(sources, variables, List.of("bash", "-o", "pipefail", "-c", command))) {
            assertEquals(0, running.exitCode(COMMAND_TIMEOUT), running::text);
        }
    }

    /** Types a line into the user's shell, which the first call opens. */
    private ToolRun run(String line) throws Exception {
        Running opened = shell == null ? openShell() : shell;
        shell = opened;
        int start = opened.text().length();
        opened.type("{ " + line + "\n} < /dev/null; printf '\\n\\nexit code %s.\\n' $?\n");
        Matcher result = RESULT.matcher("");
        Waiting.until(
                COMMAND_TIMEOUT,
                () -> result.reset(opened.text().substring(start)).matches(),
                () -> line + " ends:\n" + opened.text());
        return new ToolRun(Integer.parseInt(result.group(2)), result.group(1).strip());
    }

    private Running openShell() throws Exception {
        List<String> command = new ArrayList<>();
        if (isRoot) {
            runAsTester("chown -R 65534:65534 ..");
            command.addAll(List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"));
        }
        command.add("bash");
        Map<String, String> variables = Map.of(
                "HOME",
                home.toString(),
                "SOURCES",
                sources.toString(),
                "PATH",
                home + "/bin:" + System.getProperty("zookit.maven") + "/bin:" + System.getenv("PATH"),
                "MAVEN_OPTS",
                "-XX:+UseSerialGC -Duser.home=" + home);
        return Running.start(sources, variables, command);
    }
}
