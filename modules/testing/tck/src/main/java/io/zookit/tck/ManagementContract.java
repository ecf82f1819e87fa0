package io.zookit.tck;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.PluginKind;
import io.zookit.spi.management.ManagementPlugin;
import io.zookit.spi.management.ManagementProvider;
import io.zookit.spi.metrics.PageRequest;
import io.zookit.spi.metrics.PluginPages;
import io.zookit.spi.transport.PeerFacts;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Contract test for a {@link ManagementPlugin}: it responds while the server is recovering or busy, and does not take a
 * snapshot or restore one for a client that the server has not authorized.
 */
public abstract class ManagementContract {
    @RegisterExtension
    static final TimeLimitedContract RULES = TimeLimitedContract.within(Duration.ofMinutes(1));

    /** The lowest HTTP error status. */
    private static final int ERROR_MIN = 400;

    private final List<ManagementPlugin> plugins = new ArrayList<>();
    private final ManagedServerStub server = new ManagedServerStub();

    /** Constructor for subclasses. */
    protected ManagementContract() {}

    /** Returns the provider of the plugin. */
    protected abstract ManagementProvider provider();

    /** Returns the settings of the plugin by name. They must allow several instances to run at once. */
    protected abstract Map<String, String> settings();

    /**
     * Sends a request to a started plugin, and returns the response as text in any format. The request must display the
     * server's metrics, its health, or the result of a command. An error response is returned, not thrown.
     */
    protected abstract String respond(ManagementPlugin plugin) throws Exception;

    /**
     * Sends each request that takes or restores a snapshot, with credentials that the server rejects. Does nothing by
     * default; override it if the plugin uses {@link io.zookit.spi.metrics.StateAccess}.
     */
    protected void requestDataUnauthorized(ManagementPlugin plugin) throws Exception {}

    private ManagementPlugin create() {
        ManagementPlugin plugin = PluginUnderTest.create(provider(), settings());
        plugins.add(plugin);
        return plugin;
    }

    private ManagementPlugin start() {
        ManagementPlugin plugin = create();
        plugin.start(server);
        return plugin;
    }

    private void assertDisplaysServer(ManagementPlugin plugin) throws Exception {
        String response = respond(plugin);
        assertTrue(
                response.contains(ManagedServerStub.MARKER),
                () -> "The response lacks the value " + ManagedServerStub.MARKER + " that the server returned:\n"
                        + response);
    }

    @AfterEach
    @Remedy("Let close() release the plugin's resources without throwing, also when it is called again.")
    void closePlugins() {
        plugins.forEach(ManagementPlugin::close);
    }

    @Test
    @Remedy("List the provider in META-INF/services, and do not override kind().")
    void providerIsRegisteredAsManagement() {
        assertEquals(PluginKind.MANAGEMENT, provider().kind());
        assertTrue(
                ServiceLoader.load(ManagementProvider.class).stream()
                        .anyMatch(found -> found.type() == provider().getClass()),
                "META-INF/services does not name the provider");
    }

    @Test
    @Remedy("Respond while the server is not ready, and query the WatchedServer again for each request.")
    void respondsDuringAndAfterRecovery() throws Exception {
        server.enter(ManagedServerStub.Phase.RECOVERING);
        ManagementPlugin plugin = start();
        respond(plugin);
        server.enter(ManagedServerStub.Phase.SERVING);
        assertDisplaysServer(plugin);
    }

    @Test
    @Remedy("Catch ServerBusyException, respond with an error, and query the server again for the next request.")
    void respondsWhileAndAfterTheServerIsBusy() throws Exception {
        ManagementPlugin plugin = start();
        server.enter(ManagedServerStub.Phase.BUSY);
        respond(plugin);
        server.enter(ManagedServerStub.Phase.SERVING);
        assertDisplaysServer(plugin);
    }

    @Test
    @Remedy("Authenticate the client before you read or change data for it.")
    void doesNotAccessDataForAnUnauthorizedClient() throws Exception {
        ManagementPlugin plugin = start();
        respond(plugin);
        requestDataUnauthorized(plugin);
        assertEquals(List.of(), server.dataAccesses(), "Calls of StateAccess although clearance was never granted");
    }

    /** Checks requests for unknown pages, which a client can send at any point in the plugin's lifecycle. */
    @Test
    @Remedy("Let pages() reject an unknown path without using the server.")
    void pagesRejectAnUnknownPathBeforeStartAndAfterClose() {
        ManagementPlugin plugin = create();
        plugin.pages().ifPresent(pages -> {
            assertTrue(pages.path().matches("/[A-Za-z0-9_-]+"), pages::path);
            assertRejectsUnknownPath(pages);
            plugin.start(server);
            assertRejectsUnknownPath(pages);
            plugin.close();
            assertRejectsUnknownPath(pages);
        });
    }

    private static void assertRejectsUnknownPath(PluginPages pages) {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        int status = pages.answer(new PageRequest(
                        "GET",
                        pages.path() + "/no \"page\" <of> %its",
                        Map.of(),
                        Map.of(),
                        new PeerFacts(address, address, List.of()),
                        false,
                        InputStream.nullInputStream()))
                .status();
        assertTrue(status >= ERROR_MIN, () -> "Status " + status + " for an unknown path");
    }

    @Test
    @Remedy("Keep no static state, and let a second close() do nothing.")
    void closeIsIdempotentAndDoesNotAffectOtherInstances() throws Exception {
        ManagementPlugin one = start();
        ManagementPlugin other = start();
        one.close();
        one.close();
        assertDisplaysServer(other);
    }
}
