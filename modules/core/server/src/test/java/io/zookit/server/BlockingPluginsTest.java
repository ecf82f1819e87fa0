package io.zookit.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.config.Config;
import io.zookit.kernel.PluginSource;
import io.zookit.model.Acl;
import io.zookit.model.Id;
import io.zookit.model.OpCode;
import io.zookit.model.Permissions;
import io.zookit.spi.PluginContext;
import io.zookit.spi.auth.AuthExchange;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.auth.AuthSchemeProvider;
import io.zookit.spi.auth.AuthStep;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageProvider;
import io.zookit.spi.storage.TransactionLog;
import io.zookit.spi.transport.PeerFacts;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** If a plugin call blocks, the log names the plugin, the call and the waiting thread. */
@Timeout(120)
@Tag("slow")
class BlockingPluginsTest {
    private static final Acl SLOW = new Acl(Permissions.ALL, new Id("slow", "x"));

    @TempDir
    Path directory;

    private final CountDownLatch released = new CountDownLatch(1);

    @Test
    void eachBlockedPluginIsLoggedWithItsThread() throws Exception {
        List<ZookitServer> servers = new ArrayList<>();
        List<RawClient> clients = new ArrayList<>();
        try (ServerLog log = new ServerLog()) {
            for (String method : List.of("valid", "matches", "initialIdentities", "sync")) {
                ZookitServer server = start(method);
                servers.add(server);
                RawClient client = RawClient.connect(server.clientAddress());
                clients.add(client);
                triggerCall(client, method);
            }
            // One warning for each of valid, matches, initialIdentities and sync.
            log.await("(requests) has waited 5000 ms for the plugin auth/slow in ", "BlockingPluginsTest.pauseIn(");
            log.await("(requests) has waited 5000 ms for the plugin auth/slow in ");
            log.await("(new connections) has waited 5000 ms for the plugin auth/slow in ");
            log.await("-log (log) has waited 5000 ms for the plugin storage/slow in ");
            released.countDown();
            for (int count = 0; count < servers.size(); count++) {
                log.await("resumed after ", " ms");
            }
            assertEquals(0, clients.get(0).read().error());
        } finally {
            released.countDown();
            clients.forEach(RawClient::close);
            servers.forEach(ZookitServer::close);
        }
    }

    /** Connects a client, and sends a request that makes the server call the method. */
    private static void triggerCall(RawClient client, String method) {
        if (method.equals("sync")) {
            // The session is the first transaction.
            client.send(writer -> {
                writer.writeInt(0);
                writer.writeLong(0);
                writer.writeInt(10_000);
                writer.writeLong(0);
                writer.writeBuffer(new byte[16]);
                writer.writeBoolean(false);
            });
        } else if (!method.equals("initialIdentities")) {
            client.handshake(0, 10_000, 0, new byte[16]);
            client.request(OpCode.CREATE, writer -> {
                writer.writeString("/a");
                writer.writeBuffer(new byte[0]);
                writer.writeAcls(List.of(SLOW));
                writer.writeInt(0);
            });
            client.request(OpCode.GET_DATA, writer -> {
                writer.writeString("/a");
                writer.writeBoolean(false);
            });
        }
    }

    /** Selects one slow plugin at a time, because a stall is attributed by package, and both share theirs. */
    private ZookitServer start(String method) {
        boolean storage = method.equals("sync");
        Config config = Config.builder()
                .dataDir(directory.resolve(method))
                .set("clientPortAddress", "127.0.0.1")
                .set("plugin.auth", storage ? "world,ip,digest" : "world,ip,digest,slow")
                .set("plugin.storage", storage ? "slow" : "memory")
                .build();
        return ZookitServer.start(
                config,
                PluginSource.several(
                        PluginSource.services(getClass().getClassLoader()),
                        PluginSource.instances(new SlowSchemeProvider(method), new SlowStorageProvider(method))));
    }

    private void pauseIn(String method, String blockedMethod) {
        if (method.equals(blockedMethod)) {
            try {
                released.await();
            } catch (InterruptedException ended) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private final class SlowSchemeProvider implements AuthSchemeProvider {
        private final String blockedMethod;

        SlowSchemeProvider(String blockedMethod) {
            this.blockedMethod = blockedMethod;
        }

        @Override
        public String id() {
            return "slow";
        }

        @Override
        public AuthScheme create(PluginContext context) {
            return new SlowScheme(blockedMethod);
        }
    }

    private final class SlowScheme implements AuthScheme {
        private final String blockedMethod;

        SlowScheme(String blockedMethod) {
            this.blockedMethod = blockedMethod;
        }

        @Override
        public String scheme() {
            return "slow";
        }

        @Override
        public List<String> initialIdentities(PeerFacts peer) {
            pauseIn("initialIdentities", blockedMethod);
            return List.of("x");
        }

        @Override
        public AuthExchange begin(PeerFacts peer) {
            return credentials -> new AuthStep.Denied("there is nothing to prove");
        }

        @Override
        public boolean valid(String id) {
            pauseIn("valid", blockedMethod);
            return true;
        }

        @Override
        public boolean matches(String identity, String expression) {
            pauseIn("matches", blockedMethod);
            return true;
        }

        @Override
        public boolean expandsAuth() {
            return false;
        }
    }

    /** An in-memory storage whose log syncs are slow, except for the one at startup. */
    private final class SlowStorageProvider implements StorageProvider {
        private final StorageProvider memory = ServiceLoader.load(StorageProvider.class).stream()
                .map(ServiceLoader.Provider::get)
                .filter(provider -> provider.id().equals("memory"))
                .findFirst()
                .orElseThrow();

        private final String blockedMethod;
        private volatile boolean hasAppended;

        SlowStorageProvider(String blockedMethod) {
            this.blockedMethod = blockedMethod;
        }

        @Override
        public String id() {
            return "slow";
        }

        @Override
        public Storage create(PluginContext context) {
            return slowed(Storage.class, memory.create(context));
        }

        private <T> T slowed(Class<T> type, T delegate) {
            return type.cast(Proxy.newProxyInstance(
                    type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                        if (method.getName().equals("append")) {
                            hasAppended = true;
                        } else if (hasAppended) {
                            pauseIn(method.getName(), blockedMethod);
                        }
                        try {
                            Object result = method.invoke(delegate, arguments);
                            return result instanceof TransactionLog log ? slowed(TransactionLog.class, log) : result;
                        } catch (InvocationTargetException failure) {
                            throw failure.getCause();
                        }
                    }));
        }
    }
}
