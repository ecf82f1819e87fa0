package io.zookit.wire;

/**
 * The two conditions under which an ensemble admits only servers that prove their membership. Members store it, and pass it to each other.
 *
 * @param started whether the ensemble was new, or all its members could give a proof. Only {@code quorum.verifyMembers=false} resets this, or joining
 *     a member of an older release
 * @param protectsData whether the ensemble has ever withheld data from anonymous clients
 */
public record AdmissionState(boolean started, boolean protectsData) {
    /** The state of a server without data. */
    public static final AdmissionState NONE = new AdmissionState(false, false);

    /** Parses the result of {@link #text}. */
    public static AdmissionState parse(String text) {
        return new AdmissionState(text.contains("started"), text.contains("protected"));
    }

    /** Returns the form that is stored and sent. */
    public String text() {
        return ((started ? "started " : "") + (protectsData ? "protected" : "")).strip();
    }

    /** Returns whether both conditions hold. */
    public boolean demandsProof() {
        return started && protectsData;
    }
}
