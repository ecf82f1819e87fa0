package io.zookit.assembly.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Running;
import java.io.IOException;
import java.lang.module.Configuration;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.lang.module.ResolvedModule;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("premerge")
class LayoutIT {
    private final Distribution distribution = Distribution.built();

    /** Follows the links from the README, so that a user's own notes in {@code docs} are not checked. */
    @Test
    void everyLinkInTheShippedPagesHasItsTarget() throws IOException {
        Pattern link = Pattern.compile("]\\(([^)#:]+)(#[^)]*)?\\)");
        List<Path> targets = new ArrayList<>(List.of(distribution.directory().resolve("README.md")));
        for (int next = 0; next < targets.size(); next++) {
            Path page = targets.get(next);
            if (page.toString().endsWith(".md") && Files.exists(page)) {
                link.matcher(Files.readString(page))
                        .results()
                        .map(found -> page.resolveSibling(found.group(1)).normalize())
                        .filter(target -> !targets.contains(target))
                        .forEach(targets::add);
            }
        }
        assertTrue(targets.size() > 50, targets::toString);
        assertEquals(List.of(), targets.stream().filter(Files::notExists).toList());
    }

    @Test
    void libContainsOnlyTheServerAndItsDependencies() {
        assertEquals(
                new TreeSet<>(Set.of(
                        "ch.qos.logback.classic",
                        "ch.qos.logback.core",
                        "com.lmax.disruptor",
                        "info.picocli",
                        "io.zookit.backup",
                        "io.zookit.cli",
                        "io.zookit.client",
                        "io.zookit.config",
                        "io.zookit.diagnostics",
                        "io.zookit.export",
                        "io.zookit.gateway",
                        "io.zookit.history",
                        "io.zookit.jobs",
                        "io.zookit.json",
                        "io.zookit.kernel",
                        "io.zookit.launchers",
                        "io.zookit.model",
                        "io.zookit.monitoring",
                        "io.zookit.moves",
                        "io.zookit.operation",
                        "io.zookit.snapshotting",
                        "io.zookit.pipeline",
                        "io.zookit.planner",
                        "io.zookit.recipes",
                        "io.zookit.relay",
                        "io.zookit.sasl",
                        "io.zookit.server",
                        "io.zookit.session",
                        "io.zookit.integrity",
                        "io.zookit.shell",
                        "io.zookit.spi",
                        "io.zookit.health",
                        "io.zookit.memberstatus",
                        "io.zookit.storagehost",
                        "io.zookit.subtree",
                        "io.zookit.tls",
                        "io.zookit.tree",
                        "io.zookit.watch",
                        "io.zookit.wire",
                        "org.jline.nativ",
                        "org.jline.reader",
                        "org.jline.terminal",
                        "org.jline.terminal.jni",
                        "org.slf4j",
                        "tools.jackson.core")),
                new TreeSet<>(modulesIn(distribution.lib()).keySet()));
    }

    @Test
    void everyModuleOfLibHasADescriptorOfItsOwn() {
        modulesIn(distribution.lib())
                .values()
                .forEach(descriptor -> assertFalse(descriptor.isAutomatic(), descriptor::toNameAndVersion));
    }

    /** Java opens each jar on the module path during startup. */
    @Test
    void aServerIsStartedWithTheModulesItNeedsAndNoOthers() throws Exception {
        List<String> command = List.of(distribution.script().toString(), "print-cmd");
        try (Running printed = Running.start(distribution.directory(), Map.of(), command)) {
            assertEquals(0, printed.exitCode(), printed::text);
            Matcher path = Pattern.compile("--module-path (\\S+) ").matcher(printed.text());
            assertTrue(path.find(), printed::text);
            ModuleFinder jars = ModuleFinder.of(
                    Stream.of(path.group(1).split(":")).map(Path::of).toArray(Path[]::new));
            Configuration needed = ModuleLayer.boot()
                    .configuration()
                    .resolveAndBind(jars, ModuleFinder.of(), Set.of("io.zookit.launchers"));
            assertEquals(
                    names(needed.modules().stream().map(ResolvedModule::reference)), names(jars.findAll().stream()));
        }
    }

    @Test
    void bothStartScriptsHaveTheSameTuningOptions() throws IOException {
        Set<String> options = tuningOptions("zkServer.sh");
        options.addAll(tuningOptions("zkEnv.sh"));
        // This option is only for glibc.
        options.remove("-XX:TrimNativeHeapInterval=30000");
        // zkServer.cmd does not start with a small heap.
        options.remove("-XX:MinHeapSize=8m");
        // zkServer.cmd does not check Java's version, and these options are only for Java 25.
        options.removeIf(option ->
                option.matches("-XX:(AsyncDeflationInterval|ServiceThreadCleanupInterval|G1ConcRefinementThreads)=.*"));
        // zkEnv.sh takes this value from a variable.
        options.add("-XX:ErgoHeapSizeLimit=1000m");
        Set<String> onWindows = tuningOptions("zkServer.cmd");
        onWindows.addAll(tuningOptions("zkEnv.cmd"));

        assertTrue(options.contains("-XX:MaxInlineLevel=9"), options::toString);
        assertEquals(options, onWindows);
    }

    private Set<String> tuningOptions(String script) throws IOException {
        return Pattern.compile("-XX:\\w+=[0-9]\\w*|-Dio\\.netty[\\w.]+=\\w+")
                .matcher(Files.readString(distribution.script().resolveSibling(script)))
                .results()
                .map(MatchResult::group)
                // This option belongs to the tools and to ZOO_FOOTPRINT=small.
                .filter(option -> !option.equals("-XX:TieredStopAtLevel=1"))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Set<String> names(Stream<ModuleReference> modules) {
        return modules.map(module -> module.descriptor().name()).collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void thePluginsAreThoseOfTheList() throws Exception {
        List<String> listed = Files.readAllLines(Path.of("../plugins/standard.list")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .sorted()
                .toList();
        assertEquals(
                listed,
                Distribution.list(distribution.plugins()).stream()
                        .map(plugin -> plugin.getFileName().toString())
                        .toList());
    }

    /** The tools' libraries for TLS, SASL and exports are exempt, because the server does not load them from lib. */
    @Test
    void pluginsDoNotDuplicateServerLibraries() {
        Set<String> server = new HashSet<>(modulesIn(distribution.lib()).keySet());
        server.removeAll(Set.of("io.zookit.sasl", "io.zookit.tls", "io.zookit.export"));
        for (Path plugin : Distribution.list(distribution.plugins())) {
            Set<String> twice = new HashSet<>(modulesIn(plugin).keySet());
            twice.retainAll(server);
            assertEquals(Set.of(), twice, plugin::toString);
        }
    }

    @Test
    void everyPluginDirectoryIsComplete() {
        Set<String> roots = new HashSet<>(modulesIn(distribution.lib()).keySet());
        ModuleFinder.ofSystem()
                .findAll()
                .forEach(module -> roots.add(module.descriptor().name()));
        Configuration server =
                Configuration.empty().resolve(ModuleFinder.ofSystem(), ModuleFinder.of(distribution.lib()), roots);
        for (Path plugin : Distribution.list(distribution.plugins())) {
            ModuleFinder finder = ModuleFinder.of(plugin);
            // Resolution fails, naming both sides, when a module of the directory requires one that is nowhere.
            server.resolve(ModuleFinder.of(), finder, modulesIn(plugin).keySet());
            assertTrue(
                    modulesIn(plugin).values().stream()
                            .anyMatch(descriptor -> !descriptor.provides().isEmpty()),
                    () -> plugin + " provides nothing");
        }
    }

    @Test
    void scriptsAreExecutableAndDocumentsArePresent() {
        for (Path script : Distribution.list(distribution.directory().resolve("bin"))) {
            assertTrue(Files.isExecutable(script) || script.toString().endsWith(".cmd"), script::toString);
        }
        for (Path script : Distribution.list(distribution.directory().resolve("image"))) {
            assertTrue(Files.isExecutable(script), script::toString);
        }
        for (String file : List.of("LICENSE", "README.md", "conf/zoo_sample.cfg", "conf/logback.xml", "docs")) {
            assertTrue(Files.exists(distribution.directory().resolve(file)), file);
        }
    }

    @Test
    void noticeNamesEveryBundledLibrary() throws Exception {
        String notice = Files.readString(distribution.directory().resolve("NOTICE"));
        try (Stream<Path> files = Files.walk(distribution.directory())) {
            List<String> missing = files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".jar") && !name.startsWith("zookit-"))
                    .filter(name -> !notice.contains(name.split("-", 2)[0] + "-*.jar"))
                    .toList();
            assertEquals(List.of(), missing, "NOTICE lacks these libraries");
        }
    }

    /** The other pages assume that the reader has the source tree. */
    @Test
    void filesReferencedByOperatorDocsExist() throws Exception {
        Pattern named = Pattern.compile("\\bdeploy/(?!image/|Containerfile)[\\w./-]*\\w");
        Set<String> files = new TreeSet<>();
        for (String page :
                List.of("monitoring", "deploying", "kubernetes", "kubernetes-backup", "migrating-from-apache")) {
            String text = Files.readString(distribution.directory().resolve("docs/operate/" + page + ".md"));
            named.matcher(text).results().map(MatchResult::group).forEach(files::add);
        }
        assertTrue(files.contains("deploy/monitoring/alerts.yml"), files::toString);
        for (String file : files) {
            assertTrue(Files.exists(distribution.directory().resolve(file)), file);
        }
    }

    /** An image's entry point writes zoo.cfg only where there is none. */
    @Test
    void theConfigurationIsASampleOnly() {
        assertFalse(Files.exists(distribution.directory().resolve("conf/zoo.cfg")));
    }

    @Test
    void bothArchivesHoldTheSameFilesBelowOneDirectory() throws Exception {
        String name = "zookit-" + System.getProperty("zookit.version");
        Path target = distribution.directory().getParent();
        Set<String> inZip;
        try (ZipFile zip = new ZipFile(target.resolve(name + ".zip").toFile())) {
            inZip = zip.stream().map(ZipEntry::getName).collect(Collectors.toCollection(TreeSet::new));
        }
        try (Running tar = Running.start(
                target,
                Map.of(),
                List.of("tar", "-tvzf", target.resolve(name + ".tar.gz").toString()))) {
            assertEquals(0, tar.exitCode(), tar.text());
            Set<String> inTar = tar.text()
                    .lines()
                    .map(line -> line.substring(line.indexOf(name)))
                    .collect(Collectors.toCollection(TreeSet::new));
            assertEquals(inZip, inTar);
            String script = tar.text()
                    .lines()
                    .filter(line -> line.endsWith("bin/zkServer.sh"))
                    .findFirst()
                    .orElseThrow();
            assertTrue(script.startsWith("-rwxr-xr-x"), script);
        }
        assertTrue(inZip.stream().allMatch(entry -> entry.startsWith(name + "/")), inZip::toString);
    }

    private static Map<String, ModuleDescriptor> modulesIn(Path directory) {
        return ModuleFinder.of(directory).findAll().stream()
                .map(ModuleReference::descriptor)
                .collect(Collectors.toMap(ModuleDescriptor::name, descriptor -> descriptor));
    }
}
