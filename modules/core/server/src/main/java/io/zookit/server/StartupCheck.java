package io.zookit.server;

import io.zookit.config.Config;
import io.zookit.config.Problem;
import io.zookit.config.keys.PeerSecurityKey;
import io.zookit.integrity.StoredValues;
import io.zookit.kernel.ClosingStack;
import io.zookit.kernel.PluginSource;
import io.zookit.kernel.Plugins;
import io.zookit.kernel.StartException;
import io.zookit.kernel.Surroundings;
import io.zookit.pipeline.Additions;
import io.zookit.server.data.DataDirectory;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.transport.TransportException;
import io.zookit.wire.AdmissionRefusal;
import io.zookit.wire.AdmissionState;
import io.zookit.wire.StoredValue;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Runs the validations of {@link ZookitServer#start} without starting a server. It listens on no port and changes no
 * data, so it is safe while another server uses the same ports and directories.
 *
 * @param problems the errors that stop startup, and the warnings and notes that startup logs
 * @param joinProblems the reasons why the server would start but be rejected by the other members
 */
public record StartupCheck(List<Problem> problems, List<String> joinProblems) {

    /** Validates the configuration and the plugins that it chooses. */
    public static StartupCheck ofConfiguration(Config config, PluginSource source) {
        return run(new DataDirectory(config.withServerId(), source), source, false);
    }

    /** Also validates what depends on this machine: data directories, listen addresses, the session secret and JAAS logins. */
    public static StartupCheck onThisMachine(Config config, PluginSource source) {
        try {
            return run(new DataDirectory(config.withServerId(), source).resolved(), source, true);
        } catch (StorageException unreadable) {
            return new StartupCheck(List.of(Problem.error(String.valueOf(unreadable.getMessage()))), List.of());
        }
    }

    private static StartupCheck run(DataDirectory directory, PluginSource source, boolean onThisMachine) {
        Config config = directory.config();
        List<String> joinProblems = new ArrayList<>();
        List<Problem> problems = Plugins.check(config, source, Surroundings.ofMachine("check"), plugins -> {
            List<Problem> errors = new ArrayList<>();
            joinProblems.addAll(plugins.consensus().joinProblems());
            plugins.warnings().stream()
                    .filter(text -> !joinProblems.contains(text))
                    .forEach(text -> errors.add(Problem.warning(text)));
            ValidatedServer.configurationChecks(config, plugins, Additions.find())
                    .forEach(check -> attempt(errors, check));
            if (onThisMachine) {
                attempt(errors, () -> startAndCloseAuthentication(plugins));
                attempt(errors, () -> inspect(directory, plugins, errors));
                ValidatedServer.machineChecks(config).forEach(check -> attempt(errors, check));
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

    private static void inspect(DataDirectory directory, Plugins plugins, List<Problem> problems) {
        List<String> warnings = directory.check(plugins.loaded(), true, DataDirectoryException::new);
        // The archive needs no lock, but needs the keys of the codecs.
        var _ = plugins.storage().archive();
        Stream.concat(warnings.stream(), directory.purgeWarning().stream())
                .forEach(text -> problems.add(Problem.warning(text + ".")));
        plugins.remoteStorage()
                .ifPresent(remote -> problems.add(new Problem(Problem.Severity.NOTE, remote.backupAdvice() + ".")));
        SessionSecret.rollbackNote(directory.config(), plugins.storage())
                .ifPresent(text -> problems.add(new Problem(Problem.Severity.NOTE, text)));
        byte[] admission =
                StoredValues.ifIntact(StoredValues.withoutOpening(plugins.storage()), StoredValue.ADMISSION.key());
        if (admission != null
                && AdmissionState.parse(new String(admission, StandardCharsets.UTF_8))
                        .started()
                && PeerSecurityKey.QUORUM_VERIFY_MEMBERS.flag(directory.config())
                && ExposureSummary.admitsAnonymousPeers(directory.config())) {
            problems.add(new Problem(Problem.Severity.NOTE, AdmissionRefusal.ROLLBACK_STEP + "."));
        }
    }
}
