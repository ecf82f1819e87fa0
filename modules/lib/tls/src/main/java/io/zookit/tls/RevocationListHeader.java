package io.zookit.tls;

import java.io.IOException;
import java.math.BigInteger;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.CRLException;
import java.security.cert.Certificate;
import java.security.cert.X509CRL;
import java.security.cert.X509CRLEntry;
import java.security.spec.PSSParameterSpec;
import java.util.Date;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A revocation list without its entries, whose signature is verified against the whole list. With {@code ssl.crl}, the JDK decides from it whether a
 * certificate has a current list of its CA. {@link RevocationFile} then looks up the certificate. Thread-safe.
 */
final class RevocationListHeader extends X509CRL {
    private static final String PSS = "RSASSA-PSS";

    private final X509CRL header;

    /** The whole list, until its signer is known. Every open connection retains the header that was current at its handshake. */
    private volatile byte[] signedPart;

    /** Saves hashing the list for each handshake. The keys are those of CAs whose path has been validated. */
    private final Map<PublicKey, Boolean> signers = new ConcurrentHashMap<>();

    RevocationListHeader(X509CRL header, byte[] signedPart) {
        this.header = header;
        this.signedPart = signedPart;
    }

    boolean isSignedBy(PublicKey key) {
        return signers.computeIfAbsent(key, this::verifies);
    }

    private boolean verifies(PublicKey key) {
        try {
            Signature signature = Signature.getInstance(getSigAlgName());
            if (getSigAlgName().equals(PSS)) {
                AlgorithmParameters parameters = AlgorithmParameters.getInstance(PSS);
                parameters.init(getSigAlgParams());
                signature.setParameter(parameters.getParameterSpec(PSSParameterSpec.class));
            }
            signature.initVerify(key);
            signature.update(signedPart);
            if (!signature.verify(getSignature())) {
                return false;
            }
            // No other key can have signed the list.
            signedPart = new byte[0];
            return true;
        } catch (GeneralSecurityException | IOException otherAlgorithm) {
            return false;
        }
    }

    @Override
    public void verify(PublicKey key) throws SignatureException {
        if (!isSignedBy(key)) {
            throw new SignatureException("the list is signed by another key");
        }
    }

    @Override
    public void verify(PublicKey key, String provider) throws SignatureException {
        verify(key);
    }

    @Override
    public boolean isRevoked(Certificate certificate) {
        return false;
    }

    @Override
    public @Nullable X509CRLEntry getRevokedCertificate(BigInteger serialNumber) {
        return null;
    }

    @Override
    public Set<X509CRLEntry> getRevokedCertificates() {
        return Set.of();
    }

    @Override
    public byte[] getEncoded() throws CRLException {
        return header.getEncoded();
    }

    @Override
    public byte[] getTBSCertList() throws CRLException {
        return header.getTBSCertList();
    }

    @Override
    public int getVersion() {
        return header.getVersion();
    }

    @Override
    @SuppressWarnings("deprecation") // The method is abstract.
    public Principal getIssuerDN() {
        return header.getIssuerX500Principal();
    }

    @Override
    public Date getThisUpdate() {
        return header.getThisUpdate();
    }

    @Override
    public @Nullable Date getNextUpdate() {
        return header.getNextUpdate();
    }

    @Override
    public byte[] getSignature() {
        return header.getSignature();
    }

    @Override
    public String getSigAlgName() {
        return header.getSigAlgName();
    }

    @Override
    public String getSigAlgOID() {
        return header.getSigAlgOID();
    }

    @Override
    public byte[] getSigAlgParams() {
        return header.getSigAlgParams();
    }

    @Override
    public boolean hasUnsupportedCriticalExtension() {
        return header.hasUnsupportedCriticalExtension();
    }

    @Override
    public Set<String> getCriticalExtensionOIDs() {
        return header.getCriticalExtensionOIDs();
    }

    @Override
    public Set<String> getNonCriticalExtensionOIDs() {
        return header.getNonCriticalExtensionOIDs();
    }

    @Override
    public byte[] getExtensionValue(String oid) {
        return header.getExtensionValue(oid);
    }

    @Override
    public String toString() {
        return header.toString();
    }
}
