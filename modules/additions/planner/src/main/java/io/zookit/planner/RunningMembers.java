package io.zookit.planner;

import io.zookit.health.EnsembleStatus;
import io.zookit.health.EnsembleStatus.Member;
import io.zookit.memberstatus.EnsembleConfig;
import io.zookit.memberstatus.MemberState;
import io.zookit.memberstatus.MemberStatus;
import io.zookit.memberstatus.MemberStatus.Note;
import io.zookit.memberstatus.MemberStatus.Release;
import io.zookit.memberstatus.MemberStatus.Role;
import io.zookit.model.Zxid;
import io.zookit.wire.Endpoint;
import io.zookit.wire.Fork;
import io.zookit.wire.ServerLine;
import io.zookit.wire.WaitReason;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The members that have responded, and the facts that a plan needs about them. They include a member that has been started without its server
 * lines, and so runs standalone. Shadows and servers that are not admitted are no members.
 */
final class RunningMembers {
    /** The count of an empty tree. It includes the root twice, as in ZooKeeper. */
    private static final long BUILT_IN_ZNODES = 5;

    private final NavigableMap<Long, Member> byId = new TreeMap<>();
    private final List<Member> duplicates = new ArrayList<>();

    /** @param preferred the addresses of the servers that keep their ids if others have the same ones, or an empty list */
    RunningMembers(EnsembleStatus status, List<Endpoint> preferred) {
        List<Member> all = status.members();
        EnsembleConfig config = preferred.isEmpty() ? status.config() : null;
        List<Member> sorted = all.stream()
                .filter(server -> server.report().responded()
                        && !isShadow(server, all)
                        && !AdmissionPlans.isRefused(server, status))
                .sorted(Comparator.comparing(
                        server -> server.address() == null || !preferred.contains(server.address())))
                .toList();
        for (Member server : sorted) {
            Long id = server.id() == null ? server.report().id() : server.id();
            if (id != null && !isStandalone(server) && byId.putIfAbsent(id, server.withId(id)) != null) {
                duplicates.add(server.withId(id));
            }
        }
        for (Member server : sorted) {
            Long id = server.report().data().formerId();
            if (id != null && line(id).isPresent()) {
                // A server that has taken the id at another address is the duplicate.
                Member holder = byId.get(id);
                if (holder == null
                        || (config != null && !elsewhere(config, List.of(id)).isEmpty())) {
                    Optional.ofNullable(byId.put(id, server.withId(id))).ifPresent(duplicates::add);
                } else {
                    duplicates.add(server.withId(id));
                }
            }
        }
    }

    private static boolean isShadow(Member server, List<Member> all) {
        return switch (server.report().software().shadow()) {
            case ON -> true;
            case OFF -> false;
            case UNREPORTED -> behavesLikeShadow(server, all);
        };
    }

    /** A serving shadow is an observer that no voter lists. */
    private static boolean behavesLikeShadow(Member server, List<Member> all) {
        Long id = server.id();
        return server.report().waitsFor(WaitReason.SHADOW_WITHOUT_LEADER)
                || (id != null
                        && server.report().role() == Role.OBSERVER
                        && all.stream()
                                .filter(other -> other.report().role() != Role.OBSERVER)
                                .flatMap(other -> other.report().membership().stream())
                                .noneMatch(members -> members.servers().containsKey(id)));
    }

    static boolean isStandalone(Member server) {
        return server.report().role() == Role.STANDALONE;
    }

    /** Returns whether a server serves as a member. */
    static boolean serves(Member server) {
        return server.state() == MemberState.SERVING && !isStandalone(server);
    }

    /** Returns whether a server may have client writes that no other one has, because it has run standalone. */
    static boolean hasForked(Member server) {
        Fork fork = server.report().data().fork();
        return fork == null ? isStandalone(server) && znodes(server) > 0 : fork != Fork.NONE;
    }

    Member get(long id) {
        return Objects.requireNonNull(byId.get(id));
    }

    /** Returns the other servers that use the id of a member. */
    List<Member> duplicates() {
        return duplicates;
    }

    List<Long> ids() {
        return List.copyOf(byId.keySet());
    }

    List<Long> ids(Predicate<Member> selected) {
        return ids().stream().filter(id -> selected.test(get(id))).toList();
    }

    List<Long> standalone() {
        return ids(RunningMembers::isStandalone);
    }

    List<Long> waitingFor(WaitReason... reasons) {
        return ids(server -> server.report().waitsFor(reasons));
    }

    /** Returns those of some servers that are not in a second group. */
    static List<Long> without(Collection<Long> servers, Collection<Long> excluded) {
        return servers.stream().filter(id -> !excluded.contains(id)).toList();
    }

    /** Returns those of some servers that have not responded. */
    List<Long> absent(Collection<Long> servers) {
        return without(servers, byId.keySet());
    }

    /** Returns the client addresses of some members, as the option {@code --server} takes them. */
    String addresses(Collection<Long> ids) {
        return ids.stream().map(id -> String.valueOf(get(id).address())).collect(Collectors.joining(","));
    }

    /** Returns the membership that a member uses, if it has reported one. For a standalone server, it is that of another member. */
    Optional<EnsembleConfig> membership(long id) {
        return isStandalone(get(id))
                ? byId.values().stream()
                        .flatMap(other -> other.report().membership().stream())
                        .filter(members -> members.servers().containsKey(id))
                        .findFirst()
                : get(id).report().membership();
    }

    /** Returns a membership with the addresses that other members report in place of the wildcard address, by which a member may name itself. */
    EnsembleConfig withAddresses(EnsembleConfig config) {
        EnsembleConfig result = config;
        for (ServerLine line : config.servers().values()) {
            if (line.quorumAddress().isWildcard()) {
                result = result.with(line(line.id()).orElse(line).withVote(line.voter()));
            }
        }
        return result;
    }

    /** Returns a member's line. Its own may have the wildcard address, and then that of another member replaces it. */
    Optional<ServerLine> line(long id) {
        List<ServerLine> lines = Stream.concat(Stream.of(id), ids().stream())
                .filter(byId::containsKey)
                .flatMap(each -> membership(each).stream())
                .flatMap(members -> Stream.ofNullable(members.servers().get(id)))
                .toList();
        return lines.stream()
                .findFirst()
                .map(own -> lines.stream()
                        .filter(line -> !line.quorumAddress().isWildcard())
                        .findFirst()
                        .orElse(own)
                        .withVote(own.voter()));
    }

    /** Returns a member's own line, if it names itself by another address than its peers use: the wildcard address, or one behind NAT. */
    Optional<ServerLine> privateLine(long id) {
        return Optional.ofNullable(byId.get(id))
                .map(Member::report)
                .flatMap(report -> report.config()
                        .map(own -> own.servers().get(id))
                        .filter(line -> line.quorumAddress().isWildcard() || report.has(Note.HOST_ALIAS)));
    }

    /** Returns those of some members that run at another address than an ensemble lists for their ids, so that they cannot use its lines. */
    List<Long> elsewhere(EnsembleConfig ensemble, Collection<Long> ids) {
        return ids(server -> ids.contains(server.id())
                && server.report().hasOtherAddressThan(ensemble)
                && !server.report().has(Note.HOST_ALIAS));
    }

    /**
     * Returns those of some members that an ensemble does not list, and may have removed on purpose. A single voter is taken for the
     * result of {@code force-quorum}, which leaves the others to be added again, unless they know of their removal.
     */
    List<Long> removedFrom(EnsembleConfig ensemble, Collection<Long> ids) {
        boolean looksForced = ensemble.voters().size() == 1 && ensemble.groups().isEmpty();
        return without(ids, ensemble.servers().keySet()).stream()
                .filter(id -> !looksForced
                        || membership(id)
                                .filter(own -> own.servers().containsKey(id))
                                .isEmpty())
                .toList();
    }

    /** Returns whether a member is known to help to elect one with data after it has been emptied. */
    boolean votesWhenEmptied(long id) {
        return get(id).report().software().autocreate();
    }

    /**
     * Returns those of some empty servers whose votes complete a quorum with the other members. More than that could elect one of
     * themselves, without a member that has the data.
     */
    List<Long> neededVoters(EnsembleConfig config, List<Long> empty) {
        Set<Long> voting = new HashSet<>(without(ids(), empty));
        List<Long> needed = new ArrayList<>();
        for (long id : empty) {
            if (config.voters().contains(id) && config.faultTolerance(voting).isEmpty()) {
                needed.add(id);
                voting.add(id);
            }
        }
        return needed;
    }

    private boolean isVoter(long id) {
        return line(id).filter(ServerLine::voter).isPresent();
    }

    /** Returns whether the others can elect a member, which excludes observers and voters with weight 0. */
    boolean canLead(long id) {
        return isVoter(id) && membership(id).map(own -> own.weight(id) != 0).orElse(true);
    }

    /** Returns whether a member has {@code reconfigEnabled} set. Only that setting gives a membership a version. */
    boolean reconfigEnabled(long id) {
        return switch (get(id).report().software().reconfigEnabled()) {
            case ON -> true;
            case OFF -> false;
            case UNREPORTED ->
                membership(id).filter(members -> members.version() != 0).isPresent();
        };
    }

    /**
     * Returns whether a reconfiguration may have changed the membership. A read-only or generated {@code zoo.cfg} then still has the old lines, with
     * which an emptied member could start an ensemble of its own.
     */
    boolean wereReconfigured() {
        return ids().stream().anyMatch(id -> {
            MemberStatus report = get(id).report();
            // Earlier releases omit the version if they withhold the addresses.
            boolean isUnknown =
                    report.config().isEmpty() && report.software().release() == Release.OLDER && reconfigEnabled(id);
            return isUnknown
                    || report.membership()
                            .filter(own -> Zxid.counter(own.version()) != 0)
                            .isPresent();
        });
    }

    boolean isDamaged(long id) {
        return get(id).report().awaitsRepair();
    }

    private static long zxid(Member server) {
        return server.report().data().lastZxid();
    }

    /** Returns the number of znodes that clients have created. A damaged member has loaded none. */
    private static long znodes(Member server) {
        return Math.max(0, Objects.requireNonNullElse(server.report().data().znodes(), 0L) - BUILT_IN_ZNODES);
    }

    /** Returns the members with data, the one with the highest zxid first. Intact voters precede others with the same zxid. */
    List<Long> withData() {
        return ids(server -> zxid(server) != 0).stream()
                .sorted(Comparator.comparingLong((Long id) -> zxid(get(id)))
                        .reversed()
                        .thenComparing(this::isDamaged)
                        .thenComparing(id -> !isVoter(id)))
                .toList();
    }

    /** Returns those of some members that have data, in the order of their ids. */
    List<Long> withData(Collection<Long> ids) {
        return ids(server -> ids.contains(server.id()) && zxid(server) != 0);
    }

    /** Returns a phrase that helps the operator to compare a member's data with that of others. */
    String describeData(long id) {
        Member server = get(id);
        String size = isDamaged(id) ? "corrupt" : znodes(server) + (znodes(server) == 1 ? " znode" : " znodes");
        boolean isAmbiguous = duplicates.stream().anyMatch(other -> Objects.equals(other.id(), id));
        return "server " + id + (isAmbiguous ? " at " + server.address() : "") + " (zxid " + Zxid.text(zxid(server))
                + ", " + size + ")";
    }
}
