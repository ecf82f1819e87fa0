package io.zookit.simulator.mutant;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Random runs rarely move a session just after a change that it may not read. */
class ReplayMutantsTest {
    @Test
    void aReplayWithoutTheAclCheckIsDetected() {
        Edit edit = new Edit(
                "operation", "WatchReplay", "access.allows(path, acl, Permissions.READ, client.identities())", "true");
        Supplier<List<String>> mutant =
                new EditedServer(getClass().getClassLoader(), List.of(edit)).make(ReplayedEvents.class);

        assertEquals(List.of("/open"), new ReplayedEvents().get());
        assertEquals(List.of("/protected", "/open"), mutant.get());
    }
}
