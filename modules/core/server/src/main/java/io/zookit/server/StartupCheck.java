package io.zookit.server;

import io.zookit.config.Config;
import io.zookit.config.Problem;
import io.zookit.kernel.ClosingStack;
import io.zookit.kernel.PluginSource;
import io.zookit.kernel.Plugins;
import io.zookit.kernel.StartException;
import io.zookit.kernel.Surroundings;
import io.zookit.node.Additions;
import io.zookit.server.repair.UnencodedData;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.transport.TransportException;
import io.zookit.storage.StorageOwnership;
import io.zookit.storage.StorageSelection;
import io.zookit.storage.StoredData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs the validations of {@link ZookitServer#start} without starting a server. It listens on no port, opens no storage and writes no
 * file, so it is safe while another server uses the same ports and directories.
 *
 * @param problems the errors that stop startup, and the warnings and notes that startup logs
 * @param joinProblems the reasons why the server would start but be rejected by the other members
 */
public record StartupCheck(List<Problem> problems, List<String> joinProblems) {

    /** Validates the configuration and the plugins that it chooses. */
    public static StartupCheck ofConfiguration(Config config, PluginSource source) {
        return run(config.withServerId(), source, false);
    }

    /** Also validates what depends on this machine: data directories, listen addresses, the session secret and JAAS logins. */
    public static StartupCheck onThisMachine(Config config, PluginSource source) {
        return run(config.withServerId(), source, true);
    }

    private static StartupCheck run(Config config, PluginSource source, boolean onThisMachine) {
        List<String> joinProblems = new ArrayList<>();
        List<Problem> problems = Plugins.check(config, source, Surroundings.ofMachine("check"), plugins -> {
            List<Problem> errors = new ArrayList<>();
            joinProblems.addAll(plugins.consensus().joinProblems());
            attempt(errors, () -> RequiredSchemes.check(config, plugins.authSchemes()));
            attempt(errors, () -> TrustedGateways.check(config, plugins.authSchemes(), Additions.find()));
            if (onThisMachine) {
                attempt(errors, () -> startAndCloseAuthentication(plugins));
                attempt(errors, () -> {
                    validateData(config, plugins);
                    // These advise removing other data, which is safe only beside valid data.
                    DataDirectories.outdatedApacheData(config).forEach(text -> errors.add(Problem.warning(text + ".")));
                    UnencodedData.warnings(config).forEach(text -> errors.add(Problem.warning(text + ".")));
                });
                attempt(errors, () -> ServerIdentity.of(config));
                attempt(errors, () -> SessionSecret.configured(config));
            }
            return errors;
        });
        return new StartupCheck(problems, List.copyOf(joinProblems));
    }

    private static void attempt(List<Problem> errors, Runnable step) {
        try {
            step.run();
        } catch (StartException refused) {
            refused.reasons().forEach(message -> errors.add(Problem.error(message)));
        } catch (DataDirectoryException | TransportException | StorageException refused) {
            errors.add(Problem.error(String.valueOf(refused.getMessage())));
        }
    }

    private static void startAndCloseAuthentication(Plugins plugins) {
        try (ClosingStack started = new ClosingStack()) {
            plugins.startAuthentication(started);
        }
    }

    /** Decides from the file names whether the chosen storage is empty, because a running server may have locked it. */
    private static void validateData(Config config, Plugins plugins) {
        DataDirectories.validate(config);
        String chosen = StorageSelection.name(config);
        if (!StorageOwnership.isStandard(chosen)) {
            // Only opening such a storage shows whether it is empty. Its archive needs no lock, but needs the keys of
            // its codecs.
            var unused = plugins.storage().archive();
            return;
        }
        try {
            for (Path directory : List.of(config.dataDir(), config.dataLogDir())) {
                if (Files.isDirectory(directory)
                        && StoredData.in(directory).stream()
                                .anyMatch(data -> data.storage().equals(chosen))) {
                    return;
                }
            }
            DataDirectories.refuseAnyData(config, plugins.storage().location());
        } catch (IOException unreadable) {
            throw new DataDirectoryException(
                    config.dataDir().toAbsolutePath() + " cannot be searched for data: " + unreadable);
        }
    }
}
