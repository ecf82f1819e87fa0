package io.zookit.assembly.procedures;

import java.nio.file.Path;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares operators' procedures with ZooKeeper. The property {@code zookit.procedures} selects a seed or a range, such as {@code 1-100}.
 *
 * <p>A membership step has a goal: one leader, the intended voters and groups, all acknowledged data, and no outage. If it misses that goal, the same
 * steps run on ZooKeeper, and Zookit must be as good. A migration step must reach its goal, and {@code check-config} must predict each startup. A
 * {@link Job} also runs on ZooKeeper if it fails or leaves another tree than intended. After a restore, every server must serve the backup or
 * ZooKeeper's tree; a server that refuses the copy first gets the command that it prints.
 *
 * <p>If a member waits or refuses to start, the {@link Operator} intervenes. The ensemble must then become healthy, and have every write whose loss the
 * remedy did not state. A member may wait because of conflicting data only if it has a write that the leader lacks or, without a leader, that was not
 * seen on another member. The sequence ends early if it is left with other voters than its later steps assume.
 *
 * <p>Clients write between the steps, and one also during each membership step, where its znodes are protected. It avoids a member that is temporarily standalone, and a server that
 * lacks the last acknowledged write. No sequence removes a majority with a rolling restart, which also splits ZooKeeper; {@code RemovedMajorityIT}
 * covers that.
 */
@Timeout(900)
class ProceduresIT {
    @TempDir
    Path directory;

    @Test
    @Tag("premerge")
    void anEnsembleIsReconfiguredBeforeAndAfterItIsEmptied() throws Exception {
        compare(MembershipProcedures.generate(100));
    }

    @Test
    @Tag("premerge")
    void aServerIsConvertedAfterARehearsal() throws Exception {
        compare(MigrationProcedures.generate(4));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("membershipSeeds")
    void membership(long seed) throws Exception {
        compare(MembershipProcedures.generate(seed));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("migrationSeeds")
    void migration(long seed) throws Exception {
        compare(MigrationProcedures.generate(seed));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("jobSeeds")
    void publishedJobs(long seed) throws Exception {
        compare(MigrationProcedures.publishedJobs(seed));
    }

    /** Release 1.2.0 fails each of the first five seeds for a different reason. */
    static LongStream membershipSeeds() {
        return selectedSeedsOr(7, 13, 23, 69, 326, 11, 187, 197);
    }

    static LongStream migrationSeeds() {
        return selectedSeedsOr(1, 2, 3);
    }

    static LongStream jobSeeds() {
        return selectedSeedsOr(0, 1, 2, 3);
    }

    private static LongStream selectedSeedsOr(long... defaults) {
        String range = System.getProperty("zookit.procedures");
        if (range == null) {
            return LongStream.of(defaults);
        }
        String[] bounds = range.split("-", 2);
        return LongStream.rangeClosed(Long.parseLong(bounds[0]), Long.parseLong(bounds[bounds.length - 1]));
    }

    private void compare(Procedure procedure) throws Exception {
        System.out.print(Comparison.run(procedure, directory));
    }
}
