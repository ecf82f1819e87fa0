package io.zookit.auth.certificate;

import java.security.cert.X509Certificate;
import javax.security.auth.x500.X500Principal;

/** Normalizes distinguished names such as {@code CN=reader,O=Example} to the RFC 2253 form. */
final class DistinguishedName {
    /** Longer than any real subject. Bounds the parsing time, because ACLs are untrusted input. */
    static final int LENGTH_MAX = 4096;

    private DistinguishedName() {}

    /** Returns the subject of a certificate, or an empty string if it is missing or too long. */
    static String of(X509Certificate certificate) {
        String subject = certificate.getSubjectX500Principal().getName(X500Principal.RFC2253);
        return subject.length() > LENGTH_MAX ? "" : subject;
    }

    /** Returns a name in RFC 2253 form, or an empty string if it is invalid or too long. */
    static String normal(String text) {
        if (text.length() > LENGTH_MAX) {
            return "";
        }
        try {
            return new X500Principal(text).getName(X500Principal.RFC2253);
        } catch (IllegalArgumentException noName) {
            return "";
        }
    }
}
