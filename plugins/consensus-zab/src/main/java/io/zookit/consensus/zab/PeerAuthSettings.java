package io.zookit.consensus.zab;

import io.zookit.spi.Setting;
import io.zookit.spi.Settings;
import io.zookit.tls.PeerTls;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The TLS and SASL settings for connections between servers.
 *
 * @param dialsByTls whether outgoing connections use TLS
 * @param takesTls whether incoming TLS connections are accepted
 * @param takesPlain whether incoming plaintext connections are accepted
 * @param needsCertificates whether incoming TLS connections must present a certificate
 * @param takesChanges whether changed key and certificate files are reloaded without a restart
 * @param firstByteMillis the timeout for the first byte of an incoming connection
 * @param sasl the SASL settings, or empty if SASL is disabled
 */
record PeerAuthSettings(
        boolean dialsByTls,
        boolean takesTls,
        boolean takesPlain,
        boolean needsCertificates,
        boolean takesChanges,
        int firstByteMillis,
        Optional<SaslSettings> sasl) {
    private static final String FIRST_BYTE = "ssl.handshakeDetectionTimeoutMillis";

    private static final Setting TLS = Setting.standard("sslQuorum", "sslQuorum");
    private static final Setting BOTH = Setting.standard("portUnification", "portUnification");
    private static final Setting RELOAD = Setting.standard("sslQuorumReloadCertFiles", "sslQuorumReloadCertFiles");
    private static final Setting SILENCE =
            Setting.standard(FIRST_BYTE, PeerTls.PREFIX + "handshakeDetectionTimeoutMillis");

    static List<Setting> all() {
        return Stream.of(List.of(TLS, BOTH, RELOAD, SILENCE), PeerTls.settings(), SaslSettings.all())
                .flatMap(List::stream)
                .toList();
    }

    static PeerAuthSettings read(Settings settings) {
        boolean tls = settings.flag(TLS.name());
        boolean both = settings.flag(BOTH.name());
        return new PeerAuthSettings(
                tls,
                tls || both,
                !tls || both,
                settings.text("ssl.clientAuth").orElse("").strip().equalsIgnoreCase("need"),
                settings.flag(RELOAD.name()),
                (int) settings.number(FIRST_BYTE, 1, Integer.MAX_VALUE),
                SaslSettings.read(settings));
    }
}
