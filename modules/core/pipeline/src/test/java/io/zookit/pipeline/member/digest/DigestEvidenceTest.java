package io.zookit.pipeline.member.digest;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.pipeline.member.digest.DigestEvidence.Member;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The view of server 1 of three. A sample is {@code ZXID:DIGEST}. */
class DigestEvidenceTest {
    private static Member member(long id, String samples) {
        return new Member(id, !samples.contains("observer"), DigestSamples.parse(samples), 0, samples.contains("copy"));
    }

    private static DigestEvidence evidence(Member self, Member... others) {
        return new DigestEvidence(self, List.of(others), ids -> ids.size() >= 2);
    }

    @ParameterizedTest
    @CsvSource({
        "'all agree', 8:a, 8:a, 8:a, false, true",
        "'the others agree', 8:b, 8:a, 8:a, true, false",
        "'only an older sample is shared', 8:b 9:c, 8:a a:d, 8:a b:e, true, false",
        "'the difference is recent', 8:a 9:b, 8:a 9:c, 8:a 9:c, true, false",
        "'the difference has ended', 8:b 9:c, 8:a 9:c, 8:a 9:c, false, false",
        "'another member differs', 8:a, 8:a, 8:b, false, true",
        "'all differ', 8:a, 8:b, 8:c, false, false",
        "'no zxid is shared', 8:b, 9:a, 9:a, false, false",
        "'one member reports nothing', 8:b, 8:a, '', false, false",
        "'a witness is a copy', 8:b, 8:a, 8:a copy, false, false",
        "'a witness is an observer', 8:b, 8:a, 8:a observer, false, false",
        "'each member is wrong once', 8:a 9:b, 8:f 9:c, 8:a 9:c, false, false",
        "'a copy agrees only with its source', 8:a copy, 8:a, 8:b, false, false",
        "'copies agree with all voters', 8:a copy, 8:a copy, 8:a, false, true"
    })
    void onlyAQuorumOfIndependentVotersDecides(
            String situation, String own, String second, String third, boolean outvoted, boolean confirmed) {
        DigestEvidence evidence = evidence(member(1, own), member(2, second), member(3, third));

        assertEquals(outvoted ? Set.of(2L, 3L) : Set.of(), evidence.quorumAgainstSelf(), situation);
        assertEquals(confirmed, evidence.confirmsSelf(List.of(1L, 2L, 3L)), situation);
    }

    @ParameterizedTest
    @CsvSource({"5, 0, true", "5, 7, true", "5, 5, false", "7, 5, false", "0, 5, false"})
    void memberWithTheLaterMismatchShouldLead(long own, long other, boolean transfers) {
        DigestEvidence evidence = evidence(
                new Member(1, true, DigestSamples.parse("8:a"), own, false),
                new Member(2, true, DigestSamples.parse("8:b"), other, false));

        assertEquals(transfers, evidence.betterLeader().isPresent());
    }
}
