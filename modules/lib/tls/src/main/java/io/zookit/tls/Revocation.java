package io.zookit.tls;

import io.zookit.spi.Setting;
import io.zookit.spi.Settings;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.Security;
import java.security.cert.CertPathValidator;
import java.security.cert.CertStore;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.PKIXParameters;
import java.security.cert.PKIXRevocationChecker;
import java.security.cert.PKIXRevocationChecker.Option;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Date;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Settings for certificate revocation checks. The URLs come from the certificate, and a handshake blocks until those
 * servers respond.
 * With {@code crl}, the security property {@code ocsp.enable} also enables OCSP.
 *
 * @param lists whether to check certificate revocation lists (CRLs)
 * @param online whether to check with OCSP
 * @param onlyLeaf whether these checks omit the intermediate CAs
 */
record Revocation(boolean lists, boolean online, boolean onlyLeaf) {
    static final Revocation NONE = new Revocation(false, false, false);

    private static final String LISTS = "ssl.crl";
    private static final String ONLINE = "ssl.ocsp";

    /**
     * Returns the revocation settings.
     *
     * @param prefix the prefix of the ZooKeeper keys
     */
    static List<Setting> declared(String prefix) {
        return List.of(
                TlsKeys.setting(prefix, LISTS).withDefault(Boolean.toString(isEnabledInJvm())),
                TlsKeys.setting(prefix, ONLINE).withDefault("false"));
    }

    private static boolean isEnabledInJvm() {
        return Boolean.getBoolean("com.sun.net.ssl.checkRevocation");
    }

    /**
     * Reads the settings.
     *
     * @param prefix the key prefix, as in {@link #declared}
     * @param hasAuthorities whether a trust store is configured, which revocation checks require
     */
    static Revocation read(Settings settings, String prefix, boolean hasAuthorities) {
        boolean lists = settings.flag(LISTS);
        Revocation revocation = new Revocation(
                lists,
                settings.flag(ONLINE) || (lists && Boolean.parseBoolean(Security.getProperty("ocsp.enable"))),
                Boolean.parseBoolean(Security.getProperty("com.sun.security.onlyCheckRevocationOfEECert")));
        // Without a trust store, the JDK's default trust manager applies the JVM's settings itself.
        if (revocation.isEnabled() && !hasAuthorities && !isEnabledInJvm()) {
            throw settings.invalid(
                    revocation.lists ? LISTS : ONLINE,
                    "requires CA certificates. Set " + prefix + "trustStore.location=<file>");
        }
        return revocation;
    }

    boolean isEnabled() {
        return lists || online;
    }

    /** Returns whether a certificate without a current list is rejected. */
    boolean needsLists() {
        return lists && !online;
    }

    /** Returns the certificates of a path that are rejected without a current list in the file. */
    List<X509Certificate> needingFile(CertificatePath path) {
        return path.presented().stream()
                .limit(onlyLeaf ? 1 : Long.MAX_VALUE)
                .filter(each -> needsLists() && RevocationFile.isOnlySourceFor(each))
                .toList();
    }

    /**
     * Creates a trust manager that validates peer certificates with these checks.
     *
     * @param file the lists to try before any download
     * @param time when the certificates must be valid, or {@code null} for the time of each validation
     */
    X509ExtendedTrustManager trustManager(KeyStore authorities, RevocationFile file, @Nullable Instant time)
            throws GeneralSecurityException {
        PKIXBuilderParameters parameters = new PKIXBuilderParameters(authorities, new X509CertSelector());
        configure(parameters, file, time);
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(new CertPathTrustManagerParameters(parameters));
        return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
    }

    /** Adds these checks to the parameters of a validation; see {@link #trustManager}. */
    void configure(PKIXParameters parameters, RevocationFile file, @Nullable Instant time)
            throws GeneralSecurityException {
        parameters.setDate(time == null ? null : Date.from(time));
        parameters.setRevocationEnabled(isEnabled());
        if (isEnabled()) {
            CertPathValidator validator = CertPathValidator.getInstance("PKIX");
            PKIXRevocationChecker checker = (PKIXRevocationChecker) validator.getRevocationChecker();
            checker.setOptions(options());
            parameters.addCertPathChecker(checker);
            parameters.addCertStore(
                    CertStore.getInstance("Collection", new CollectionCertStoreParameters(file.lists())));
        }
    }

    private Set<Option> options() {
        Set<Option> options = onlyLeaf ? EnumSet.of(Option.ONLY_END_ENTITY) : EnumSet.noneOf(Option.class);
        if (!lists || !online) {
            options.add(Option.NO_FALLBACK);
        }
        if (!online) {
            options.add(Option.PREFER_CRLS);
        }
        return options;
    }
}
