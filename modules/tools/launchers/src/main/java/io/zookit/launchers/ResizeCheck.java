package io.zookit.launchers;

import io.zookit.wire.Quorum;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/** Checks that an ensemble of consecutive server ids keeps its quorum while members join or leave at the end. */
record ResizeCheck(long firstId, LongPredicate serves, Consumer<String> output) {
    /** Prints each step, and returns why the size cannot change, or empty if it can. */
    Optional<String> run(int from, int to) {
        if (from == to || from == 0 || to == 0) {
            output.accept("the membership is unchanged");
            return Optional.empty();
        }
        if (to == 1) {
            return Optional.of("an ensemble of " + from
                    + " cannot shrink to a standalone server: keep 3 members, or restore a backup into a new release");
        }
        SortedSet<Long> voters = new TreeSet<>();
        Set<Long> serving = new HashSet<>();
        for (long id = firstId; id < firstId + from; id++) {
            voters.add(id);
            if (serves.test(id)) {
                serving.add(id);
            } else {
                output.accept("server " + id + " does not serve");
            }
        }
        while (new Quorum.Majority(voters).contains(serving)) {
            if (voters.size() == to) {
                return Optional.empty();
            }
            long id = to > from ? voters.last() + 1 : voters.last();
            if (to > from) {
                voters.add(id);
                serving.add(id);
            } else {
                voters.remove(id);
                serving.remove(id);
            }
            output.accept("server " + id + (to > from ? " joins" : " leaves") + ": after this step the quorum is "
                    + Quorum.Majority.size(voters.size()) + " of " + voters.size() + " servers");
        }
        return Optional.of("only " + serving.size() + " of " + voters.size()
                + " members are serving, so nothing is changed: restore the other members first");
    }
}
