package io.zookit.cli.config;

import io.zookit.cli.common.DataCheck;
import io.zookit.cli.common.DataLocation;
import io.zookit.cli.common.ToolContext;
import io.zookit.config.Config;
import io.zookit.config.Problem;
import io.zookit.server.StartupCheck;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Predicts whether a server would start, for {@code check-config} and {@code doctor}. It changes nothing, and the server may be running.
 *
 * @param joinProblems the reasons why the other members would reject the server
 * @param needsRepair whether the server would start only to have its data repaired
 */
public record ServerCheck(List<Problem> problems, List<String> joinProblems, boolean needsRepair) {
    /** Checks only the file and its plugins. */
    static ServerCheck ofConfiguration(Config config, ToolContext context) {
        StartupCheck check = StartupCheck.ofConfiguration(config, context.pluginSource());
        return new ServerCheck(check.problems(), check.joinProblems(), false);
    }

    /**
     * Also checks the addresses, the directories and the stored data.
     *
     * @param mayLock whether a storage without a read-only view is opened, if no server uses it
     */
    public static ServerCheck onThisMachine(DataLocation configured, boolean mayLock, ToolContext context) {
        StartupCheck check = StartupCheck.onThisMachine(configured.config(), context.pluginSource());
        List<Problem> problems = new ArrayList<>(check.problems());
        boolean needsRepair = false;
        if (Problem.errorsOf(problems).isEmpty()) {
            DataLocation place = configured.resolved();
            problems.addAll(ListenAddressCheck.run(place.config()));

            DataCheck.Result data = DataCheck.run(place, mayLock && !isClientPortInUse(place.config()), context);
            problems.addAll(data.problems());
            MembershipCheck.run(place, context).ifPresent(problems::add);
            needsRepair = data.needsRepair();
        }
        return new ServerCheck(problems, check.joinProblems(), needsRepair);
    }

    /**
     * Returns whether the client port is in use. Apache ZooKeeper does not lock its files, so the port is the only sign
     * that it is running.
     */
    public static boolean isClientPortInUse(Config config) {
        boolean plain = config.clientPort().isPresent();
        int port = (plain ? config.clientPort() : config.secureClientPort()).orElse(0);
        Optional<String> host = plain ? config.clientPortAddress() : config.secureClientPortAddress();
        // The address may belong to another machine.
        return isUnavailable(host, port) && !isUnavailable(host, 0);
    }

    private static boolean isUnavailable(Optional<String> host, int port) {
        try (ServerSocket probe = new ServerSocket()) {
            probe.bind(host.map(name -> new InetSocketAddress(name, port)).orElse(new InetSocketAddress(port)));
            return false;
        } catch (IOException inUse) {
            return true;
        }
    }
}
