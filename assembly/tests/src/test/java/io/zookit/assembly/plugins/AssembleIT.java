package io.zookit.assembly.plugins;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.HttpPage;
import io.zookit.assembly.fixture.Maven;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.PluginCompiler;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.fixture.ZooCfg;
import io.zookit.ports.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Builds custom distributions from the standard one and a list. */
@Tag("premerge")
class AssembleIT {
    private static final List<String> SMALL = List.of(
            "# small",
            "transport-netty",
            "consensus-single",
            "storage-memory # no files",
            "auth-world",
            "session-buckets",
            "-terminal");

    private static final List<String> MINIMAL_SELECTION =
            List.of("plugin.transport=selector", "plugin.storage=memory", "plugin.auth=world");

    @TempDir
    Path directory = Path.of("");

    @Test
    void theMinimalListMakesADistributionThatStarts() throws Exception {
        Path lists = Distribution.built().directory().resolve("lists");
        List<String> settings = MINIMAL_SELECTION;
        Path selector = directory.resolve("own/transport-selector");
        Distribution.copy(Maven.optionalPlugin("transport-selector"), selector);
        // A user's plugin takes precedence over a bundled one of the same name.
        Path own = directory.resolve("own/storage-memory");
        Distribution.copy(Distribution.built().plugins().resolve("storage-memory"), own);
        List<String> minimal = Files.readAllLines(lists.resolve("minimal.list"));
        Path archive = directory.resolve("made.zip");
        String removed = "made/plugins/storage-removed/storage.jar";
        try (ZipOutputStream earlier = new ZipOutputStream(Files.newOutputStream(archive))) {
            earlier.putNextEntry(new ZipEntry(removed));
        }
        Files.move(own.resolve(Distribution.list(own).get(0).getFileName()), own.resolve("own-library.jar"));
        try (Running run = assemble(minimal, String.join("\n", settings), selector, own)) {
            assertEquals(0, run.exitCode(), run.text());
        }
        // The archive exists only if zip is installed.
        if (Files.exists(archive)) {
            try (ZipFile zip = new ZipFile(archive.toFile())) {
                assertNull(zip.getEntry(removed), "a plugin of an earlier distribution");
                assertNotNull(zip.getEntry("made/bin/zkServer.sh"));
            }
        }
        Distribution made = new Distribution(directory.resolve("made"));
        assertEquals(
                List.of("auth-world", "consensus-single", "session-buckets", "storage-memory", "transport-selector"),
                Distribution.list(made.plugins()).stream()
                        .map(plugin -> plugin.getFileName().toString())
                        .toList());
        String notice = Files.readString(made.directory().resolve("NOTICE"));
        assertTrue(
                notice.contains("LMAX Disruptor") && notice.contains("plugins/storage-memory/own-library.jar"), notice);
        assertFalse(notice.contains("Netty") || notice.contains("Ajax.org") || notice.contains("jline-*"), notice);
        System.out.println("Minimal distribution: " + Files.size(directory.resolve("made.tar.gz")) + " bytes");
        assertEquals(List.of(), optionalFiles(made));
        try (Member server = Member.standalone(made, directory.resolve("server"), settings.toArray(String[]::new));
                Client client = Client.connect(server)) {
            assertEquals(List.of("zookeeper"), client.zk().getChildren("/", false));
        }
    }

    /** Returns the files of a distribution that a list can omit. */
    private static List<Path> optionalFiles(Distribution made) throws Exception {
        String patterns = Files.readAllLines(Distribution.built().directory().resolve("optional-parts.txt")).stream()
                .filter(line -> line.startsWith("-"))
                .flatMap(line -> Stream.of(line.split("/?\\s+|/$")).skip(1))
                .collect(Collectors.joining(",", "glob:{", "}"));
        PathMatcher optional = made.directory().getFileSystem().getPathMatcher(patterns);
        try (Stream<Path> files = Files.walk(made.directory())) {
            return files.map(made.directory()::relativize)
                    .filter(optional::matches)
                    .toList();
        }
    }

    @Test
    void aListKeepsEveryPartThatItDoesNotOmit() throws Exception {
        String[] settings = {"plugin.storage=memory", "plugin.auth=world"};
        try (Running run = assemble(SMALL, String.join("\n", settings))) {
            assertEquals(0, run.exitCode(), run.text());
        }
        Distribution made = new Distribution(directory.resolve("made"));
        Set<Path> omitted = new TreeSet<>(optionalFiles(Distribution.built()));
        optionalFiles(made).forEach(omitted::remove);
        assertEquals(
                Distribution.list(Distribution.built().lib()).stream()
                        .map(Distribution.built().directory()::relativize)
                        .filter(jar -> jar.toString().startsWith("lib/jline-"))
                        .collect(Collectors.toSet()),
                omitted);
        try (Member server = Member.standalone(made, directory.resolve("server"), settings)) {
            assertLinesAreReadAtATerminal(made, server);
        }
    }

    @Test
    void aPrivateConfigurationMakesTheArchivesPrivate() throws Exception {
        Set<PosixFilePermission> ownerOnly = PosixFilePermissions.fromString("rw-------");
        Files.createFile(
                Files.createDirectories(directory.resolve("conf")).resolve("zoo.cfg"),
                PosixFilePermissions.asFileAttribute(ownerOnly));
        try (Running run = assemble(SMALL, "plugin.storage=memory\nplugin.auth=world")) {
            assertEquals(0, run.exitCode(), run.text());
        }
        assertEquals(ownerOnly, Files.getPosixFilePermissions(directory.resolve("made.tar.gz")));
        if (Files.exists(directory.resolve("made.zip"))) {
            assertEquals(ownerOnly, Files.getPosixFilePermissions(directory.resolve("made.zip")));
        }
    }

    /** Without line editing, the shell still prompts, and confirms a large deletion. */
    private void assertLinesAreReadAtATerminal(Distribution made, Member server) throws Exception {
        StringBuilder typed = new StringBuilder("create /a\n");
        for (int i = 0; i < 20; i++) {
            typed.append("create /a/").append(i).append('\n');
        }
        Path lines = Files.writeString(directory.resolve("lines"), typed + "deleteall /a\nn\ndeleteall /a\ny\nquit\n");
        String script = "exec \"$0\" -server \"$1\" < \"$2\"";
        String zkCli = made.directory().resolve("bin/zkCli.sh").toString();
        try (Running run = Running.start(
                directory,
                Map.of("CLIENT_JVMFLAGS", "-Dzookit.prompt=true"),
                List.of("bash", "-c", script, zkCli, server.connectString(), lines.toString()))) {
            assertEquals(0, run.exitCode(), run.text());
            assertTrue(run.text().contains("(CONNECTED) 1] Created /a/0"), run.text());
            assertTrue(run.text().contains("Go on? [y/N] Nothing was changed."), run.text());
        }
        try (Client client = Client.connect(server)) {
            assertEquals(List.of("zookeeper"), client.zk().getChildren("/", false));
        }
    }

    @Test
    void aPartThatCannotBeLeftOutIsRefused() throws Exception {
        assertRefused(
                List.of("transport-netty", "-termnal"),
                "my.list:2",
                "-termnal is not an optional part",
                "-history, -diagnostics, -session-moves, -ensemble-status, -terminal, -tools, -docs, -deploy");
    }

    @Test
    void aMissingPluginIsReportedWithItsLine() throws Exception {
        assertRefused(List.of("transport-netty", "storage-mapbd"), "my.list:2", "no plugin storage-mapbd");
    }

    @Test
    void aPluginThatIsListedTwiceIsRefused() throws Exception {
        assertRefused(List.of("auth-ip", "auth-world", "auth-ip"), "my.list:3", "auth-ip is listed twice");
    }

    @Test
    void listMissingAConfiguredPluginIsRejected() throws Exception {
        assertRefused(SMALL, "plugin.storage=mapdb (default): no such plugin", "do not produce a working server");
    }

    @Test
    void aDirectoryThatIsNotListedIsNotSilentlyLeftOut() throws Exception {
        Path digest = Distribution.built().plugins().resolve("auth-digest");
        try (Running run = assemble(SMALL, "", digest)) {
            assertRefused(run, "auth-digest is named here but not in");
        }
    }

    @Test
    void anOptionalPluginAndARuntimeWithoutObjcopyWorkAfterAMove() throws Exception {
        Distribution kit = Distribution.built().copyTo(directory.resolve("kit"));
        Distribution.copy(
                Maven.optionalPlugin("transport-selector"),
                kit.directory().resolve("optional-plugins/transport-selector"));
        Files.copy(
                Distribution.built().directory().resolve("optional-parts.txt"),
                kit.directory().resolve("optional-parts.txt"));
        Path programs = Files.createDirectory(directory.resolve("programs"));
        for (Path place : List.of(Path.of("/usr/bin"), Path.of("/bin"))) {
            for (Path program : Distribution.list(place)) {
                Path link = programs.resolve(program.getFileName().toString());
                if (!link.endsWith("objcopy") && !Files.isSymbolicLink(link)) {
                    Files.createSymbolicLink(link, program);
                }
            }
        }
        Path lists = Distribution.built().directory().resolve("lists");
        String[] settings = MINIMAL_SELECTION.toArray(String[]::new);
        ZooCfg.write(directory.resolve("conf"), 2181, settings);

        ToolRun.of(
                        directory,
                        Map.of("PATH", programs.toString(), "JAVA_HOME", System.getProperty("java.home")),
                        List.of(
                                kit.directory() + "/bin/zkAssemble.sh",
                                lists + "/minimal.list",
                                "made",
                                "--runtime",
                                "--config",
                                "conf"))
                .expect(0);

        // JUnit would log a warning for each link.
        for (Path link : Distribution.list(programs)) {
            Files.delete(link);
        }
        Distribution moved = new Distribution(Files.move(directory.resolve("made"), directory.resolve("moved")));
        String release = Files.readString(moved.directory().resolve("runtime/release"));
        assertTrue(release.contains("jdk.security.auth") && release.contains("jdk.security.jgss"), release);
        try (Member server = Member.standalone(moved, directory.resolve("server"), settings);
                Client client = Client.connect(server)) {
            assertEquals(List.of("zookeeper"), client.zk().getChildren("/", false));
        }
    }

    @Test
    void aSourceWithLinksIsNeitherChangedNorLinked() throws Exception {
        Distribution kit = Distribution.built().copyTo(directory.resolve("kit"));
        Files.copy(
                Distribution.built().directory().resolve("optional-parts.txt"),
                kit.directory().resolve("optional-parts.txt"));
        for (String part : List.of("conf", "plugins/storage-memory")) {
            Path link = kit.directory().resolve(part);
            Files.createSymbolicLink(link, Files.move(link, directory.resolve("real-" + link.getFileName())));
        }
        Path production = Files.writeString(kit.directory().resolve("conf/zoo.cfg"), "production");
        Files.writeString(production.resolveSibling("server.keytab"), "secret");
        ZooCfg.write(directory.resolve("conf"), 2181, "plugin.storage=memory", "plugin.auth=world");
        Files.writeString(directory.resolve("my.list"), String.join("\n", SMALL) + "\n-tools\n");
        // The user's log encoder needs this jar, with or without the tools.
        String addedJar = "lib/jackson-databind-2.15.2.jar";
        new ZipOutputStream(Files.newOutputStream(kit.directory().resolve(addedJar))).close();

        ToolRun.of(
                        directory,
                        Map.of(),
                        List.of(kit.directory() + "/bin/zkAssemble.sh", "--config", "conf", "my.list", "made"))
                .expect(0);

        assertEquals("production", Files.readString(production));
        assertFalse(Files.exists(directory.resolve("made/conf/server.keytab")));
        assertEquals(
                List.of(directory.resolve("made").resolve(addedJar)),
                Distribution.list(directory.resolve("made/lib")).stream()
                        .filter(jar -> jar.toString().contains("/jackson-databind"))
                        .toList());
        assertFalse(Files.isSymbolicLink(directory.resolve("made/plugins/storage-memory")));
        for (Path standard : Distribution.list(Distribution.built().directory().resolve("conf"))) {
            assertTrue(
                    Files.exists(directory.resolve("made/conf").resolve(standard.getFileName())), standard::toString);
        }
    }

    @Test
    void withoutAConfigurationTheListSelectsItsPlugins() throws Exception {
        Distribution.copy(Maven.optionalPlugin("transport-selector"), directory.resolve("project/target/plugin"));
        Files.write(
                directory.resolve("my.list"),
                List.of(
                        "transport-selector",
                        "consensus-single",
                        "storage-files",
                        "storage-encrypted",
                        "auth-world",
                        "auth-x509",
                        "auth-jwt",
                        "session-buckets",
                        "-docs"));
        ToolRun.of(
                        directory,
                        Map.of(),
                        List.of(
                                Distribution.built().directory() + "/bin/zkAssemble.sh",
                                "my.list",
                                "made/",
                                "project/target/plugin",
                                Maven.source().resolve("plugins/auth-jwt").toString(),
                                Maven.optionalPlugin("storage-encrypted").toString()))
                .expect(0, "auth-jwt is included, but not in use", "storage-encrypted is included, but not in use");
        assertEquals(
                List.of("plugin.auth=world", "plugin.storage=files", "plugin.transport=selector"), selection("made"));
        assertTrue(Files.readAllLines(directory.resolve("made/conf/zoo_production.cfg"))
                .containsAll(selection("made")));
        assertTrue(Files.readString(directory.resolve("made/conf/zoo_production.cfg"))
                .contains("\n#metricsProvider.className="));
        assertTrue(Files.readString(directory.resolve("made/NOTICE")).contains("Connect2id"));

        Files.write(
                directory.resolve("my.list"),
                List.of(
                        "transport-selector",
                        "consensus-single",
                        "storage-mapdb",
                        "auth-world",
                        "session-buckets",
                        "-docs"));
        ToolRun.of(
                        directory,
                        Map.of(),
                        List.of(
                                directory + "/made/bin/zkAssemble.sh",
                                "my.list",
                                "second",
                                Distribution.built().plugins() + "/storage-mapdb"))
                .expect(0);
        assertEquals(List.of("plugin.auth=world", "plugin.transport=selector"), selection("second"));
    }

    @ParameterizedTest
    @CsvSource({
        "storage-mapdb, server.1=127.0.0.1:1:2 server.2=127.0.0.1:3:4, plugin.consensus=zab (default): no such plugin",
        "storage-memory storage-encrypted, tickTime=2000, plugin.storage=mapdb (default): no such plugin"
    })
    void anUnsafeSelectionIsNotImplied(String storages, String settings, String reason) throws Exception {
        Path conf = directory.resolve("conf");
        ZooCfg.write(conf, 2181, settings.split(" ", -1));
        Files.move(conf.resolve("zoo.cfg"), conf.resolve("zoo_sample.cfg"));
        Files.writeString(
                directory.resolve("my.list"),
                ("transport-netty consensus-single auth-world session-buckets " + storages).replace(' ', '\n'));
        List<String> command =
                new ArrayList<>(List.of(Distribution.built().directory() + "/bin/zkAssemble.sh", "my.list", "made"));
        if (storages.contains("encrypted")) {
            command.add(Maven.optionalPlugin("storage-encrypted").toString());
        }
        try (Running run = Running.start(directory, Map.of("ZOOCFGDIR", conf.toString()), command)) {
            assertRefused(run, reason);
        }
    }

    @Test
    void withoutAConfigurationNoSecretOfTheInstallationIsCopied() throws Exception {
        Path conf = directory.resolve("conf");
        ZooCfg.write(conf, 2181, "plugin.auth=world", "ssl.keyStore.password=hidden", "auth.own.token=hidden");
        Files.writeString(conf.resolve("tls.key"), "hidden");
        Path sample = Files.copy(conf.resolve("zoo.cfg"), conf.resolve("zoo_sample.cfg"));
        Files.write(
                directory.resolve("my.list"),
                Stream.concat(SMALL.stream(), Stream.of("auth-digest")).toList());
        List<String> command = List.of(Distribution.built().directory() + "/bin/zkAssemble.sh", "my.list", "made");
        Map<String, String> environment = Map.of("ZOOCFGDIR", conf.toString());
        ToolRun.of(directory, environment, command).expect(2, "zoo_sample.cfg sets ssl.keyStore.password");

        Files.delete(sample);
        ToolRun.of(directory, environment, command).expect(0, "not copied from " + conf + ": tls.key, zoo.cfg");
        assertEquals(List.of("plugin.auth=world", "plugin.storage=memory"), selection("made"));
        for (Path file : Distribution.list(directory.resolve("made/conf"))) {
            assertFalse(Files.readString(file).contains("=hidden") || file.endsWith("tls.key"), file::toString);
        }
    }

    @Test
    void aPluginThatDoesNotLoadIsRefusedEvenIfItIsNotSelected() throws Exception {
        Path broken = Files.createDirectory(directory.resolve("authorization-own"));
        Files.writeString(broken.resolve("own.jar"), "truncated");
        try (Running run = assemble(List.of("authorization-own"), "", broken)) {
            assertRefused(run, "authorization-own does not load", "own.jar");
        }
    }

    @Test
    void withoutTheToolsAPluginKeepsTheLibrariesThatItRequires() throws Exception {
        Path project = directory.resolve("project");
        Distribution.copy(Maven.source().resolve("templates/session-plugin/src"), project.resolve("src"));
        Path descriptor = project.resolve("src/main/java/module-info.java");
        Files.writeString(
                descriptor, Files.readString(descriptor).replaceFirst("requires", "requires io.zookit.recipes; $0"));
        Path plugin = directory.resolve("session-patient");
        PluginCompiler.build(directory, Distribution.built(), project, plugin);
        String[] settings = {"plugin.storage=memory", "plugin.auth=world", "plugin.session=patient"};
        List<String> list = new ArrayList<>(SMALL);
        list.addAll(List.of("session-patient", "admin", "-tools"));

        try (Running run = assemble(list, String.join("\n", settings), plugin)) {
            assertEquals(0, run.exitCode(), run.text());
            assertTrue(run.text().contains("kept lib/zookit-client-"), run.text());
            assertTrue(run.text().contains("kept lib/zookit-planner-"), run.text());
            assertTrue(run.text().contains("kept lib/zookit-subtree-"), run.text());
            assertFalse(run.text().contains("kept lib/zookit-tls-"), run.text());
        }
        Distribution made = new Distribution(directory.resolve("made"));
        try (Member server = Member.standalone(made, directory.resolve("server"), settings);
                Client client = Client.connect(server)) {
            assertEquals(List.of("zookeeper"), client.zk().getChildren("/", false));
        }
    }

    @ParameterizedTest
    @CsvSource({"-docs, true", "-ensemble-status, false"})
    void onlyItsOwnLineOmitsTheEnsembleStatus(String line, boolean isKept) throws Exception {
        int port = Ports.free();
        String[] settings = {
            "plugin.storage=memory", "plugin.auth=world", "admin.enableServer=true", "admin.serverPort=" + port
        };
        List<String> list = new ArrayList<>(SMALL);
        list.addAll(List.of("admin", "-history", "-tools", line));
        try (Running run = assemble(list, String.join("\n", settings))) {
            assertEquals(0, run.exitCode(), run.text());
        }
        Distribution made = new Distribution(directory.resolve("made"));
        String jars = Distribution.list(made.lib()).toString();
        assertEquals(isKept, jars.contains("zookit-health-"), jars);
        assertEquals(isKept, jars.contains("zookit-planner-"), jars);
        assertFalse(jars.contains("zookit-subtree-"), jars);
        try (Member _ = Member.standalone(made, directory.resolve("server"), settings)) {
            assertEquals(isKept, HttpPage.get(port, "/commands").body().contains("ensemble_status"));
            String status = HttpPage.get(port, "/commands/ensemble_status").body();
            assertTrue(status.contains(isKept ? "\"members\"" : "Unknown command"), status);
        }
    }

    private List<String> selection(String distribution) throws Exception {
        return Files.readAllLines(directory.resolve(distribution).resolve("conf/zoo_sample.cfg")).stream()
                .filter(line -> line.startsWith("plugin."))
                .sorted()
                .toList();
    }

    private void assertRefused(List<String> lines, String... parts) throws Exception {
        try (Running run = assemble(lines, "")) {
            assertRefused(run, parts);
        }
    }

    private void assertRefused(Running run, String... parts) throws Exception {
        assertEquals(2, run.exitCode(), run.text());
        for (String part : parts) {
            assertTrue(run.text().contains(part), () -> part + " is not in:\n" + run.text());
        }
        assertFalse(Files.exists(directory.resolve("made")), "a refused distribution was left");
        assertFalse(Files.exists(directory.resolve("made.unfinished")), "a part of a distribution was left");
    }

    private Running assemble(List<String> lines, String configuration, Path... plugins) throws Exception {
        Path list = Files.write(directory.resolve("my.list"), lines);
        Path conf = Files.createDirectories(directory.resolve("conf"));
        Files.writeString(conf.resolve("zoo.cfg"), "dataDir=" + directory + "\nclientPort=2181\n" + configuration);
        List<String> command = new ArrayList<>(List.of(
                Distribution.built().directory().resolve("bin/zkAssemble.sh").toString(),
                list.toString(),
                "--config",
                conf.toString(),
                directory.resolve("made").toString()));
        for (Path plugin : plugins) {
            command.add(plugin.toString());
        }
        return Running.start(directory, Map.of(), command);
    }
}
