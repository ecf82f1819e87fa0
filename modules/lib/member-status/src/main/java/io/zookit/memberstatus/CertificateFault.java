package io.zookit.memberstatus;

/** Why a probe has rejected a server's certificate, for the causes that affect the assessment of an ensemble. */
public enum CertificateFault {
    /** The probe succeeded, or failed for another reason. */
    NONE,
    /** The certificate has expired, or is not valid yet. Every client rejects it. */
    OUT_OF_DATE,
    /** The probe's revocation list includes the certificate. Clients without that list still accept it. */
    REVOKED
}
