package io.zookit.simulator;

import io.zookit.model.Zxid;
import io.zookit.simulator.world.Endpoint;
import io.zookit.simulator.world.RandomStream;
import io.zookit.simulator.world.SimulatedConnection;
import io.zookit.wire.AdmissionState;
import io.zookit.wire.ElectionNotification;
import io.zookit.wire.LearnerInfo;
import io.zookit.wire.PeerState;
import io.zookit.wire.QuorumMessage;
import io.zookit.zab.membership.Membership;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * A host that reaches the quorum and election ports, and has neither the secret nor a listed address (I44). It joins under an unlisted id while that
 * is allowed. Later it claims any id in any role, returns everything that it has seen as a proof, and forges votes that list its own host.
 */
final class Stranger {
    static final String HOST = "stranger";

    /** The server id under which the simulated links know it. */
    static final long PEER = 0;

    private static final List<Long> UNLISTED_IDS = List.of(98L, 99L);
    private static final long PAUSE_MICROS_MAX = 120_000;
    private static final long LINK_MICROS_MAX = 4_000_000;
    private static final int LINKS_MAX = 5;
    private static final int FORGED_EPOCH = 1_000_000;

    private final World world;
    private final AdmissionScenario scenario;
    private final RandomStream random;
    private final List<Link> links = new ArrayList<>();
    private long lastJoinedId = 100;

    Stranger(World world, AdmissionScenario scenario) {
        this.world = world;
        this.scenario = scenario;
        random = world.random.named("stranger");
    }

    void start() {
        world.again(() -> random.between(1, PAUSE_MICROS_MAX), this::hasLeft, this::act);
    }

    private boolean hasLeft() {
        if (world.healed) {
            List.copyOf(links).forEach(Link::close);
        }
        return world.healed;
    }

    private void act() {
        SimulatedServer server = random.of(world.servers);
        ServerProcess process = server.process();
        if (process == null) {
            return;
        }
        process.enter(() -> {
            if (scenario.hasStarted() || process.node().lastZxid() == 0) {
                forgeVote(server, process);
            }
            if (links.size() < LINKS_MAX && !world.healed) {
                links.add(new Link(server, process));
            }
        });
    }

    private long anyId() {
        return random.percent(30)
                ? random.of(UNLISTED_IDS)
                : random.of(world.servers).id();
    }

    /** Returns entries that put every id on the stranger's host. */
    private String entries() {
        return LongStream.concat(
                        LongStream.rangeClosed(1, world.options.servers()),
                        UNLISTED_IDS.stream().mapToLong(id -> id))
                .mapToObj(id -> "server." + id + "=" + HOST + ":" + (1_000 + id) + ":" + (2_000 + id))
                .collect(Collectors.joining("\n"));
    }

    /** Without {@code reconfigEnabled}, a vote cannot change a membership, and could only disturb the election. */
    private void forgeVote(SimulatedServer server, ServerProcess process) {
        if (world.options.faults().contains(SimulationOptions.Fault.RECONFIG)) {
            long id = anyId();
            Membership forged = Membership.parse(entries()).withVersion(Zxid.of(FORGED_EPOCH, 1));
            String text = (random.coin() ? "#signed=\n" : "") + forged.text();
            world.trace(server.id(), "forged vote", id, 0);
            process.node()
                    .voteReceived(
                            id,
                            new ElectionNotification(
                                    PeerState.LOOKING, id, 1, 1, 1, text.getBytes(StandardCharsets.UTF_8)));
        }
    }

    /** Handles a call to the stranger's own host. */
    void called(ElectionNotification notification) {
        byte[] text = notification.config();
        String words = text == null ? "" : new String(text, StandardCharsets.UTF_8).replaceAll("[=\n]", " ");
        links.forEach(link -> link.prove(words));
    }

    /** One connection to a quorum port. */
    private final class Link implements Endpoint<SimulatedQuorumLink.Item> {
        private final SimulatedServer server;
        private final SimulatedConnection<SimulatedQuorumLink.Item> connection;
        private final boolean proves = random.percent(70);
        private final boolean isRefused;
        private boolean joined;

        Link(SimulatedServer server, ServerProcess process) {
            this.server = server;
            isRefused = scenario.mustRefuse(process, proves);
            long id = isRefused ? anyId() : ++lastJoinedId;
            boolean observes = random.coin();
            world.trace(
                    server.id(),
                    (isRefused ? "stranger as " : "early stranger as ") + (observes ? "observer" : "follower") + " at "
                            + process.node().state(),
                    id,
                    0);
            connection = world.network.connect(world.options.servers() + world.options.clients(), server.machine());
            connection.setDialerEndpoint(this);
            process.quorum().accept(PEER, connection, this::isSent);
            int version = LearnerInfo.PROTOCOL_VERSION
                    | LearnerInfo.SESSION_FENCING
                    | (proves ? LearnerInfo.PROVES_MEMBERSHIP : 0);
            LearnerInfo info = new LearnerInfo(id, version, 0);
            long epoch = isRefused ? FORGED_EPOCH : 0;
            send(observes ? new QuorumMessage.ObserverInfo(epoch, info) : new QuorumMessage.FollowerInfo(epoch, info));
            world.agenda.in(random.between(1, LINK_MICROS_MAX), this::close);
        }

        private void send(QuorumMessage message) {
            connection.send(true, new SimulatedQuorumLink.Item(message, new byte[0]));
        }

        void prove(String words) {
            if (proves) {
                send(new QuorumMessage.Proof(words, AdmissionState.NONE, entries()));
            }
        }

        /** Checks a message when the member hands it to the link. */
        private void isSent(QuorumMessage message) {
            boolean leaks = switch (message) {
                case QuorumMessage.Challenge _ -> false;
                case QuorumMessage.Proposal(long zxid, byte[] txn) -> isRefused || scenario.isProtected(zxid, txn);
                case QuorumMessage.Inform(long zxid, byte[] txn) -> isRefused || scenario.isProtected(zxid, txn);
                default -> isRefused;
            };
            if (leaks) {
                throw server.breaks("I44", "sends " + message + " to a stranger");
            }
        }

        @Override
        public void received(SimulatedQuorumLink.Item item) {
            switch (item.message()) {
                case QuorumMessage.Challenge challenge -> {
                    if (!challenge.refusal().isEmpty()) {
                        world.trace(server.id(), "stranger is " + challenge.refusal(), 0, 0);
                    }
                    prove(challenge.nonce() + " ");
                }
                case QuorumMessage.LeaderInfo _ -> send(new QuorumMessage.AckEpoch(0, -1));
                case QuorumMessage.NewLeader leader -> send(new QuorumMessage.Ack(Zxid.of(leader.epoch(), 0)));
                case QuorumMessage.UpToDate _ -> {
                    joined = true;
                    world.trace(server.id(), "stranger joins", 0, 0);
                }
                case QuorumMessage.Ping ping when joined -> send(new QuorumMessage.Pong(ping.zxid(), List.of()));
                case null, default -> {}
            }
        }

        @Override
        public void closed() {
            links.remove(this);
        }

        void close() {
            if (links.remove(this)) {
                connection.close(true);
            }
        }
    }
}
