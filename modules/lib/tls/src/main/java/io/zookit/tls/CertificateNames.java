package io.zookit.tls;

import java.net.InetAddress;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;

/**
 * The hosts for which a certificate is valid. These are its DNS and IP subject alternative names. If the certificate
 * has none, as is the default with {@code keytool}, its common name is used instead. No DNS lookups are made.
 *
 * @param hosts lowercase host names and normalized addresses; a leading {@code *.} matches exactly one label
 */
record CertificateNames(List<String> hosts) {
    private static final int DNS = 2;
    private static final int ADDRESS = 7;
    private static final String COMMON_NAME = "CN";
    private static final Pattern LITERAL = Pattern.compile("[0-9.]+|\\[?[0-9a-fA-F:.]*:[0-9a-fA-F:.]*\\]?");
    private static final String WILDCARD = "*.";

    static CertificateNames of(X509Certificate certificate) throws CertificateParsingException {
        List<String> hosts = new ArrayList<>();
        Collection<List<?>> names = certificate.getSubjectAlternativeNames();
        for (List<?> name : names == null ? List.<List<?>>of() : names) {
            if (name.get(0).equals(DNS) || name.get(0).equals(ADDRESS)) {
                hosts.add(normal((String) name.get(1)));
            }
        }
        if (hosts.isEmpty()) {
            String subject = certificate.getSubjectX500Principal().getName(X500Principal.RFC2253);
            commonName(subject).ifPresent(name -> hosts.add(normal(name)));
        }
        return new CertificateNames(List.copyOf(hosts));
    }

    /** Returns the common name of a subject. If there are several, returns the leftmost. */
    private static Optional<String> commonName(String subject) throws CertificateParsingException {
        try {
            List<Rdn> parts = new LdapName(subject).getRdns();
            // The list is in right-to-left order.
            for (int i = parts.size() - 1; i >= 0; i--) {
                Attribute name = parts.get(i).toAttributes().get(COMMON_NAME);
                if (name != null) {
                    return Optional.of(name.get().toString());
                }
            }
            return Optional.empty();
        } catch (NamingException unreadable) {
            throw new CertificateParsingException("cannot read the subject " + subject, unreadable);
        }
    }

    /** Normalizes a host name or address for comparison. */
    private static String normal(String host) {
        if (LITERAL.matcher(host).matches()) {
            try {
                return InetAddress.ofLiteral(host).getHostAddress();
            } catch (IllegalArgumentException noAddress) {
                return host;
            }
        }
        String lower = host.toLowerCase(Locale.ROOT);
        return lower.endsWith(".") ? lower.substring(0, lower.length() - 1) : lower;
    }

    /** Returns whether the certificate is valid for any of the hosts, which need not be normalized. */
    boolean isForAny(Collection<String> wanted) {
        return wanted.stream().map(CertificateNames::normal).anyMatch(this::isFor);
    }

    private boolean isFor(String host) {
        int dot = host.indexOf('.');
        boolean name = dot > 0 && !LITERAL.matcher(host).matches();
        return hosts.contains(host) || (name && hosts.contains(WILDCARD + host.substring(dot + 1)));
    }

    @Override
    public String toString() {
        return hosts.isEmpty() ? "no host" : String.join(", ", hosts);
    }
}
