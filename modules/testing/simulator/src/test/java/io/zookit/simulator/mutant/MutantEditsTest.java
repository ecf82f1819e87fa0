package io.zookit.simulator.mutant;

import static org.junit.jupiter.api.Assertions.assertAll;

import java.lang.reflect.Field;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Only the full tier runs the mutants. This test quickly reveals a change that has removed the text of an edit. */
class MutantEditsTest {
    @ParameterizedTest
    @ValueSource(
            classes = {
                AvailabilityMutants.class,
                ChangeStreamMutants.class,
                EarlyCommitMutants.class,
                GatewayMutants.class,
                KeeperMutants.class,
                MemberMutants.class,
                MembershipMutants.class,
                RecipeMutants.class,
                RepairMutants.class,
                ScenarioMutants.class,
                SecretMutants.class,
                StrangerMutants.class,
                ServerMutants.class,
                StorageMutants.class
            })
    void everyEditFindsItsText(Class<?> group) throws ReflectiveOperationException {
        Field field = group.getDeclaredField("EDITS");
        field.setAccessible(true);
        @SuppressWarnings("unchecked")
        Map<Mutant, List<Edit>> mutants = (Map<Mutant, List<Edit>>) field.get(null);
        assertAll(mutants.values().stream().map(edits -> () -> EditedClasses.apply(edits)));
    }
}
