package io.zookit.monitoring.admin;

import io.zookit.model.Zxid;
import io.zookit.monitoring.fourletter.ServerFacts;
import io.zookit.spi.consensus.EnsembleFacts;
import io.zookit.spi.consensus.ObserverFacts;
import io.zookit.spi.metrics.CommandAnswer;
import io.zookit.wire.Endpoint;
import io.zookit.wire.MembershipText;
import io.zookit.wire.ServerLine;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Admin commands that report on the ensemble. Field names and order match Apache ZooKeeper 3.9. */
final class EnsembleCommands {
    private EnsembleCommands() {}

    static CommandAnswer leader(CommandContext context) {
        EnsembleFacts ensemble = context.runtime().ensemble();
        if (ensemble == null) {
            return CommandAnswer.failed("server is not initialized");
        }
        return new ResponseFields()
                .put("is_leader", context.facts().mode().equals("leader"))
                .put("leader_id", ensemble.leader())
                .put(
                        "leader_ip",
                        member(context, ensemble.leader())
                                .map(leader -> String.join("|", hosts(quorum(leader))))
                                .orElse(""))
                .answer();
    }

    static CommandAnswer observers(CommandContext context) {
        return new ResponseFields()
                .put("synced_observers", context.observers().size())
                .put(
                        "observers",
                        context.observers().stream()
                                .map(EnsembleCommands::observer)
                                .toList())
                .answer();
    }

    private static Map<String, @Nullable Object> observer(ObserverFacts observer) {
        return new ResponseFields()
                .put("remote_socket_address", observer.address())
                .put("sid", observer.id())
                .put("established", observer.sinceMillis())
                .put("queued_packets", observer.queued())
                .put("queued_packets_size", observer.queuedBytes())
                .put("packets_received", observer.received())
                .put("packets_sent", observer.sent())
                .put("requests", observer.requests())
                .put("last_zxid", observer.lastZxid())
                .facts();
    }

    static CommandAnswer voters(CommandContext context) {
        ResponseFields voters = new ResponseFields();
        for (ServerLine member : members(context)) {
            if (member.voter()) {
                voters.put(
                        Long.toString(member.id()),
                        new ResponseFields()
                                .put("server_addresses", texts(quorum(member)))
                                .put("election_addresses", texts(election(member)))
                                .put("client_address", member.client())
                                .put("learner_type", "participant")
                                .facts());
            }
        }
        return new ResponseFields().put("current_config", voters.facts()).answer();
    }

    static CommandAnswer state(CommandContext context) {
        ServerFacts facts = context.facts();
        long id = Long.parseLong(context.runtime().configuration().getOrDefault("serverId", "0"));
        Optional<ServerLine> self = member(context, id);
        if (self.isEmpty()) {
            return new ResponseFields().put("voting", false).put("zabstate", "").answer();
        }
        return new ResponseFields()
                .put("myid", id)
                .put("is_leader", facts.mode().equals("leader"))
                .put("quorum_address", addresses(quorum(self.get())))
                .put("election_address", addresses(election(self.get())))
                .put("client_address", context.process().clientAddress())
                .put("voting", self.get().voter())
                .put("last_zxid", Zxid.text(facts.lastZxid()))
                .put("zab_epoch", Zxid.epoch(facts.lastZxid()))
                .put("zab_counter", Zxid.counter(facts.lastZxid()))
                .put("zabstate", facts.serves() ? "broadcast" : "election")
                .answer();
    }

    private static Optional<ServerLine> member(CommandContext context, long id) {
        return members(context).stream().filter(member -> member.id() == id).findFirst();
    }

    private static Collection<ServerLine> members(CommandContext context) {
        String text = context.facts().membership();
        return text == null ? List.of() : MembershipText.parse(text).servers().values();
    }

    private static List<Endpoint> quorum(ServerLine member) {
        return member.addresses().stream().map(ServerLine.Address::quorum).toList();
    }

    private static List<Endpoint> election(ServerLine member) {
        return member.addresses().stream().map(ServerLine.Address::election).toList();
    }

    private static List<String> texts(List<Endpoint> addresses) {
        return addresses.stream().map(Endpoint::toString).toList();
    }

    private static List<String> hosts(List<Endpoint> addresses) {
        return addresses.stream().map(Endpoint::bracketedHost).distinct().toList();
    }

    /** Describes this server's own addresses. They are all reported as reachable, without a probe. */
    private static Map<String, @Nullable Object> addresses(List<Endpoint> addresses) {
        List<String> all = texts(addresses);
        List<Integer> ports = addresses.stream().map(Endpoint::port).distinct().toList();
        return new ResponseFields()
                .put("empty", addresses.isEmpty())
                .put("all_addresses", all)
                .put(
                        "wildcard_addresses",
                        ports.stream().map(port -> "0.0.0.0:" + port).toList())
                .put("all_ports", ports)
                .put("all_host_strings", hosts(addresses))
                .put("reachable_address", all.get(0))
                .put("all_reachable_addresses", all)
                .put("all_reachable_addresses_or_all", all)
                .put("reachable_or_one", all.get(0))
                .put("one", all.get(0))
                .facts();
    }
}
