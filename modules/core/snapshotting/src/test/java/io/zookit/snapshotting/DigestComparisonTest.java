package io.zookit.snapshotting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.wire.LoggedTxn.Digest;
import org.junit.jupiter.api.Test;

class DigestComparisonTest {
    private static Digest recorded(long value) {
        return new Digest(Digest.CURRENT_VERSION, value);
    }

    @Test
    void onlyTheFirstMismatchIsReported() {
        DigestComparison comparison = new DigestComparison(true);
        assertFalse(comparison.diverges(1, recorded(1), 1));
        assertTrue(comparison.diverges(1, recorded(2), 3));
        assertFalse(comparison.diverges(1, recorded(4), 5));
        assertFalse(comparison.isInStep());
        assertEquals(1, comparison.mismatches());
    }

    @Test
    void possiblyDifferentTreeIsComparedOnlyAfterTheFirstMatchingDigest() {
        DigestComparison comparison = new DigestComparison(false);
        assertFalse(comparison.diverges(1, recorded(1), 2));
        assertFalse(comparison.diverges(1, recorded(3), 3));
        assertTrue(comparison.diverges(1, recorded(4), 5));
    }

    @Test
    void aNewTreeResetsTheComparison() {
        DigestComparison comparison = new DigestComparison(true);
        assertTrue(comparison.diverges(1, recorded(1), 2));
        comparison.restart(true, 0);
        assertTrue(comparison.diverges(1, recorded(3), 4));
        assertEquals(2, comparison.mismatches());
    }

    @Test
    void digestsOfAnotherAlgorithmAreIgnored() {
        DigestComparison comparison = new DigestComparison(true);
        assertFalse(comparison.diverges(1, new Digest(Digest.CURRENT_VERSION + 1, 1), 2));
        assertTrue(comparison.isInStep());
    }
}
