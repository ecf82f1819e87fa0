package io.zookit.assembly.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.GatewayProcess;
import io.zookit.assembly.fixture.Link;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Release;
import io.zookit.client.BlockingClient;
import io.zookit.client.Change;
import io.zookit.client.ChildPage;
import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.ClientOptions;
import io.zookit.client.SessionState;
import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.ErrorCode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Listings in pages through a gateway of 2.0.0, and to a member of 2.0.0. Neither supports pages. */
class GatewayListingIT {
    private static final String QUEUE = "/queue";

    @TempDir
    Path directory = Path.of("");

    @Test
    void aMoveToAMemberWithoutPagesEndsTheListingButNotTheConnection() throws Exception {
        Distribution withoutPages = Release.BUILD_10.distribution();
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3)) {
            Member first = ensemble.member(1);
            ensemble.member(2).runs(withoutPages);
            ensemble.startAll();
            List<SessionState> states = new CopyOnWriteArrayList<>();
            try (Link balancer = Link.to(first.clientPort());
                    GatewayProcess gateway = new GatewayProcess(
                            withoutPages, directory, Map.of(), balancer.connectString(), List.of(), "--no-discovery");
                    Client client = Client.connect(ClientOptions.of(gateway.connectString())
                            .withSessionTimeout(Duration.ofSeconds(60))
                            .withStateListener(states::add))) {
                BlockingClient znodes = client.blocking();
                List<String> expected = fill(znodes);
                assertEquals(expected, list(znodes));

                ChildPage page = znodes.childPage(QUEUE, ChildPage.FIRST);
                assertFalse(page.isLast());
                balancer.redirect(ensemble.member(2).clientPort());
                first.end();

                ClientException refusal =
                        assertThrows(ClientException.class, () -> znodes.childPage(QUEUE, page.cursor()));
                assertEquals(ErrorCode.BAD_ARGUMENTS, refusal.code());
                assertTrue(znodes.childPage(QUEUE, ChildPage.FIRST).isLast());
                assertEquals(expected, list(znodes));
                assertEquals(List.of(SessionState.CONNECTED), states);
            }
        }
    }

    /** Creates several pages of children, and returns their sorted names. */
    private static List<String> fill(BlockingClient znodes) {
        znodes.create(QUEUE, null, CreateMode.PERSISTENT);
        znodes.multi(Collections.nCopies(
                1_500,
                new Change.Create(
                        QUEUE + "/" + "n".repeat(400), null, CreateMode.PERSISTENT_SEQUENTIAL, Acl.OPEN_UNSAFE, 0)));
        return znodes.children(QUEUE).stream().sorted().toList();
    }

    private static List<String> list(BlockingClient znodes) {
        List<String> names = new ArrayList<>();
        String cursor = ChildPage.FIRST;
        do {
            ChildPage page = znodes.childPage(QUEUE, cursor);
            names.addAll(page.names());
            cursor = page.cursor();
        } while (!cursor.isEmpty());
        return names.stream().sorted().toList();
    }
}
