package io.zookit.cli.common;

import io.zookit.client.TlsOption;
import java.util.Map;
import picocli.CommandLine.Option;

/** The certificate options of the commands that connect to a running server. */
public class TlsOptions {
    @Option(
            names = "--cert",
            paramLabel = "FILE",
            description = "The client certificate, in PEM format. Enables TLS. Default: ZK_CERT.")
    private String certificate = "";

    @Option(names = "--key", paramLabel = "FILE", description = "The private key of that certificate. Default: ZK_KEY.")
    private String key = "";

    @Option(
            names = "--cacert",
            paramLabel = "FILE",
            description = "The CA certificates that verify the servers. Enables TLS. Default: ZK_CACERT.")
    private String authorities = "";

    /** Returns client properties with the TLS options applied. */
    public final Map<String, String> properties(Map<String, String> properties) {
        return TlsOption.apply(properties, option -> switch (option) {
            case CERT -> certificate;
            case KEY -> key;
            case CACERT -> authorities;
        });
    }
}
