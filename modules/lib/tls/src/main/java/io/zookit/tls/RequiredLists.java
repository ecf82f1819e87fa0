package io.zookit.tls;

import io.zookit.tls.ServerContext.FromFiles;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathValidator;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertPathValidatorException.BasicReason;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;

/**
 * Predicts whether a revocation file satisfies {@code ssl.crl}, which rejects every certificate that no list covers. It downloads nothing.
 *
 * @param stores the stores of the port, whose own certificates represent those of its peers
 */
record RequiredLists(Revocation revocation, FromFiles stores, RevocationFile file, Instant now) {
    /** How far in the future the JDK accepts the start of a list. */
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(15);

    private static final String ISSUING_DISTRIBUTION_POINT = "2.5.29.28";
    private static final int CRL_SIGN = 6;

    /**
     * A required list that the file lacks.
     *
     * @param text the cause and the remedy
     * @param affectsAll whether the file has lists of that CA, none of which can apply to any certificate
     */
    record Missing(String text, boolean affectsAll) {}

    /** Checks the file that is in use. */
    RequiredLists(Revocation revocation, FromFiles stores, Instant now) {
        this(revocation, stores, stores.source().lists(), now);
    }

    /** Returns the first list that a path needs, and that is neither usable in the file nor available for download. */
    Optional<Missing> missingFor(CertificatePath path) {
        return revocation.needingFile(path).stream()
                .flatMap(
                        each -> missingOf(each.getIssuerX500Principal(), path.presented())
                                .or(() -> notCovering(each, path.presented()))
                                .stream())
                .findFirst();
    }

    /**
     * Returns why no list of a CA can apply to any certificate.
     *
     * @param intermediates the CAs that may have signed the list, besides those in the trust store
     */
    Optional<Missing> missingOf(X500Principal issuer, List<X509Certificate> intermediates) {
        List<X509Certificate> signers = certificatesOf(issuer, intermediates);
        List<Optional<String>> defects = file.current(issuer, now).stream()
                .map(list -> defect(list, signers))
                .toList();
        if (defects.isEmpty()) {
            String text = "there is no current certificate revocation list of " + name(issuer) + ". Put one into ";
            return Optional.of(new Missing(text + remedy(), file.expiry(issuer).isPresent()));
        }
        return defects.contains(Optional.<String>empty())
                ? Optional.empty()
                : defects.get(0).map(defect -> unusable(issuer, defect, true));
    }

    /** Returns why a CA's lists are unusable, or do not cover a certificate of this server that needs them. */
    private Optional<Missing> missingOf(X500Principal issuer) {
        List<X509Certificate> own =
                stores.chains().stream().flatMap(List::stream).toList();
        return missingOf(issuer, own)
                .or(() -> needingFile(issuer)
                        .flatMap(each -> notCovering(each, own).stream())
                        .findFirst());
    }

    private Stream<X509Certificate> needingFile(X500Principal issuer) {
        return stores.paths(stores).stream()
                .flatMap(path -> revocation.needingFile(path).stream())
                .filter(each -> each.getIssuerX500Principal().equals(issuer));
    }

    /**
     * Returns the file to use in place of a changed one. A CA keeps its current lists until they expire, unless the new ones can apply. The
     * revocations of both files then take effect.
     *
     * @param failures receives the cause for each such CA
     */
    RevocationFile replacement(RevocationFile changed, List<String> failures) {
        if (!revocation.needsLists() || changed.equals(file)) {
            return changed;
        }
        RequiredLists next = new RequiredLists(revocation, stores, changed, now);
        List<X500Principal> kept = new ArrayList<>();
        for (X500Principal issuer : file.issuers()) {
            // A list may be removed on purpose, with its CA or in favor of downloads.
            boolean isNeeded = changed.expiry(issuer).isPresent()
                    || needingFile(issuer).findAny().isPresent();
            Optional<Missing> missing = isNeeded ? next.missingOf(issuer) : Optional.empty();
            if (missing.isPresent() && missingOf(issuer).isEmpty()) {
                failures.add(missing.get().text());
                kept.add(issuer);
            }
        }
        return kept.isEmpty() ? changed : changed.withListsOf(kept, file);
    }

    private Optional<String> defect(RevocationListHeader list, List<X509Certificate> signers) {
        List<X509Certificate> matching = signers.stream()
                .filter(ca -> list.isSignedBy(ca.getPublicKey()))
                .toList();
        if (!signers.isEmpty() && matching.isEmpty()) {
            return Optional.of("is signed by another key than that CA's");
        }
        if (!matching.isEmpty() && matching.stream().noneMatch(this::maySignLists)) {
            return Optional.of("is signed by a CA whose certificate lacks the key usage cRLSign");
        }
        Instant start = Expiry.of(list).start();
        if (start.isAfter(now.plus(CLOCK_SKEW))) {
            return Optional.of("is not valid before " + start);
        }
        return Stream.ofNullable(list.getCriticalExtensionOIDs())
                .flatMap(Set::stream)
                .filter(id -> !id.equals(ISSUING_DISTRIBUTION_POINT))
                .findFirst()
                .map(id ->
                        "is a delta list, or has another critical extension that Java does not support (" + id + ")");
    }

    /** The JDK ignores the key usage of a CA in the trust store. */
    private boolean maySignLists(X509Certificate ca) {
        boolean[] usages = ca.getKeyUsage();
        return stores.trusted().contains(ca) || usages == null || usages[CRL_SIGN];
    }

    /** Runs the JDK's check, which also considers the scope and the algorithm of a list. A peer's certificate may be in that scope. */
    private Optional<Missing> notCovering(X509Certificate certificate, List<X509Certificate> intermediates) {
        X500Principal issuer = certificate.getIssuerX500Principal();
        return CertificatePath.issuer(certificate, certificatesOf(issuer, intermediates))
                .filter(ca -> isUndetermined(certificate, ca))
                .map(ca -> unusable(
                        issuer,
                        "does not cover " + CertificatePath.name(certificate)
                                + ", because of its scope (issuingDistributionPoint), its key identifier or its algorithm",
                        false));
    }

    private boolean isUndetermined(X509Certificate certificate, X509Certificate issuer) {
        try {
            PKIXParameters parameters = new PKIXParameters(Set.of(new TrustAnchor(issuer, null)));
            revocation.configure(parameters, file, now);
            CertPathValidator.getInstance("PKIX")
                    .validate(
                            CertificateFactory.getInstance("X.509").generateCertPath(List.of(certificate)), parameters);
            return false;
        } catch (CertPathValidatorException rejected) {
            // The self-check reports the faults of the certificate itself.
            return rejected.getReason() == BasicReason.UNDETERMINED_REVOCATION_STATUS;
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("this Java runtime cannot validate certificates", impossible);
        }
    }

    private List<X509Certificate> certificatesOf(X500Principal ca, List<X509Certificate> intermediates) {
        return Stream.concat(stores.trusted().stream(), intermediates.stream())
                .filter(each -> each.getSubjectX500Principal().equals(ca))
                .toList();
    }

    private Missing unusable(X500Principal issuer, String defect, boolean affectsAll) {
        return new Missing(
                "the certificate revocation list of " + name(issuer) + " " + defect
                        + ". Put the CA's complete, current list into " + remedy(),
                affectsAll);
    }

    private String remedy() {
        return stores.source()
                        .authorities()
                        .map(store -> RevocationFile.beside(store).toString())
                        .orElse("a .crl file beside a trust store")
                + ", or turn off the crl setting.";
    }

    private static String name(X500Principal issuer) {
        return ConnectionFailures.oneLine(issuer.getName());
    }
}
