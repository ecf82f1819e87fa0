package io.zookit.cli.config;

import io.zookit.cli.common.DataCheck;
import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.RecoveredState;
import io.zookit.cli.common.TlsOptions;
import io.zookit.cli.common.ToolCommand;
import io.zookit.config.Config;
import io.zookit.config.keys.EnsembleKey;
import io.zookit.config.keys.MonitoringKey;
import io.zookit.config.keys.PeerSecurityKey;
import io.zookit.json.JsonWriter;
import io.zookit.kernel.Plugins;
import io.zookit.kernel.Surroundings;
import io.zookit.server.ServerHeap;
import io.zookit.server.StartupCheck;
import io.zookit.server.data.DataDirectory;
import io.zookit.server.data.ShadowRecord;
import io.zookit.server.distribution.PluginConfig;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.tree.HeapLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands behind {@code zkShadow.sh}. */
@Command(
        name = "shadow",
        description =
                "Configure a shadow of a running ensemble, or print its report. zkShadow.sh also starts and stops it.",
        mixinStandardHelpOptions = true,
        subcommands = {ShadowCommand.Init.class, ShadowCommand.Report.class})
public final class ShadowCommand {
    abstract static class InDirectory extends ToolCommand {
        @Option(
                names = "--dir",
                paramLabel = "DIR",
                description = "The shadow's directory (default: ${DEFAULT-VALUE}).")
        private Path path = Path.of("shadow");

        final ShadowDirectory directory() {
            return new ShadowDirectory(path.toAbsolutePath().normalize());
        }
    }

    @Command(name = "init", description = "Write the configuration of a shadow.", mixinStandardHelpOptions = true)
    static final class Init extends InDirectory {
        @Mixin
        private TlsOptions tls = new TlsOptions();

        @Parameters(
                paramLabel = "SOURCE",
                description = "A member's zoo.cfg, its HOST:CLIENT_PORT, or its HOST:QUORUM_PORT:ELECTION_PORT.")
        private String source = "";

        @Option(
                names = "--port",
                paramLabel = "PORT",
                description = "The shadow's client port (default: ${DEFAULT-VALUE}).")
        private int port = 12_181;

        @Option(
                names = "--admin-port",
                paramLabel = "PORT",
                description = "The port of its console (default: ${DEFAULT-VALUE}).")
        private int adminPort = 18_080;

        @Option(names = "--set", paramLabel = "KEY=VALUE", description = "A further line for its zoo.cfg; repeatable.")
        private Map<String, String> overrides = new LinkedHashMap<>();

        @Option(names = "--distribution", hidden = true)
        private @Nullable Path distribution;

        @Override
        public Integer call() throws IOException {
            ShadowSource ensemble =
                    ShadowSource.read(source, tls.properties(context().properties()));
            Map<String, String> plugins = distribution == null
                    ? Map.of()
                    : PluginConfig.of(distribution, Map.of())
                            .withAbsolutePaths(distribution)
                            .entries();
            boolean hasMapdb = distribution == null
                    || Plugins.list(Config.of(Map.of()), context().pluginSource()).stream()
                            .anyMatch(plugin -> plugin.id().equals("mapdb"));
            directory().create(ensemble, plugins, hasMapdb, port, adminPort, overrides);
            Config config = directory().read(Map.of());
            out().println("Wrote " + directory().configuration() + ". The members will log this shadow as server "
                    + config.serverId().orElseThrow() + ".");
            if (PeerSecurityKey.SSL_QUORUM.flag(config)
                    && !Boolean.parseBoolean(ensemble.entries().get(EnsembleKey.LEADER_CLOSE_SOCKET_ASYNC.key()))) {
                out().println(
                                "WARNING: with quorum TLS and without leader.closeSocketAsync=true, a ZooKeeper leader cannot"
                                        + " disconnect a frozen observer, and keeps all writes in its heap until the observer resumes or"
                                        + " is killed. Never pause this shadow's process, container or virtual machine.");
            }
            if (MonitoringKey.ADMIN_ENABLE_SERVER.flag(config)) {
                out().println("Console: http://localhost:"
                        + MonitoringKey.ADMIN_SERVER_PORT.text(config).orElse("") + "/console");
            }
            out().flush();
            return ExitCodes.NORMAL;
        }
    }

    @Command(
            name = "report",
            description = "Report whether the ensemble can migrate.",
            footer = "Exit codes: 0 READY, 1 NOT_READY or INCONCLUSIVE, 2 invalid invocation.",
            mixinStandardHelpOptions = true)
    static final class Report extends InDirectory {
        /** The running shadow may purge a file while it is read. */
        private static final int READS = 3;

        @Option(names = "--json", description = "Print the report as JSON.")
        private boolean json;

        @Override
        public Integer call() throws IOException {
            Config shadow = directory().read(context().serverProperties());
            ShadowRecord record = ShadowRecord.read(shadow.dataDir());
            ShadowReport report = new ShadowReport(
                    record, Surroundings.ofMachine("tool").clock().wallMillis());
            Config config = directory().readProduction().orElse(shadow);
            if (config != shadow) {
                StartupCheck check =
                        StartupCheck.ofConfiguration(config, context().pluginSource());
                report.addConfiguration(config, check.problems());
                // Without that file, the member's id is a guess.
                for (String problem : check.joinProblems()) {
                    if (Files.exists(config.myidFile())) {
                        report.addProblem(problem);
                    } else {
                        report.addMissing("Assuming that this is the file of server "
                                + config.serverId().orElse(0) + ": " + problem
                                + " Run zkTool.sh check-config on a member.");
                    }
                }
                report.addConfiguration(config, MigrationNotes.of(config));
            } else {
                report.addMissing(
                        "The configuration was not checked. Restart the shadow from a member's zoo.cfg, or run zkTool.sh check-config on that file.");
            }
            if (record.sinceMillis() != 0) {
                addData(report, shadow, config);
            }
            if (json) {
                out().println(JsonWriter.text(report.fields(), JsonWriter.Style.COMPACT));
            } else {
                report.print(out());
            }
            out().flush();
            return report.verdict() == ShadowReport.Verdict.READY ? ExitCodes.NORMAL : ExitCodes.FINDINGS;
        }

        private void addData(ShadowReport report, Config shadow, Config config) {
            ServerHeap heap = ServerHeap.ofThisJvm();
            for (int read = 1; read <= READS; read++) {
                try (DataCheck data =
                        new DataCheck(new DataDirectory(shadow, context().pluginSource()))) {
                    Storage storage = data.storage()
                            .orElseThrow(() -> new CorruptStorageException(
                                    data.findings().get(0).text()));
                    report.addData(
                            new DataProfile(
                                    RecoveredState.of(storage),
                                    storage,
                                    new HeapLayout(heap.compressedReferences(), heap.regionBytes())),
                            config,
                            schemes(config, config == shadow));
                    return;
                } catch (StorageException unreadable) {
                    if (read == READS) {
                        report.addMissing("The shadow's data cannot be read: " + unreadable.getMessage());
                    }
                } catch (OutOfMemoryError tooLarge) {
                    report.addMissing("The data does not fit into the heap of this tool. Raise ZK_SERVER_HEAP.");
                    return;
                }
            }
        }

        /** Returns the ACL schemes of a configuration. If it is unknown or invalid, assumes all of ZooKeeper's standard schemes. */
        private Set<String> schemes(Config config, boolean unknown) {
            Set<String> schemes = new HashSet<>();
            var _ = Plugins.check(config, context().pluginSource(), Surroundings.ofMachine("tool"), plugins -> {
                plugins.authSchemes().forEach(scheme -> schemes.add(scheme.scheme()));
                return List.of();
            });
            if (unknown || schemes.isEmpty()) {
                schemes.addAll(List.of("world", "ip", "digest", "x509", "sasl"));
            }
            return schemes;
        }
    }
}
