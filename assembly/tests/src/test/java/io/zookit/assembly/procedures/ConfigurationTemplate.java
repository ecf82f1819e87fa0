package io.zookit.assembly.procedures;

import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Keys;
import io.zookit.assembly.fixture.ProductionSecurity;
import io.zookit.assembly.fixture.Timing;
import io.zookit.assembly.procedures.Procedure.Option;
import io.zookit.ports.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Produces the lines of {@code zoo.cfg} that both servers accept, except for the directories. */
final class ConfigurationTemplate {
    private final Ensemble ensemble;
    private final Set<Option> options;
    private final List<String> common = new ArrayList<>(Timing.CHECK.lines());
    private final Map<String, String> peerPorts = new HashMap<>();

    ConfigurationTemplate(Ensemble ensemble, Set<Option> options, Path keyDirectory) throws Exception {
        this.ensemble = ensemble;
        this.options = options;
        common.addAll(List.of(
                "4lw.commands.whitelist=*",
                "admin.enableServer=false",
                "skipACL=yes",
                "extendedTypesEnabled=true",
                "preAllocSize=64"));
        if (options.contains(Option.FREQUENT_SNAPSHOTS)) {
            common.add("snapCount=10");
        }
        if (options.contains(Option.QUORUM_TLS)) {
            Keys keys = new Keys(keyDirectory);
            common.add("sslQuorum=true");
            common.addAll(List.of(keys.linesForMembers(keys.issueForLoopbacks("member", Layout.ADDRESS_MAX))));
        }
    }

    void enforceAcls() {
        common.replaceAll(line -> line.equals("skipACL=yes") ? ProductionSecurity.SUPERUSER_LINE : line);
    }

    /** Returns the lines of {@code conf/zoo_production.cfg}. The checks also need {@code conf}. */
    private static List<String> productionLines(ProductionSecurity security) throws IOException {
        List<String> lines = new ArrayList<>(security.lines());
        lines.removeIf(line -> line.matches("(4lw\\.commands\\.whitelist|standaloneEnabled)=.*"));
        lines.addAll(Timing.CHECK.lines());
        lines.addAll(List.of(
                "4lw.commands.whitelist=srvr,conf",
                "admin.enableServer=false",
                "preAllocSize=64",
                ProductionSecurity.SUPERUSER_LINE));
        return lines;
    }

    List<String> lines(int id, Layout layout) throws IOException {
        Optional<ProductionSecurity> production = ensemble.member(id).production();
        List<String> lines = new ArrayList<>(production.isPresent() ? productionLines(production.get()) : common);
        lines.add("reconfigEnabled=" + layout.reconfigEnabled());
        boolean hasNoLines = layout.ids().isEmpty();
        lines.add("standaloneEnabled="
                + (hasNoLines || !(production.isPresent() || options.contains(Option.STANDALONE_DISABLED))));
        if (hasNoLines || !options.contains(Option.CLIENT_PORT_IN_LINES)) {
            String port = production.isPresent() ? "secureClientPort" : "clientPort";
            lines.add(port + "Address=127.0.0.1");
            lines.add(port + "=" + ensemble.member(id).clientPort());
        }
        lines.addAll(serverLines(layout));
        return lines;
    }

    List<String> serverLines(Layout layout) {
        List<String> lines = new ArrayList<>();
        layout.ids().forEach(id -> lines.add(serverLine(id, layout.line(id))));
        for (List<Integer> group : layout.groups()) {
            lines.add("group." + group.get(0) + "="
                    + group.stream().map(String::valueOf).collect(Collectors.joining(":")));
            group.forEach(id -> lines.add("weight." + id + "=1"));
        }
        return lines;
    }

    private String serverLine(int id, Layout.Line line) {
        String start = "server." + id + "=" + line.host();
        String ports = peerPorts.computeIfAbsent(start, key -> Ports.free() + ":" + Ports.free());
        String clients = options.contains(Option.CLIENT_PORT_IN_LINES)
                ? ";" + ensemble.member(id).connectString()
                : "";
        return start + ":" + ports + ":" + line.role() + clients;
    }
}
