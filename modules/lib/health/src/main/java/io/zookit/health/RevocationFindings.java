package io.zookit.health;

import io.zookit.health.EnsembleStatus.Member;
import io.zookit.health.MemberStatus.Field;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the members whose own certificate is revoked, and those that accept a certificate which another member treats as revoked. */
final class RevocationFindings {
    /** What one port of a member reports. */
    private record Revocations(Member member, long count, String fingerprint) {}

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
        for (Field<String> port : List.of(Field.CLIENT_REVOCATIONS, Field.QUORUM_REVOCATIONS)) {
            List<Revocations> all = members.stream()
                    .flatMap(member -> revocations(member, port))
                    .sorted(Comparator.comparingLong(Revocations::count).reversed())
                    .toList();
            for (Revocations own : all) {
                // A different set that is at least as large has an element that this one lacks.
                all.stream()
                        .filter(other -> other.count >= own.count && !other.fingerprint.equals(own.fingerprint))
                        .findFirst()
                        .filter(other -> named.add(name(own.member)))
                        .ifPresent(other -> found.add(lacking(own, other, port)));
            }
        }
        return found;
    }

    private static Stream<Revocations> revocations(Member member, Field<String> port) {
        String text = String.valueOf(member.report().text(port));
        int comma = text.indexOf(',');
        return text.matches("[0-9]{1,18},.+")
                ? Stream.of(new Revocations(member, Long.parseLong(text, 0, comma, 10), text.substring(comma + 1)))
                : Stream.empty();
    }

    private static String lacking(Revocations own, Revocations other, Field<String> port) {
        return name(own.member) + " lacks a revocation that "
                + (other.member.id() == null ? other.member.name() : "server " + other.member.id())
                + " has (revoked certificates: " + own.count + " and " + other.count
                + "). Install the current revocation list (.crl) beside the trust store of every member's "
                + (port == Field.CLIENT_REVOCATIONS ? "client port." : "quorum ports.");
    }

    private static String name(Member member) {
        return member.id() == null ? member.name() : "Server " + member.id();
    }
}
