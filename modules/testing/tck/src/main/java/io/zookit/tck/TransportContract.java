package io.zookit.tck;

import io.zookit.spi.transport.TransportProvider;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Contract test for a transport, using real clients that connect by loopback TCP or through {@link #connect}. The tests
 * are defined in the implemented interfaces. Each test also checks that the pipeline is called in the specified order
 * and on the specified thread, and that no thread is leaked.
 */
public abstract class TransportContract
        implements TransportStarting,
                TransportMoving,
                TransportConnecting,
                TransportReceiving,
                TransportSending,
                TransportSharing,
                TransportStopping,
                TransportClosing {
    @RegisterExtension
    static final TimeLimitedContract RULES = TimeLimitedContract.within(Duration.ofMinutes(2));

    @SuppressWarnings("this-escape") // The bench calls connect only during a test.
    private TransportBench bench = new TransportBench(Map.of(), this::connect, true);

    /** Constructor for subclasses. */
    protected TransportContract() {}

    /** Returns the provider of the transport. Called once for each transport that a test needs. */
    @Override
    public abstract TransportProvider provider();

    /** Returns settings that override the defaults. Short timeouts keep the tests fast. */
    protected Map<String, String> settings() {
        return Map.of();
    }

    /**
     * Connects a client. Override this if clients do not connect by TCP to the address that {@code start} returned.
     *
     * @param address the address that {@code start} returned
     * @throws IOException if no transport is listening there
     */
    protected ClientLink connect(InetSocketAddress address) throws IOException {
        return ClientLink.tcp(address);
    }

    /**
     * Returns whether the transport listens on the host and port that it is given. Return {@code false} if it takes its
     * endpoint from a setting; the tests of hosts, ports and concurrent transports are then skipped.
     */
    protected boolean plainTcp() {
        return true;
    }

    @Override
    public final TransportBench bench() {
        return bench;
    }

    @BeforeEach
    final void prepare() {
        bench = new TransportBench(settings(), this::connect, plainTcp());
    }

    @AfterEach
    @Remedy("Correct any listed call of the handler or receiver, call closed() once, and join all threads in close().")
    final void cleanUp() throws Exception {
        bench.close();
    }
}
