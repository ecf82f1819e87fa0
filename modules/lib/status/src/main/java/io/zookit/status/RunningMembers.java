package io.zookit.status;

import io.zookit.model.Zxid;
import io.zookit.status.MemberStatus.Field;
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

/** The members that have responded, and the facts that a plan needs about them. Shadows are not members. */
final class RunningMembers {
    /** The count of an empty tree. It includes the root twice, as in ZooKeeper. */
    private static final long BUILT_IN_ZNODES = 5;

    private final NavigableMap<Long, Observation> byId = new TreeMap<>();

    RunningMembers(List<Observation> all) {
        for (Observation seen : all) {
            Long id = seen.id();
            if (id != null && seen.responded() && !isShadow(seen, all)) {
                byId.put(id, seen);
            }
        }
    }

    /** Returns whether a server is a shadow. Earlier releases do not report the setting. Their serving shadow is an observer that no voter lists. */
    private static boolean isShadow(Observation seen, List<Observation> all) {
        String reported = seen.report().text(Field.SHADOW);
        if (reported != null) {
            return Boolean.parseBoolean(reported);
        }
        return seen.waitsFor(WaitReason.SHADOW_WITHOUT_LEADER)
                || (seen.hasRole("observer")
                        && all.stream()
                                .filter(other -> !other.hasRole("observer"))
                                .flatMap(other -> other.report().membership().stream())
                                .noneMatch(members -> members.servers().containsKey(seen.id())));
    }

    Observation get(long id) {
        return Objects.requireNonNull(byId.get(id));
    }

    List<Long> ids() {
        return List.copyOf(byId.keySet());
    }

    List<Long> ids(Predicate<Observation> selected) {
        return ids().stream().filter(id -> selected.test(get(id))).toList();
    }

    List<Long> waitingFor(WaitReason... reasons) {
        return ids(seen -> seen.waitsFor(reasons));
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

    /** Returns the membership that a member uses, if it has reported one. */
    Optional<EnsembleConfig> membership(long id) {
        return get(id).report().membership();
    }

    /** Returns a member's line. Its own may have the wildcard address, and then that of another member replaces it. */
    Optional<ServerLine> line(long id) {
        List<ServerLine> lines = Stream.concat(Stream.of(id), ids().stream())
                .filter(byId::containsKey)
                .flatMap(each -> membership(each).stream())
                .flatMap(members -> Stream.ofNullable(members.servers().get(id)))
                .toList();
        return lines.stream().findFirst().map(own -> lines.stream()
                .filter(line -> !line.quorumAddress().isWildcard())
                .findFirst()
                .orElse(own)
                .withVote(own.voter()));
    }

    /** Returns a member's own line, if it is known to have the wildcard address. */
    Optional<ServerLine> wildcardLine(long id) {
        return get(id).report().config().map(own -> own.servers().get(id)).filter(line -> line.quorumAddress()
                .isWildcard());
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
        return Boolean.parseBoolean(get(id).report().text(Field.AUTOCREATE));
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

    /**
     * Returns whether a member has {@code reconfigEnabled} set. Earlier releases and Apache ZooKeeper do not report the setting, but only it gives a
     * membership a version.
     */
    boolean reconfigEnabled(long id) {
        String reported = get(id).report().text(Field.RECONFIG_ENABLED);
        return reported == null
                ? membership(id).filter(members -> members.version() != 0).isPresent()
                : Boolean.parseBoolean(reported);
    }

    boolean isDamaged(long id) {
        String integrity = get(id).report().text(Field.INTEGRITY);
        return "damaged".equals(integrity) || "diverged".equals(integrity);
    }

    /** Returns the end of a member's readable history, or 0 if it has no data or reports no zxid. */
    long zxid(long id) {
        MemberStatus report = get(id).report();
        return Objects.requireNonNullElse(
                report.number(Field.READABLE_ZXID), Objects.requireNonNullElse(report.number(Field.ZXID), 0L));
    }

    /** Returns the number of znodes that clients have created. A damaged member has loaded none. */
    long znodes(long id) {
        return Math.max(0, Objects.requireNonNullElse(get(id).report().number(Field.ZNODES), 0L) - BUILT_IN_ZNODES);
    }

    /** Returns the members with data, the one with the highest zxid first. Intact voters precede others with the same zxid. */
    List<Long> withData() {
        return ids().stream()
                .filter(id -> zxid(id) != 0)
                .sorted(Comparator.comparing(this::zxid)
                        .reversed()
                        .thenComparing(this::isDamaged)
                        .thenComparing(id -> !isVoter(id)))
                .toList();
    }

    /** Returns a phrase that helps the operator to compare a member's data with that of others. */
    String describeData(long id) {
        String size = isDamaged(id) ? "corrupt" : znodes(id) + (znodes(id) == 1 ? " znode" : " znodes");
        return "server " + id + " (zxid " + Zxid.text(zxid(id)) + ", " + size + ")";
    }
}
