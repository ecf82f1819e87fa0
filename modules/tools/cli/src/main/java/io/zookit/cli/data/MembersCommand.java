package io.zookit.cli.data;

import io.zookit.cli.common.ConfiguredLines;
import io.zookit.cli.common.DataLocation;
import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.ToolException;
import io.zookit.config.Config;
import io.zookit.config.Ensemble;
import io.zookit.memberstatus.EnsembleConfig;
import io.zookit.model.Zxid;
import io.zookit.spi.storage.Storage;
import io.zookit.storagehost.StoredExtent;
import io.zookit.wire.KnownMemberships;
import io.zookit.wire.MembershipRules;
import io.zookit.wire.StoredValue;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Shows the ensemble membership stored with the data, and can replace it with the membership in the configuration file.
 * With {@code reconfigEnabled}, edited lines need a quorum of the stored voters. Replacing the membership waives that.
 */
@Command(
        name = "stored-membership",
        description = {
            "Compare the membership stored in a server's data with the membership in a zoo.cfg, or replace it.",
            "With reconfigEnabled=true, edited server.N entries need a quorum of the stored voters. Exits with 1 if their"
                    + " addresses differ, or if --replace changes nothing."
        },
        mixinStandardHelpOptions = true)
public final class MembersCommand extends DataCommand {
    @Option(
            names = "--replace",
            description =
                    "Replace the stored membership with the configured one. Run this on every host before starting any server.")
    private boolean replace;

    /** The membership lines of the configuration. */
    private String configured = "";

    private boolean reconfigEnabled;

    private static Optional<List<String>> normalized(String members) {
        return EnsembleConfig.parse(members).map(EnsembleConfig::lines);
    }

    @Override
    void checkOptions(DataLocation data) {
        configured = ConfiguredLines.text(data.config());
        reconfigEnabled = data.config().reconfigEnabled();
        if (replace && configured.isEmpty()) {
            throw new ToolException(
                    place()
                            + " has no server.N entries, and nothing was changed. Specify a zoo.cfg with the new members",
                    ExitCodes.INVALID);
        }
    }

    @Override
    boolean writes() {
        return replace;
    }

    @Override
    int run(Storage storage, PrintWriter out) {
        byte[] value = storage.values().get(StoredValue.MEMBERSHIP.key());
        String stored = value == null ? "" : new String(value, StandardCharsets.UTF_8);
        print("stored with the data", stored, out);
        print("in " + place(), configured, out);
        boolean isDecided = !KnownMemberships.hasUndecided(stored);
        if (replace
                && isDecided
                && (stored.isEmpty() ? !reconfigEnabled : normalized(stored).equals(normalized(configured)))) {
            out.println("nothing was changed: the server already uses the members in " + place()
                    + ". If a majority of them is lost for good, use force-quorum");
            return ExitCodes.FINDINGS;
        }
        if (replace) {
            storage.values()
                    .put(StoredValue.MEMBERSHIP.key(), withVersion(storage).getBytes(StandardCharsets.UTF_8));
            out.println("replaced: the data now uses the members in " + place()
                    + ". Repeat this on each member's host, then start the servers");
            return ExitCodes.NORMAL;
        }
        if (stored.isEmpty() || configured.isEmpty() || addresses(stored).equals(addresses(configured))) {
            return ExitCodes.NORMAL;
        }
        out.println(
                "they differ. " + MembershipRules.EDIT_RULE
                        + ". Use --replace only if the server.N entries keep no quorum of the stored voters, or to undo a reconfiguration");
        return ExitCodes.FINDINGS;
    }

    /**
     * Returns the configured membership with a version appended. The version is the first zxid of the epoch that
     * follows the data's latest epoch. It is therefore higher than the version of every reconfiguration in the data,
     * and lower than that of every future reconfiguration of the new ensemble.
     */
    private String withVersion(Storage storage) {
        long version = Zxid.of(StoredExtent.of(storage).epoch() + 1, 0);
        return configured + "version=" + Long.toHexString(version);
    }

    /** Returns the peer addresses of each member, by server id. */
    private static Map<Long, List<Ensemble.Address>> addresses(String members) {
        String lines =
                members.lines().filter(line -> !line.startsWith("version=")).collect(Collectors.joining("\n"));
        Config config = Config.parse("members", "multiAddress.enabled=true\n" + lines, Map.of());
        Map<Long, List<Ensemble.Address>> addresses = new HashMap<>();
        config.ensemble().members().forEach((id, member) -> addresses.put(id, member.addresses()));
        return addresses;
    }

    private static void print(String where, String members, PrintWriter out) {
        out.println("members " + where + ":" + (members.isEmpty() ? " none" : ""));
        members.lines().filter(line -> !line.startsWith("#")).forEach(line -> out.println("    " + line));
    }
}
