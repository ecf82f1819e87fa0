package io.zookit.assembly.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.GatewayProcess;
import io.zookit.assembly.fixture.Keys;
import io.zookit.assembly.fixture.Logins;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.Timing;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.ports.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Curator applications with digest, SASL and certificate identities while members freeze, crash and restart. {@code zookit.gateway.rounds} sets the
 * number of each fault, and {@code zookit.gateway.outages} their kinds.
 * With {@code zookit.gateway.route=direct} or {@code apache}, the clients use no gateway, and the test only prints its figures.
 */
@Tag("premerge")
class GatewayFaultsIT {
    private static final int ROUNDS = Integer.getInteger("zookit.gateway.rounds", 1);
    private static final String ROUTE = System.getProperty("zookit.gateway.route", "gateway");
    private static final String OUTAGES = System.getProperty("zookit.gateway.outages", "FREEZE,KILL,ROLLING_RESTART");
    private static final boolean VIA_GATEWAY = ROUTE.equals("gateway");
    private static final int APPLICATIONS = 6;

    private final List<CuratorApplication> applications = new ArrayList<>();

    @TempDir
    Path directory = Path.of("");

    private enum Outage {
        FREEZE,
        KILL,
        ROLLING_RESTART
    }

    @Test
    void applicationsNoticeNoFaultOfOneMember() throws Exception {
        Keys keys = new Keys(directory.resolve("keys"));
        int securePort = Ports.free();
        List<String> lines = new ArrayList<>(List.of(Keys.linesFor(keys.secret("gateway", keys.issue("gateway")))));
        lines.add("secureClientPort=" + securePort);
        try (Logins logins = new Logins();
                Ensemble ensemble = ensemble().startAll();
                GatewayProcess gateway = new GatewayProcess(directory, ensemble.connectString(), lines)) {
            try (Client client = ensemble.client()) {
                client.zk().create(CuratorApplication.COUNTER, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
            for (String name : OUTAGES.split(",", -1)) {
                Outage outage = Outage.valueOf(name);
                try {
                    for (int i = 0; i < APPLICATIONS; i++) {
                        var client = CuratorFrameworkFactory.builder()
                                .connectString(VIA_GATEWAY ? gateway.connectString() : ensemble.connectString());
                        if (i < 2) {
                            client.zkClientConfig(logins.client(Logins.byPassword("alice", "wonder")));
                        } else if (i < 4 && VIA_GATEWAY) {
                            client.connectString("127.0.0.1:" + securePort)
                                    .zkClientConfig(keys.client(keys.issue("bob")));
                        } else {
                            client.authorization("digest", Client.bytes("carol:secret"));
                        }
                        applications.add(new CuratorApplication(client, outage + "-" + i));
                    }
                    run(outage, ensemble, gateway);
                } finally {
                    applications.forEach(CuratorApplication::close);
                    applications.clear();
                    Files.writeString(
                            Path.of("target", "gateway-faults.log"),
                            gateway.process().text() + ensemble.text());
                }
            }
        }
    }

    private Ensemble ensemble() throws Exception {
        Path users = Files.writeString(
                directory.resolve("jaas.conf"),
                "Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_alice=\"wonder\"; };");
        Path secret =
                Files.writeString(directory.resolve("secret"), UUID.randomUUID().toString());
        Member.Kind kind = ROUTE.equals("apache") ? Member.Kind.APACHE : Member.Kind.OURS;
        Ensemble ensemble = Ensemble.of(directory, kind, kind, kind)
                .with(Timing.COMPARISON)
                .with("authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider")
                .started("-Djava.security.auth.login.config=" + users);
        return kind == Member.Kind.APACHE
                ? ensemble.with("fips-mode=false")
                : ensemble.with(
                        "plugin.auth=world,ip,digest,x509",
                        "session.secretFile=" + secret,
                        "gateway.trusted.1=ip:127.0.0.1");
    }

    private void run(Outage outage, Ensemble ensemble, GatewayProcess gateway) throws Exception {
        int firstVersion = applications.get(0).settle();
        long earlierMoves = gateway.metric("moves_total");
        applications.forEach(CuratorApplication::start);
        for (int round = 0; round < ROUNDS; round++) {
            Member victim = (round + outage.ordinal()) % 2 == 1
                    ? Collections.max(
                            ensemble.members(),
                            Comparator.comparingLong(
                                    member -> member.word("cons").lines().count()))
                    : ensemble.awaitLeader();
            for (Member member : outage == Outage.ROLLING_RESTART ? ensemble.members() : List.of(victim)) {
                inject(outage, member);
                ensemble.awaitAll();
            }
        }
        awaitProgress();
        for (CuratorApplication application : applications) {
            application.stop();
        }
        long writes = 0;
        long missed = 0;
        for (CuratorApplication application : applications) {
            writes = application.settle() - firstVersion;
            missed += Math.abs(writes - application.events.get());
        }
        List<Exception> failures =
                applications.stream().flatMap(each -> each.failures.stream()).toList();
        List<Long> noticed = List.of(
                values(each -> each.disconnects).sum(),
                values(each -> each.lostLeaderships).sum(),
                (long) failures.size(),
                writes - values(each -> each.counterWrites).sum(),
                missed);
        long moves = gateway.metric("moves_total") - earlierMoves;
        String figures =
                "%s, %d x %s: %s disconnects, lost leaderships, failed requests, unacknowledged writes, missed events; %d writes, %d moves, longest pause %d ms"
                        .formatted(
                                ROUTE,
                                ROUNDS,
                                outage,
                                noticed,
                                writes,
                                moves,
                                values(each -> each.longestPauseMillis).max().orElseThrow());
        System.out.println(figures);
        if (VIA_GATEWAY) {
            assertEquals(
                    Collections.nCopies(5, 0L),
                    noticed,
                    figures + "; see target/gateway-faults.log\n"
                            + failures.stream().limit(5).toList());
            assertTrue(moves > 0, figures);
        }
    }

    private void inject(Outage outage, Member member) throws Exception {
        awaitProgress();
        switch (outage) {
            case FREEZE -> member.pause();
            case KILL -> member.kill();
            case ROLLING_RESTART -> member.end();
        }
        awaitProgress();
        if (outage == Outage.FREEZE) {
            member.resume();
            // A former leader reports its old role for a moment. It has rejoined once it can open a session.
            Client.connect(member.connectString()).close();
        } else {
            member.startAgain();
        }
    }

    private void awaitProgress() throws Exception {
        for (CuratorApplication application : applications) {
            long target = application.iterations.get() + 2;
            Waiting.until(
                    Running.PATIENCE,
                    () -> application.iterations.get() >= target,
                    () -> "an application continues after " + application.failures.peek());
        }
    }

    private LongStream values(Function<CuratorApplication, AtomicLong> counter) {
        return applications.stream().map(counter).mapToLong(AtomicLong::get);
    }
}
