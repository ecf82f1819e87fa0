package io.zookit.diagnostics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.diagnostics.Contenders.Contender;
import io.zookit.diagnostics.Contenders.Node;
import io.zookit.diagnostics.Contenders.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContendersTest {
    @ParameterizedTest
    @CsvSource({
        "_c_f1-lock-0000000003 _c_a2-lock-0000000004, HOLDER WAITER",
        "_c_f1-latch-0000000000 _c_a2-latch-0000000001, HOLDER WAITER",
        "f1__lock__0000000000 a2__rlock__0000000001, HOLDER WAITER",
        "f1__rlock__0000000000 a2__READ__0000000001 b3__WRIT__0000000002 c4__READ__0000000003, SHARED_HOLDER SHARED_HOLDER WAITER WAITER",
        "read-f1-lock-0000000000 read-f1-__rlock__0000000001 read-f1-__READ__0000000002 a2__lock__0000000003, SHARED_HOLDER WAITER",
        "candidate-f1-0000000007 candidate-a2-0000000008, HOLDER WAITER",
        "a__WRIT__0000000001 b__READ__0000000000, SHARED_HOLDER WAITER",
        "a__WRIT__0000000000 b__WRIT__0000000001 c__READ__0000000000, HOLDER SHARED_HOLDER WAITER",
        "broker-1 worker-0000000001 read-only, OWNER OWNER OWNER"
    })
    void namesDetermineTheRoles(String names, String roles) {
        List<Node> nodes = new ArrayList<>();
        for (String name : names.split(" ", -1)) {
            nodes.add(0, new Node("/lock/" + name, 1, 0, nodes.size()));
        }

        assertEquals(
                roles,
                Contenders.ofLock(nodes).stream()
                        .map(each -> each.role().name())
                        .collect(Collectors.joining(" ")));
    }

    @Test
    void theLeaseOfASemaphoresFirstWaiterIsNotHeld() {
        Node held = new Node("/s/leases/lease-0000000000", 1, 0, 10);
        Node waiter = new Node("/s/locks/lock-0000000001", 1, 0, 11);
        Node pending = new Node("/s/leases/lease-0000000001", 1, 0, 12);

        assertEquals(
                List.of(new Contender(held, Role.HOLDER), new Contender(waiter, Role.WAITER)),
                Contenders.ofSemaphore(List.of(pending, held), 12, List.of(waiter), 11, 0));
        assertEquals(
                Role.UNKNOWN,
                Contenders.ofSemaphore(List.of(pending, held), 12, List.of(waiter), 13, 0)
                        .get(1)
                        .role());
        assertEquals(
                Role.WAITER,
                Contenders.ofSemaphore(List.of(pending, held), 12, List.of(waiter), 13, 60_000)
                        .get(1)
                        .role());
        assertEquals(
                Role.HOLDER,
                Contenders.ofSemaphore(List.of(pending, held), 13, List.of(waiter), 11, 0)
                        .get(1)
                        .role());
    }
}
