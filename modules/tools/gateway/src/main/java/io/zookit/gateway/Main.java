package io.zookit.gateway;

import io.zookit.client.TokenFile;
import io.zookit.config.Config;
import io.zookit.kernel.ClosingStack;
import io.zookit.kernel.NamedThreads;
import io.zookit.kernel.PluginSource;
import io.zookit.kernel.Plugins;
import io.zookit.kernel.StartException;
import io.zookit.kernel.Surroundings;
import io.zookit.kernel.systemd.SystemdNotifier;
import io.zookit.spi.SettingException;
import io.zookit.spi.transport.Transport;
import io.zookit.spi.transport.TransportException;
import io.zookit.wire.Endpoint;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** The entry point of {@code bin/zkGateway.sh}. */
public final class Main {
    private static final int EXIT_FAILED = 1;
    private static final int EXIT_INVALID = 2;
    private static final int QUEUED_ENGINES_MAX = 4_096;

    private Main() {}

    /** Runs a gateway until the process is terminated. Exits with 2 for an invalid configuration, or 1 for another failure. */
    public static void main(String[] arguments) throws InterruptedException {
        CommandLine line = new CommandLine(GatewayOptions.specification());
        try {
            ParseResult parsed = line.parseArgs(arguments);
            if (parsed.isUsageHelpRequested()) {
                line.usage(System.out);
            } else {
                run(GatewayOptions.of(parsed));
            }
        } catch (ParameterException | IllegalArgumentException | StartException | SettingException invalid) {
            System.err.println(invalid.getMessage());
            System.exit(EXIT_INVALID);
        } catch (TransportException failure) {
            System.err.println(failure.getMessage());
            System.exit(EXIT_FAILED);
        }
    }

    private static void run(GatewayOptions options) throws InterruptedException {
        Config config = options.config();
        PluginSource source = PluginSource.directories(Path.of(System.getProperty("zookit.plugins", "plugins")));
        Plugins plugins = Plugins.loadTransportAndMetrics(config, source, Surroundings.ofMachine("gateway"));
        Transport transport = plugins.transport();
        ClosingStack running = new ClosingStack();
        running.push(transport::close);
        Runtime.getRuntime().addShutdownHook(new Thread(running::close, "zookit-shutdown"));

        ThreadTimer timer = new ThreadTimer(new NamedThreads("gateway", "timer"));
        running.push(timer::close);
        // An attempt whose task is discarded times out.
        ExecutorService tlsExecutor = new ThreadPoolExecutor(
                1,
                1,
                0,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(QUEUED_ENGINES_MAX),
                new NamedThreads("gateway", "tls-engine"),
                new ThreadPoolExecutor.DiscardOldestPolicy());
        running.push(tlsExecutor::shutdownNow);
        long startNanos = System.nanoTime();
        Gateway gateway = new Gateway(
                options,
                transport,
                tlsExecutor,
                timer,
                () -> (System.nanoTime() - startNanos) / 1_000_000,
                Runtime.getRuntime().maxMemory());
        TokenFile tokenFile = options.tokenFile();
        if (tokenFile != null) {
            shareTokens(tokenFile, gateway, running);
        }
        MemberMonitor monitor = new MemberMonitor(options, found -> transport.execute(() -> gateway.update(found)));
        monitor.query();

        List<Endpoint> bound = new ArrayList<>();
        String host = options.address();
        config.secureClientPort()
                .ifPresent(port -> bound.add(new Endpoint(
                        host,
                        transport
                                .startSecure(new InetSocketAddress(host, port), -1, gateway)
                                .getPort())));
        config.clientPort()
                .ifPresent(port -> bound.add(new Endpoint(
                        host,
                        transport
                                .start(new InetSocketAddress(host, port), -1, gateway)
                                .getPort())));
        plugins.startMetrics(gateway.metrics(), running);
        LoggerFactory.getLogger(Gateway.class).info("Gateway is ready on {}", bound);
        new SystemdNotifier(System.getenv()).notifyReady();
        monitor.run();
    }

    private static void shareTokens(TokenFile file, Gateway gateway, ClosingStack running) {
        gateway.shareToken(file.scheme(), file.token());
        Thread watcher = new NamedThreads("gateway", "token")
                .newThread(() -> file.watch(token -> gateway.shareToken(file.scheme(), token)));
        running.push(watcher::interrupt);
        watcher.start();
    }
}
