package io.zookit.health;

import io.zookit.health.EnsembleStatus.Member;
import io.zookit.memberstatus.MemberStatus.Conditions;
import io.zookit.memberstatus.MemberStatus.Revocations;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the members whose own certificate is revoked, and those that accept a certificate which another member treats as revoked. */
final class RevocationFindings {
    private RevocationFindings() {}

    static List<String> of(List<Member> members) {
        List<String> found = new ArrayList<>();
        members.stream()
                .filter(Member::isRevoked)
                .forEach(member -> found.add(name(member)
                        + " has a revoked certificate, and does not count toward the fault tolerance."
                        + " Install a new key and certificate, or stop it."));
        // The two ports usually share their file, so a member is named once.
        Set<String> named = new HashSet<>();
        compare(members, Conditions::clientRevocations, "client port", named, found);
        compare(members, Conditions::quorumRevocations, "quorum ports", named, found);
        return found;
    }

    private static void compare(
            List<Member> members,
            Function<Conditions, @Nullable Revocations> ofPort,
            String port,
            Set<String> named,
            List<String> found) {
        record Reported(Member member, long count, String fingerprint) {}
        List<Reported> all = members.stream()
                .flatMap(
                        member -> Stream.ofNullable(ofPort.apply(member.report().conditions()))
                                .map(own -> new Reported(member, own.count(), own.fingerprint())))
                .sorted(Comparator.comparingLong(Reported::count).reversed())
                .toList();
        for (Reported own : all) {
            // A different set that is at least as large has an element that this one lacks.
            all.stream()
                    .filter(other -> other.count >= own.count && !other.fingerprint.equals(own.fingerprint))
                    .findFirst()
                    .filter(other -> named.add(name(own.member)))
                    .ifPresent(other -> found.add(name(own.member) + " lacks a revocation that " + other.member.name()
                            + " has (revoked certificates: " + own.count + " and " + other.count
                            + "). Install the current revocation list (.crl) beside the trust store of every member's "
                            + port + "."));
        }
    }

    private static String name(Member member) {
        return member.id() == null ? member.name() : "Server " + member.id();
    }
}
