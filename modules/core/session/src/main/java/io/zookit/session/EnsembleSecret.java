package io.zookit.session;

import java.util.Comparator;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The secret that an ensemble has generated, and how it is used. Each member stores a copy.
 *
 * @param key 32 bytes in hexadecimal, which never change
 * @param version increases with each change of the other components. It is a multiple of 100,000,000 until the key is {@linkplain #isChosen chosen}
 * @param tag the {@linkplain SessionIds#tagOf tag} of the sessions that the secret protects. It changes after a retirement, because the sessions
 *     with the old tag then have public passwords
 */
public record EnsembleSecret(String key, long version, int tag, Stage stage) {
    /** The length of the key. */
    public static final int KEY_BYTES = 32;

    /** The distance between the versions that the leaders of two consecutive epochs propose. */
    private static final long EPOCH_VERSIONS = 100_000_000;

    private static final Pattern TEXT =
            Pattern.compile("([0-9a-f]{64}) ([0-9]{1,18}) ([0-9]|1[0-5]) (ACTIVE|STANDBY|RETIRED)");

    /** The stages, of which a later one takes precedence within a version. */
    public enum Stage {
        /** New sessions get the tag. */
        ACTIVE,
        /** Sessions with the tag are protected, but new sessions do not get it, because some member may be unable to verify them. */
        STANDBY,
        /** All sessions get public passwords. */
        RETIRED
    }

    /** Parses the result of {@link #text}. Returns {@code null} for anything else, such as the secret of a standalone server or a shadow. */
    public static @Nullable EnsembleSecret parse(String text) {
        Matcher parts = TEXT.matcher(text);
        return parts.matches()
                ? new EnsembleSecret(
                        parts.group(1),
                        Long.parseLong(parts.group(2)),
                        Integer.parseInt(parts.group(3)),
                        Stage.valueOf(parts.group(4)))
                : null;
    }

    /** Returns the form that is stored and sent, which contains the key. */
    public String text() {
        return key + " " + version + " " + tag + " " + stage;
    }

    /** Returns the version with which the leader of an epoch proposes the first key of a new ensemble. */
    static long proposalVersion(long epoch) {
        return epoch * EPOCH_VERSIONS;
    }

    /** Returns whether this copy shows that the ensemble has settled on its key. Otherwise, a later leader may have proposed another one. */
    boolean isChosen() {
        return version % EPOCH_VERSIONS != 0;
    }

    /**
     * Returns the copy that applies: a chosen key before a proposed one, and then the later version. Of two different chosen keys, the leader's
     * applies, because the other member may have been part of another ensemble.
     */
    static @Nullable EnsembleSecret merge(@Nullable EnsembleSecret leaders, @Nullable EnsembleSecret other) {
        if (leaders == null || other == null) {
            return leaders == null ? other : leaders;
        } else if (leaders.isChosen() && !leaders.key.equals(other.key)) {
            return leaders;
        }
        Comparator<EnsembleSecret> age = Comparator.comparing(EnsembleSecret::isChosen)
                .thenComparingLong(EnsembleSecret::version)
                .thenComparing(EnsembleSecret::stage)
                .thenComparingInt(EnsembleSecret::tag);
        return age.compare(other, leaders) > 0 ? other : leaders;
    }

    /** Returns the next version, in the given stage. */
    EnsembleSecret next(Stage nextStage) {
        return new EnsembleSecret(key, version + 1, tag, nextStage);
    }

    SessionPasswords passwords() {
        return SessionPasswords.keyed(HexFormat.of().parseHex(key));
    }

    /** Omits the key. */
    @Override
    public String toString() {
        return "version " + version + ", tag " + tag + ", " + stage;
    }
}
