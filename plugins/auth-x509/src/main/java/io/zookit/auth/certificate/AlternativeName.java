package io.zookit.auth.certificate;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Extracts a client identity from the subject alternative names (SANs) of a certificate. Exactly one name of the
 * configured type must match.
 *
 * @param kind the name type as numbered in RFC 5280, such as 1 for email, 2 for DNS and 6 for URI
 * @param match the pattern that selects the name; it may match any part of the name
 * @param extract the pattern that finds the identity within the selected name
 * @param group the capturing group of {@code extract} that is the identity; 0 for the whole match
 */
record AlternativeName(int kind, Pattern match, Pattern extract, int group) {
    /** The highest name type in RFC 5280. */
    static final int KIND_MAX = 8;

    /** Returns the identity, or empty unless exactly one name matches and yields a non-empty identity. */
    Optional<String> of(X509Certificate certificate) {
        List<String> matching = matching(certificate);
        if (matching.size() != 1) {
            return Optional.empty();
        }
        Matcher found = extract.matcher(matching.get(0));
        return found.find()
                ? Optional.ofNullable(found.group(group)).filter(identity -> !identity.isEmpty())
                : Optional.empty();
    }

    private List<String> matching(X509Certificate certificate) {
        List<String> matching = new ArrayList<>();
        for (List<?> name : names(certificate)) {
            // Each entry is a pair of type and name. Some types have no string form.
            if (name.get(0).equals(kind)
                    && name.get(1) instanceof String text
                    && text.length() <= DistinguishedName.LENGTH_MAX
                    && match.matcher(text).find()) {
                matching.add(text);
            }
        }
        return matching;
    }

    private static Collection<List<?>> names(X509Certificate certificate) {
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            return names == null ? List.of() : names;
        } catch (CertificateParsingException unreadable) {
            return List.of();
        }
    }
}
