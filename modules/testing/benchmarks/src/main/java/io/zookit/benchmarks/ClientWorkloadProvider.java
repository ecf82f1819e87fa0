package io.zookit.benchmarks;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLEngine;

/**
 * Opens the workloads that use a Java client. Apache ZooKeeper's jars cannot be on the module path, so the
 * implementation is in the test sources, and {@code compare.sh} puts it on the class path.
 */
public interface ClientWorkloadProvider {
    /** The sessions and znodes of one measurement. */
    interface ClientWorkload {
        /** Returns the number of threads that call {@link #operate} concurrently. */
        int threads();

        /** Performs one operation and validates its result. */
        void operate(int thread) throws Exception;

        /** Deletes the znodes and closes the sessions. */
        void end() throws Exception;
    }

    /** Creates the TLS engines of the driver's own connections. Thread-safe. */
    interface TlsEngines {
        /** Returns a client engine that resumes no session. */
        SSLEngine create();

        /** Frees an engine. */
        void release(SSLEngine engine);
    }

    /** Returns native engines, so that the driver's handshakes leave the processors to the servers. They trust the key store's own certificate. */
    TlsEngines tls(Path keyStore, String password) throws IOException;

    /** Opens sessions that compete for one Curator lock. An operation acquires and releases it. */
    ClientWorkload lock(List<String> servers, Map<String, String> properties, int sessions) throws Exception;

    /** Creates a tree. An operation loads it into a new {@code CuratorCache}. */
    ClientWorkload cache(String server, Map<String, String> properties, int znodes) throws Exception;

    /** Opens one session of Apache's client for several threads. An operation is a synchronous get or, once in ten, a set. */
    ClientWorkload sharedSession(String server, Map<String, String> properties, int threads) throws Exception;

    /** Like {@link #sharedSession}, but with Zookit's client. */
    ClientWorkload zookitSession(String server, Map<String, String> properties, int threads) throws Exception;
}
