package io.zookit.client;

import io.zookit.client.security.ClientSecurity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;

/** Builds a {@link Client} on sockets and threads, and starts it. */
final class ClientConnector {
    /** The maximum response size. Far above the default znode size limit, to allow for long lists of children. */
    private static final int RESPONSE_BYTES_MAX = 64 * 1024 * 1024;

    private ClientConnector() {}

    static Client connect(ClientOptions options, boolean isLongLived, AddressSelector.Lookup lookup) {
        return connect(options, isLongLived, lookup, properties -> ClientSecurity.of(properties, isLongLived));
    }

    static Client connect(
            ClientOptions options,
            boolean isLongLived,
            AddressSelector.Lookup lookup,
            Function<Map<String, String>, ClientSecurity> readSecurity) {
        Random random = new Random();
        ServerList servers = ServerList.parse(options.servers(), random);
        ClientSecurity security = readSecurity.apply(options.properties());
        Optional<TokenFile> tokenFile = TokenFile.of(options.properties());
        CallbackThread callbacks = new CallbackThread("zookit-client");
        StateListeners listeners = new StateListeners();
        SessionSeries series = new SessionSeries(options.withStateListener(listeners), isLongLived);
        ClientSession session = new ClientSession(series, servers, callbacks);
        session.allowKeeper();
        AddressSelector addresses = new AddressSelector(servers.servers(), lookup, random);
        try {
            SessionExecutor driver = new ThreadedExecutor(
                    new SocketDriver(session, addresses, security, callbacks, random, RESPONSE_BYTES_MAX), callbacks);
            SystemEnvironment environment = new SystemEnvironment();
            Client client = new Client(servers, series, listeners, environment, driver);
            callbacks.suspectDeadlockWhile(() -> client.hasBlockingRequests() || environment.hasWaitingThreads());
            callbacks.readAheadWhile(client::isInputAwaited);
            tokenFile.ifPresent(file -> useTokens(file, series, driver, listeners));
            // Added last, so that change streams see a new state before the application does.
            listeners.add(options.stateListener());
            driver.start();
            return client;
        } catch (IOException noSelector) {
            throw new UncheckedIOException("cannot open a selector", noSelector);
        }
    }

    /** Reads the file on a thread of its own, so that a slow file system does not delay pings. */
    private static void useTokens(
            TokenFile file, SessionSeries series, SessionExecutor driver, StateListeners listeners) {
        series.latest().useToken(file.scheme(), file.token());
        Thread watcher = new Thread(
                () -> file.watch(token -> driver.execute(() -> series.latest().useToken(file.scheme(), token))),
                "zookit-client-token");
        watcher.setDaemon(true);
        listeners.add(state -> {
            if (series.latest().state().isFinal()) {
                watcher.interrupt();
            }
        });
        watcher.start();
    }
}
