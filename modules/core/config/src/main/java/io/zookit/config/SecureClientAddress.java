package io.zookit.config;

import io.zookit.config.Ensemble.ClientAddress;
import io.zookit.config.Ensemble.Member;
import io.zookit.config.keys.BasicKey;
import io.zookit.config.keys.EnsembleKey;
import io.zookit.config.keys.ValueText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Derives {@code secureClientPort} and {@code secureClientPortAddress} from this server's own {@code server.N} line,
 * whose third field is the TLS client address. All other code then needs to read only those two keys. The line takes
 * precedence, because a reconfiguration changes only the line. A wildcard host in the line does not override a
 * configured {@code secureClientPortAddress}.
 */
final class SecureClientAddress {
    private static final String PORT = BasicKey.SECURE_CLIENT_PORT.key();

    private SecureClientAddress() {}

    /** Adds or replaces the two keys in the entries if this server's line has a secure address. */
    static void derive(Map<String, ConfigEntry> entries, List<Problem> problems) {
        if (entries.values().stream().noneMatch(SecureClientAddress::hasThirdField)) {
            return;
        }
        // Discard the problems of malformed lines: Config parses the same lines later and reports them then.
        Ensemble ensemble = EnsembleReader.read(entries.values(), true, new ArrayList<>());
        ConfigEntry myid = entries.get(BasicKey.CONFIG_SERVER_ID.key());
        OptionalLong id = myid == null ? OptionalLong.empty() : ValueText.number(myid.value());
        Optional<Member> own =
                ClientListener.ownLine(ensemble, id, ensemble.members().size() == 1);
        if (id.isEmpty() && ensemble.members().size() > 1 && !entries.containsKey(PORT)) {
            problems.add(
                    Problem.warning("the server.N entries have secure client ports, but this server's id is unknown,"
                            + " so none is opened. Create the myid file, or set secureClientPort."));
        }
        for (ClientAddress secure : own.map(Member::secureClients).orElse(List.of())) {
            ConfigEntry line = own.orElseThrow().entry();
            put(entries, PORT, Integer.toString(secure.port()), line, problems);
            ClientListener.specific(secure.host())
                    .ifPresent(host -> put(entries, BasicKey.SECURE_CLIENT_PORT_ADDRESS.key(), host, line, problems));
        }
    }

    private static boolean hasThirdField(ConfigEntry entry) {
        return EnsembleKey.SERVER.matches(entry.key())
                && entry.value().indexOf(';') != entry.value().lastIndexOf(';');
    }

    private static void put(
            Map<String, ConfigEntry> entries, String key, String value, ConfigEntry line, List<Problem> problems) {
        ConfigEntry written = entries.get(key);
        if (written != null && written.value().equals(value)) {
            return;
        }
        if (written != null) {
            problems.add(Problem.warning(written, "is overridden by " + line.shown() + ". Remove this line."));
        }
        entries.put(key, new ConfigEntry(key, value, line.origin()));
    }
}
