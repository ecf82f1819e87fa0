package io.zookit.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.session.SecretCoordinator.Decision;
import io.zookit.session.SecretCoordinator.Members;
import io.zookit.session.SecretCoordinator.Report;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Interrupts the founding of an ensemble again and again, with changing quorums and lost writes. At most one key may ever become active. */
class SecretFoundingTest {
    private static final int SEEDS = 2_000;
    private static final int EPOCHS = 8;

    private static final class Founding {
        private final Random random;
        private final List<Long> ids;
        private final Map<Long, @Nullable EnsembleSecret> disks = new HashMap<>();
        private final Map<Long, EnsemblePasswords> members = new HashMap<>();
        private final Set<String> activeKeys = new HashSet<>();
        private final SecretCoordinator leader = new SecretCoordinator(Long.MAX_VALUE / 2, this::generateKey);

        Founding(long seed, int voters) {
            random = new Random(seed);
            ids = new ArrayList<>(LongStream.rangeClosed(1, voters).boxed().toList());
            ids.forEach(this::restart);
        }

        private byte[] generateKey() {
            byte[] key = new byte[EnsembleSecret.KEY_BYTES];
            random.nextBytes(key);
            return key;
        }

        private void restart(long id) {
            members.put(id, new EnsemblePasswords(SecretUse.GENERATED, null, disks.get(id), leader));
        }

        /** Lets a random majority exchange reports, and then restarts some members. */
        void runEpoch(long epoch, int steps) {
            Collections.shuffle(ids, random);
            List<Long> connected = List.copyOf(ids.subList(0, ids.size() / 2 + 1));
            Members view = new Members(
                    Set.copyOf(ids),
                    some -> some.size() > ids.size() / 2,
                    Set.copyOf(connected),
                    connected.stream().collect(Collectors.toMap(Function.identity(), _ -> SecretUse.GENERATED)));
            leader.reset(epoch);
            for (int step = 0; step < steps; step++) {
                report(connected.get(random.nextInt(connected.size())), view);
            }
            ids.stream().filter(_ -> random.nextBoolean()).forEach(this::restart);
        }

        private void report(long id, Members view) {
            EnsemblePasswords member = members.get(id);
            boolean stored = Objects.equals(member.secret(), disks.get(id));
            leader.reported(new Report(id, SecretUse.GENERATED, false, true, member.secret(), stored, true), view, 0);
            Decision decision = leader.decide(view, _ -> false, 0);
            member.decided(decision);
            if (member.newTag() != SessionIds.NO_TAG) {
                activeKeys.add(Objects.requireNonNull(member.secret()).key());
            } else {
                assertTrue(decision.pending(), "clients must wait for the key");
            }
            if (random.nextBoolean()) {
                disks.put(id, member.secret());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void exactlyOneKeyBecomesActive(int voters) {
        for (long seed = 0; seed < SEEDS; seed++) {
            Founding founding = new Founding(seed, voters);
            for (int epoch = 1; epoch < EPOCHS; epoch++) {
                founding.runEpoch(epoch, founding.random.nextInt(4 * voters));
            }
            founding.runEpoch(EPOCHS, 40 * voters);
            assertEquals(1, founding.activeKeys.size(), "seed " + seed);
        }
    }
}
