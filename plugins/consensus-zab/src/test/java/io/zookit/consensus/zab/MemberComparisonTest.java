package io.zookit.consensus.zab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.wire.MembershipDifferences;
import io.zookit.zab.membership.Membership;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Servers that were configured differently. */
class MemberComparisonTest {
    private static final Membership THREE =
            Membership.parse("server.1=a:1:2\nserver.2=b:1:2;2181\nserver.3=c:1:2:observer\n");

    private static List<String> differences(String text) {
        return between(THREE, Membership.parse(text));
    }

    @Test
    void aMismatchIsLoggedAgainOnlyAfterItHasChanged() {
        String two = "server.1=a:1:2\nserver.2=b:1:2\n";
        assertEquals(1, loggedErrors(two, two + "#firstWrite=0\n", two + "version=100000000", two));
        assertEquals(2, loggedErrors(two, two + "server.3=x:1:2"));
        assertEquals(2, loggedErrors(two, two + "server.3=c:1:2:observer", two));
        assertEquals(1, loggedErrors("server.1=a", "server.1=a"));
    }

    private static int loggedErrors(String... votes) {
        List<String> log = new ArrayList<>();
        MemberComparison comparison = new MemberComparison(log::add);
        for (String vote : votes) {
            comparison.compare(THREE, 2, vote.getBytes(StandardCharsets.UTF_8));
        }
        return log.size();
    }

    @Test
    void clientAddressesAreNotCompared() {
        assertEquals(List.of(), differences("server.1=a:1:2;2181\nserver.2=b:1:2\nserver.3=c:1:2:observer\n"));
    }

    @Test
    void missingServerAndDifferentAddressOrRoleAreReported() {
        assertEquals(
                List.of(
                        "server.1 is a:1:2 here and x:1:2 there",
                        "server.2 is b:1:2 here and missing there",
                        "server.3 is c:1:2:observer here and c:1:2 there",
                        "server.4 is missing here and d:1:2 there"),
                differences("server.1=x:1:2\nserver.3=c:1:2\nserver.4=d:1:2\n"));
    }

    @Test
    void differentGroupsAndWeightsAreReported() {
        assertEquals(
                List.of("the groups or weights differ"),
                differences("server.1=a:1:2\nserver.2=b:1:2\nserver.3=c:1:2:observer\ngroup.1=1\ngroup.2=2\n"));
    }

    @Test
    void aWildcardMatchesAnyHostButNoOtherPort() {
        assertEquals(
                List.of("server.3 is c:1:2:observer here and 0.0.0.0:1:9:observer there"),
                differences("server.1=0.0.0.0:1:2\nserver.2=[::]:1:2\nserver.3=0.0.0.0:1:9:observer"));
    }

    @Test
    void theOrderAndTheCaseOfAddressesDoNotMatter() {
        assertEquals(
                List.of(), between(Membership.parse("server.1=B:1:2|a:3:4"), Membership.parse("server.1=a:3:4|b:1:2")));
    }

    private static List<String> between(Membership ours, Membership theirs) {
        return MembershipDifferences.between(ours.toText(), theirs.toText());
    }
}
