package io.zookit.assembly.tools;

import static io.zookit.assembly.fixture.ToolRun.column;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.GatewayProcess;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.client.ClientException;
import io.zookit.client.ClientOptions;
import io.zookit.model.ErrorCode;
import io.zookit.ports.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Commands that name a member, at addresses that lead to any member. */
@Timeout(900)
class NamedControlIT {
    private static final String SUPER = "super:secret";
    private static final String ELSEWHERE = "reached another member";

    @TempDir
    Path directory = Path.of("");

    private Ensemble ensemble() throws Exception {
        return Ensemble.ofOurs(directory, 3)
                .with("DigestAuthenticationProvider.superDigest=" + DigestAuthenticationProvider.generateDigest(SUPER));
    }

    private ToolRun tool(String... arguments) throws Exception {
        Path hosts = Files.writeString(directory.resolve("tool-hosts"), "127.0.0.1 localhost\n");
        return ToolRun.tool(
                directory,
                Map.of("ZK_AUTH", "digest:" + SUPER, "CLIENT_JVMFLAGS", "-Djdk.net.hosts.file=" + hosts),
                arguments);
    }

    private static List<Integer> drained(Ensemble ensemble) {
        return ensemble.members().stream()
                .filter(member -> member.word("memb").contains("draining=true"))
                .map(Member::id)
                .toList();
    }

    private static ErrorCode outcome(CompletableFuture<?> request) {
        try {
            io.zookit.client.Client.await(request);
            return ErrorCode.OK;
        } catch (ClientException refused) {
            return refused.code();
        }
    }

    @Test
    void commandsFindTheMemberBehindAGateway() throws Exception {
        try (Ensemble ensemble = ensemble().startAll();
                GatewayProcess gateway = new GatewayProcess(directory, ensemble.connectString(), List.of())) {
            assertEquals(
                    List.of(ensemble.connectString().split(",")),
                    column(
                            tool("status", "--server", gateway.connectString(), "--json")
                                    .json(),
                            "address"));
            // The gateway sends four-letter commands to this member.
            tool("drain", "--server", gateway.connectString(), "1").expect(0, "Server 1 is drained");
            assertEquals(List.of(1), drained(ensemble));
            tool("drain", "--undo", "--server", gateway.connectString(), "1").expect(0);
            assertEquals(List.of(), drained(ensemble));

            try (var admin = io.zookit.client.Client.connect(
                    ClientOptions.of(ensemble.member(2).connectString()))) {
                assertEquals(ErrorCode.NO_AUTH, outcome(admin.drain(2, true)));
                admin.authenticate("digest", Client.bytes(SUPER)).get();
                assertEquals(ErrorCode.BAD_ARGUMENTS, outcome(admin.drain(3, true)));
                assertEquals(ErrorCode.BAD_ARGUMENTS, outcome(admin.transferLeadership(3, 1)));
                assertEquals(ErrorCode.BAD_ARGUMENTS, outcome(admin.reload(3, true)));
                assertEquals(ErrorCode.OK, outcome(admin.reload(2, true)));
            }
            assertEquals(List.of(), drained(ensemble));
        }
    }

    @Test
    void commandsRefuseIfOnlyALoadBalancerIsReachable() throws Exception {
        // Only the members can resolve the name in their server lines.
        Path hosts = Files.writeString(directory.resolve("member-hosts"), "127.0.0.1 localhost member.test\n");
        try (Ensemble ensemble = ensemble().at("member.test").started("-Djdk.net.hosts.file=" + hosts)) {
            ensemble.startAll();
            String others = "," + ensemble.connectStringWithout(ensemble.member(1));
            try (Balancer balancer = new Balancer(ensemble.member(1), ensemble.member(3))) {
                tool("drain", "--server", balancer.address() + others, "1").expect(1, ELSEWHERE);
                tool("reload", "--server", balancer.address() + others, "1").expect(2, ELSEWHERE);
            }
            assertEquals(List.of(), drained(ensemble));

            tool("drain", "--server", ensemble.connectString(), "2").expect(0, "Server 2 is drained");
            assertEquals(List.of(2), drained(ensemble));
        }
    }

    /** A load balancer that sends four-letter commands to one member, and sessions to another. */
    private static final class Balancer implements AutoCloseable {
        private final InetAddress host = InetAddress.getLoopbackAddress();
        private final ServerSocket listener = new ServerSocket(Ports.free(), 50, host);
        private final ExecutorService threads = Executors.newCachedThreadPool();

        Balancer(Member commands, Member sessions) throws IOException {
            run(() -> {
                while (true) {
                    Socket client = listener.accept();
                    run(() -> forward(client, commands, sessions));
                }
            });
        }

        /** A task ends with an exception when its socket is closed. */
        private void run(Callable<?> task) {
            var unused = threads.submit(task);
        }

        private long forward(Socket client, Member commands, Member sessions) throws IOException {
            int first = client.getInputStream().read();
            try (client;
                    Socket server = new Socket(host, (first == 0 ? sessions : commands).clientPort())) {
                server.getOutputStream().write(first);
                run(() -> client.getInputStream().transferTo(server.getOutputStream()));
                return server.getInputStream().transferTo(client.getOutputStream());
            }
        }

        String address() {
            return "127.0.0.1:" + listener.getLocalPort();
        }

        @Override
        public void close() throws IOException {
            listener.close();
            threads.shutdown();
        }
    }
}
