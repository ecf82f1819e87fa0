package io.zookit.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleDescriptor.Requires;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rules about folders, module descriptors and files. */
class LayoutRulesTest {
    private static final SourceTree SOURCE_TREE = SourceTree.here();

    /** The modules that each module may require besides the JDK. */
    private static final Map<String, Set<String>> MAY_REQUIRE = Map.ofEntries(
            Map.entry("model", Set.of()),
            Map.entry("wire", Set.of("io.zookit.model")),
            Map.entry("spi", Set.of("io.zookit.model")),
            Map.entry("disk", Set.of("io.zookit.spi", "io.zookit.model", "org.slf4j")),
            Map.entry("jobs", Set.of()),
            Map.entry("json", Set.of("io.zookit.model", "tools.jackson.core")),
            Map.entry("subtree", Set.of("io.zookit.model", "io.zookit.wire")),
            Map.entry("export", Set.of("io.zookit.model", "tools.jackson.core")),
            Map.entry("history", Set.of("io.zookit.subtree", "io.zookit.spi", "io.zookit.pipeline", "org.slf4j")),
            Map.entry("snapshot-format", Set.of("io.zookit.spi", "io.zookit.model")),
            Map.entry(
                    "http",
                    Set.of(
                            "io.zookit.json",
                            "io.zookit.spi",
                            "io.zookit.model",
                            "io.zookit.tls",
                            "io.netty.buffer",
                            "io.netty.codec",
                            "io.netty.codec.http",
                            "io.netty.common",
                            "io.netty.handler",
                            "io.netty.transport",
                            "org.slf4j")),
            Map.entry("tls", Set.of("io.zookit.spi", "io.zookit.model", "org.slf4j")),
            Map.entry("sasl", Set.of("io.zookit.spi", "io.zookit.model", "org.slf4j")),
            Map.entry("member-status", Set.of("io.zookit.model", "io.zookit.wire")),
            Map.entry(
                    "health", Set.of("io.zookit.json", "io.zookit.memberstatus", "io.zookit.model", "io.zookit.wire")),
            Map.entry("planner", Set.of("io.zookit.model", "io.zookit.health")),
            Map.entry("tree", Set.of("io.zookit.model", "io.zookit.wire")),
            Map.entry("watch", Set.of("io.zookit.model")),
            Map.entry("session", Set.of("io.zookit.model")),
            Map.entry("integrity", Set.of("io.zookit.spi", "io.zookit.wire", "org.slf4j")),
            Map.entry("relay", Set.of("io.zookit.model", "io.zookit.wire")),
            Map.entry("zab", Set.of("io.zookit.model", "io.zookit.wire")),
            Map.entry(
                    "replication",
                    Set.of(
                            "io.zookit.spi",
                            "io.zookit.model",
                            "io.zookit.wire",
                            "io.zookit.zab",
                            "io.zookit.snapshotformat",
                            "org.slf4j")),
            Map.entry("config", Set.of("io.zookit.wire")),
            Map.entry("storage-host", Set.of("io.zookit.spi", "io.zookit.config", "io.zookit.wire", "org.slf4j")),
            Map.entry(
                    "snapshotting",
                    Set.of(
                            "io.zookit.spi",
                            "io.zookit.tree",
                            "io.zookit.wire",
                            "io.zookit.integrity",
                            "io.zookit.jobs",
                            "org.slf4j")),
            Map.entry(
                    "kernel",
                    Set.of(
                            "io.zookit.storagehost",
                            "io.zookit.spi",
                            "io.zookit.model",
                            "io.zookit.config",
                            "io.zookit.jobs",
                            "org.slf4j")),
            Map.entry(
                    "operation",
                    Set.of("io.zookit.spi", "io.zookit.model", "io.zookit.wire", "io.zookit.tree", "io.zookit.watch")),
            Map.entry(
                    "monitoring",
                    Set.of("io.zookit.operation", "io.zookit.memberstatus", "io.zookit.watch", "org.slf4j")),
            Map.entry(
                    "pipeline",
                    Set.of(
                            "io.zookit.json",
                            "io.zookit.jobs",
                            "io.zookit.snapshotting",
                            "io.zookit.integrity",
                            "io.zookit.operation",
                            "io.zookit.monitoring",
                            "io.zookit.spi",
                            "io.zookit.model",
                            "io.zookit.wire",
                            "io.zookit.tree",
                            "io.zookit.watch",
                            "io.zookit.session",
                            "com.lmax.disruptor",
                            "org.slf4j")),
            Map.entry("session-moves", Set.of("io.zookit.pipeline")),
            Map.entry("diagnostics", Set.of("io.zookit.pipeline", "org.slf4j")),
            Map.entry(
                    "server",
                    Set.of(
                            "io.zookit.storagehost",
                            "io.zookit.integrity",
                            "io.zookit.pipeline",
                            "io.zookit.memberstatus",
                            "io.zookit.wire",
                            "io.zookit.kernel",
                            "io.zookit.config",
                            "io.zookit.session",
                            "io.zookit.spi",
                            "io.zookit.model",
                            "org.slf4j")),
            Map.entry(
                    "simulator",
                    Set.of(
                            "io.zookit.integrity",
                            "io.zookit.model",
                            "io.zookit.wire",
                            "io.zookit.client",
                            "io.zookit.recipes",
                            "io.zookit.relay",
                            "io.zookit.tree",
                            "io.zookit.session",
                            "io.zookit.zab",
                            "io.zookit.replication",
                            "io.zookit.snapshotformat",
                            "io.zookit.pipeline",
                            "io.zookit.spi",
                            "io.zookit.disk",
                            "io.zookit.tck")),
            Map.entry(
                    "cli",
                    Set.of(
                            "io.zookit.json",
                            "io.zookit.snapshotting",
                            "io.zookit.storagehost",
                            "io.zookit.integrity",
                            "io.zookit.subtree",
                            "io.zookit.server",
                            "io.zookit.kernel",
                            "io.zookit.config",
                            "io.zookit.spi",
                            "io.zookit.model",
                            "io.zookit.tree",
                            "io.zookit.wire",
                            "io.zookit.backup",
                            "io.zookit.planner",
                            "io.zookit.health",
                            "io.zookit.client",
                            "info.picocli")),
            Map.entry(
                    "launchers",
                    Set.of(
                            "io.zookit.json",
                            "io.zookit.cli",
                            "io.zookit.config",
                            "io.zookit.server",
                            "io.zookit.shell",
                            "io.zookit.memberstatus",
                            "org.slf4j")),
            Map.entry(
                    "gateway",
                    Set.of(
                            "io.zookit.client",
                            "io.zookit.kernel",
                            "io.zookit.relay",
                            "io.zookit.health",
                            "io.zookit.wire",
                            "info.picocli",
                            "org.slf4j")),
            Map.entry(
                    "client",
                    Set.of("io.zookit.relay", "io.zookit.subtree", "io.zookit.model", "io.zookit.wire", "org.slf4j")),
            Map.entry(
                    "backup",
                    Set.of(
                            "io.zookit.spi",
                            "io.zookit.subtree",
                            "io.zookit.client",
                            "io.zookit.model",
                            "io.zookit.wire")),
            Map.entry("recipes", Set.of("io.zookit.client", "org.slf4j")),
            Map.entry(
                    "shell",
                    Set.of(
                            "io.zookit.json",
                            "io.zookit.config",
                            "io.zookit.export",
                            "io.zookit.subtree",
                            "io.zookit.client",
                            "io.zookit.tree",
                            "io.zookit.wire")),
            Map.entry("benchmarks", Set.of()),
            Map.entry("test-server", Set.of()),
            Map.entry("junit", Set.of("io.zookit.server", "io.zookit.spi", "org.junit.jupiter.api")),
            Map.entry(
                    "tck",
                    Set.of(
                            "io.zookit.storagehost",
                            "io.zookit.spi",
                            "io.zookit.model",
                            "io.zookit.disk",
                            "io.zookit.kernel",
                            "io.zookit.wire",
                            "org.junit.jupiter.api")));

    /** Reason: the module dependencies define the architecture, so adding one must be a deliberate decision. */
    @Test
    void everyModuleRequiresOnlyAllowedModules() {
        List<String> violations = new ArrayList<>();
        for (SourceModule module : SOURCE_TREE.modules()) {
            Set<String> allowed = MAY_REQUIRE.get(module.name());
            if (allowed == null) {
                violations.add(module + " is not in the table");
                continue;
            }
            requiresOf(module).stream()
                    .filter(name -> !isJdk(name) && !allowed.contains(name))
                    .forEach(name -> violations.add(module + " requires " + name));
        }
        assertNone(violations);
    }

    /** Reason: the folders show the layers only if dependencies point downwards. Optional dependencies count too. */
    @Test
    void dependenciesPointToLowerLayers() {
        Map<String, Integer> layers = Map.of(
                "api", 0, "lib", 1, "core", 2, "plugins", 2, "clients", 2, "additions", 3, "tools", 4, "testing", 5);
        Map<String, SourceModule> byModuleName = SOURCE_TREE.all().stream()
                .collect(Collectors.toMap(part -> part.descriptor().name(), part -> part));
        List<String> violations = new ArrayList<>();
        for (SourceModule part : SOURCE_TREE.all()) {
            for (Requires requires : part.descriptor().requires()) {
                SourceModule required = byModuleName.get(requires.name());
                if (required != null
                        && !required.group().equals(part.group())
                        && layers.get(required.group()) >= layers.get(part.group())) {
                    violations.add(part + " requires " + required);
                }
            }
        }
        assertNone(violations);
    }

    /** Reason: a server reports facts, and must run without the code that gives advice. Optional dependencies count too. */
    @Test
    void onlyTheCommandLineRequiresThePlanner() {
        assertEquals(
                List.of("cli"),
                SOURCE_TREE.all().stream()
                        .filter(part -> part.descriptor().requires().stream()
                                .anyMatch(requires -> requires.name().equals("io.zookit.planner")))
                        .map(SourceModule::name)
                        .toList());
    }

    /** Reason: a module outside the groups would escape all rules. */
    @Test
    void everyModuleBelongsToAGroup() {
        Path modules = SourceTree.root().resolve("modules");
        assertNone(TrackedFiles.below(modules, "pom.xml").stream()
                .map(pom -> modules.relativize(pom))
                .filter(pom -> !SourceTree.GROUPS.contains(pom.getName(0).toString()))
                .map(pom -> pom + " is in no group")
                .toList());
    }

    /** Reason: a module that requires only java.base cannot accidentally depend on a platform service. */
    @Test
    void pureModulesRequireOnlyJavaBaseFromTheJdk() {
        List<String> violations = new ArrayList<>();
        for (SourceModule module : SOURCE_TREE.pureModules()) {
            requiresOf(module).stream()
                    .filter(LayoutRulesTest::isJdk)
                    .forEach(name -> violations.add(module + " requires " + name));
        }
        assertNone(violations);
    }

    /** Reason: a plugin that uses more than the contracts cannot be replaced by another plugin. */
    @Test
    void pluginsSeeOnlyTheContractsAndTheirOwnLibraries() {
        Set<String> projectModules = SourceTree.moduleNames(SOURCE_TREE.all());
        Set<String> shared = Set.of("io.zookit.spi", "io.zookit.model", "org.slf4j");
        // The libraries that each plugin bundles. The ensemble member and the consensus core are separate modules so
        // that they can be simulated. Code that two storages share is a library in the directory of each, and so is the
        // HTTP port.
        Map<String, Set<String>> bundled = Map.of(
                "consensus-zab",
                        Set.of(
                                "io.zookit.replication",
                                "io.zookit.zab",
                                "io.zookit.wire",
                                "io.zookit.tls",
                                "io.zookit.sasl"),
                "storage-mapdb", Set.of("io.zookit.disk", "io.zookit.wire"),
                "storage-files", Set.of("io.zookit.disk", "io.zookit.snapshotformat"),
                "transport-netty", Set.of("io.zookit.tls", "io.zookit.wire"),
                "auth-sasl", Set.of("io.zookit.sasl"),
                "metrics-prometheus", Set.of("io.zookit.http"),
                "admin", Set.of("io.zookit.http", "io.zookit.json", "io.zookit.snapshotformat"),
                // The console is an in-process client of its server.
                "console",
                        Set.of(
                                "io.zookit.export",
                                "io.zookit.json",
                                "io.zookit.health",
                                "io.zookit.subtree",
                                "io.zookit.wire"));
        // The server's own libraries. A plugin must not depend on the versions that the server ships.
        Set<String> serverOnly = Set.of("com.lmax.disruptor", "info.picocli", "ch.qos.logback.classic");
        List<String> violations = new ArrayList<>();
        for (SourceModule plugin : SOURCE_TREE.plugins()) {
            requiresOf(plugin).stream()
                    .filter(name ->
                            !bundled.getOrDefault(plugin.name(), Set.of()).contains(name))
                    .filter(name ->
                            !shared.contains(name) && (projectModules.contains(name) || serverOnly.contains(name)))
                    .forEach(name -> violations.add(plugin + " requires " + name));
        }
        assertNone(violations);
    }

    /** Reason: the kernel discovers plugins by their contracts, so no module may depend on a plugin's name. */
    @Test
    void noModuleNamesAPlugin() {
        List<String> violations = new ArrayList<>();
        for (SourceModule module : SOURCE_TREE.modules()) {
            for (Path source : module.sources()) {
                String text = SourceTree.textOf(source);
                SourceTree.moduleNames(SOURCE_TREE.plugins()).stream()
                        .filter(text::contains)
                        .forEach(name -> violations.add(source + " names " + name));
            }
        }
        assertNone(violations);
    }

    /**
     * Reason: a module has one public package. The SPI has one for each plugin kind, and plugins have none. The
     * launchers have none either, because exporting a package with Apache's name would prevent programs and plugins
     * from using Apache's client. Qualified exports are ignored. In zab, the types that the node shares with its driver
     * must be below the node's package. The server modules use the internal packages of monitoring and pipeline.
     */
    @Test
    void aModuleExportsOnePackageAndAPluginNone() {
        List<String> violations = new ArrayList<>();
        for (SourceModule part : SOURCE_TREE.all()) {
            int exports = part.descriptor().exports().size();
            long publicPackages = part.descriptor().exports().stream()
                    .filter(each -> !each.isQualified() && !each.source().endsWith(".internal"))
                    .count();
            boolean mustExportNothing = part.plugin() || part.name().equals("launchers");
            boolean valid = mustExportNothing
                    ? exports == 0
                    : Set.of("spi", "zab", "monitoring", "pipeline").contains(part.name())
                            || exports == 1
                            || publicPackages == 1;
            if (!valid) {
                violations.add(part + " exports " + part.descriptor().exports());
            }
        }
        assertNone(violations);
    }

    /**
     * Reason: a package that is open to reflection is not encapsulated. The command line needs reflection to set its
     * options.
     */
    @Test
    void nothingIsOpenedButTheCommandLine() {
        List<String> violations = new ArrayList<>();
        for (SourceModule part : SOURCE_TREE.all()) {
            boolean commandLine = Set.of("server", "cli").contains(part.name())
                    && part.descriptor().opens().stream()
                            .allMatch(opens -> opens.targets().equals(Set.of("info.picocli")));
            if (!commandLine && !part.descriptor().opens().isEmpty()) {
                violations.add(part + " opens " + part.descriptor().opens());
            }
        }
        assertNone(violations);
    }

    /** Reason: a jar's services must be the same whether it is read from the module path or from the class path. */
    @Test
    void serviceFilesEqualTheirModuleDescriptors() {
        List<String> violations = new ArrayList<>();
        for (SourceModule plugin : SOURCE_TREE.all()) {
            if (!plugin.plugin() && !plugin.group().equals("additions")) {
                continue;
            }
            Set<String> declared = new TreeSet<>();
            for (ModuleDescriptor.Provides provides : plugin.descriptor().provides()) {
                provides.providers().forEach(provider -> declared.add(provides.service() + "=" + provider));
            }
            Set<String> inServiceFiles = new TreeSet<>();
            for (Path file : SourceTree.filesBelow(plugin.classes().resolve("META-INF/services"), "")) {
                SourceTree.textOf(file)
                        .lines()
                        .map(line -> line.replaceFirst("#.*", "").strip())
                        .filter(line -> !line.isEmpty())
                        .forEach(line -> inServiceFiles.add(file.getFileName() + "=" + line));
            }
            if (declared.isEmpty() || !declared.equals(inServiceFiles)) {
                violations.add(plugin + " provides " + declared + ", META-INF/services has " + inServiceFiles);
            }
        }
        assertNone(violations);
    }

    /** Reason: the contracts specify what a server relies on, so every bundled plugin must pass their tests. */
    @Test
    @Tag("slow")
    void everyPluginRunsTheContractTestsOfItsKind() {
        Map<String, List<String>> contracts = Map.of(
                "StorageProvider",
                List.of("LogStoreContract", "SnapshotStoreContract", "ValueStoreContract"),
                "AuthSchemeProvider",
                List.of("AuthSchemeContract"),
                "IdentityGrantProvider",
                List.of("IdentityGrantContract"),
                "AuthorizerProvider",
                List.of("AuthorizerContract"),
                "TransportProvider",
                List.of("TransportContract"),
                "SessionExpiryProvider",
                List.of("SessionExpiryContract"),
                "MetricsExporterProvider",
                List.of("MetricsExporterContract"),
                "ManagementProvider",
                List.of("ManagementContract"),
                "ProtocolExtensionProvider",
                List.of("ProtocolExtensionContract"),
                // The simulator tests the consensus contract.
                "ConsensusProvider",
                List.of());
        List<String> violations = new ArrayList<>();
        for (SourceModule plugin : SOURCE_TREE.plugins()) {
            Set<String> extended = new ClassFileImporter()
                    .importPath(plugin.folder().resolve("target/test-classes")).stream()
                            .filter(test -> !test.getModifiers().contains(JavaModifier.ABSTRACT))
                            .flatMap(test -> test.getAllRawSuperclasses().stream())
                            .map(JavaClass::getName)
                            .collect(Collectors.toSet());
            List<String> requiredContracts = new ArrayList<>(List.of("PluginPackagingContract"));
            for (ModuleDescriptor.Provides provides : plugin.descriptor().provides()) {
                String service = provides.service();
                requiredContracts.addAll(contracts.get(service.substring(service.lastIndexOf('.') + 1)));
            }
            // The server supplies the log, the snapshots and the values of a remote storage.
            if (extended.contains("io.zookit.tck.RemoteStorageContract")) {
                requiredContracts.removeAll(contracts.get("StorageProvider"));
            }
            requiredContracts.stream()
                    .filter(contract -> !extended.contains("io.zookit.tck." + contract))
                    .forEach(contract -> violations.add(plugin + " has no test that extends " + contract));
        }
        assertNone(violations);
    }

    /** Reason: null is allowed only where it is declared, and every package needs a stated purpose. */
    @Test
    @Tag("slow")
    void everyPackageIsNullMarkedAndDocumented() {
        List<String> violations = new ArrayList<>();
        Pattern documented = Pattern.compile("/\\*\\*.*\\*/\\s*@NullMarked\\s+package ", Pattern.DOTALL);
        for (SourceModule part : SOURCE_TREE.all()) {
            for (String name : part.descriptor().packages()) {
                Path file = part.folder().resolve("src/main/java/" + name.replace('.', '/') + "/package-info.java");
                if (!Files.exists(file)
                        || !documented.matcher(SourceTree.textOf(file)).find()) {
                    violations.add(file + " is missing, undocumented or not @NullMarked");
                }
            }
        }
        assertNone(violations);
    }

    /** Reason: pending work belongs in the issue tracker, and a class name must describe the class's role. */
    @Test
    @Tag("slow")
    void sourcesHaveNoTodoMarkersOrGenericNames() {
        Predicate<String> hasTodoMarker =
                Pattern.compile("\\b(TODO|FIXME|XXX)\\b").asPredicate();
        Predicate<String> hasGenericName =
                Pattern.compile("(Manager|Helper|Utils?|Impl|Common)\\.java$").asPredicate();
        List<String> violations = new ArrayList<>();
        for (SourceModule part : SOURCE_TREE.all()) {
            for (Path source : part.sources()) {
                if (hasTodoMarker.test(SourceTree.textOf(source)) || hasGenericName.test(source.toString())) {
                    violations.add(source.toString());
                }
            }
        }
        assertNone(violations);
    }

    /** Reason: a rule passes trivially if the scan finds nothing. */
    @Test
    void rulesCoverTheWholeProject() {
        assertTrue(SOURCE_TREE.modules().size() >= 11, () -> "modules: " + SOURCE_TREE.modules());
        assertTrue(SOURCE_TREE.plugins().size() >= 9, () -> "plugins: " + SOURCE_TREE.plugins());
        assertEquals(SourceTree.PURE.size(), SOURCE_TREE.pureModules().size());
    }

    /** Returns the required modules, except for java.base and compile-time dependencies. */
    private static Set<String> requiresOf(SourceModule part) {
        Set<String> names = new TreeSet<>();
        for (Requires requires : part.descriptor().requires()) {
            if (!requires.modifiers().contains(Requires.Modifier.STATIC)
                    && !requires.name().equals("java.base")) {
                names.add(requires.name());
            }
        }
        return names;
    }

    private static boolean isJdk(String module) {
        return module.startsWith("java.") || module.startsWith("jdk.");
    }

    private static void assertNone(List<String> violations) {
        assertTrue(violations.isEmpty(), () -> String.join("\n", violations));
    }
}
