package io.zookit.monitoring.admin;

import static io.zookit.monitoring.admin.AdminCommand.Need.MACHINE;
import static io.zookit.monitoring.admin.AdminCommand.Need.OBSERVERS;
import static io.zookit.monitoring.admin.AdminCommand.Need.OBSERVERS_RESET;
import static io.zookit.monitoring.admin.AdminCommand.Need.SERVICE;
import static io.zookit.monitoring.admin.AdminCommand.Need.SETTINGS;
import static io.zookit.monitoring.admin.AdminCommand.Need.SIZES;

import io.zookit.monitoring.admin.AdminCommand.Need;
import io.zookit.monitoring.fourletter.TraceMask;
import io.zookit.spi.metrics.Command;
import io.zookit.spi.metrics.CommandAnswer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The registry of all admin server commands. Lookups are thread-safe. */
public final class AdminCommands {
    private final Map<String, AdminCommand> byName = new HashMap<>();
    private final List<Command> names = new ArrayList<>();

    /**
     * Registers the commands.
     *
     * @param traces the trace mask, shared with the four-letter commands {@code gtmk} and {@code stmk}
     */
    public AdminCommands(TraceMask traces) {
        add("configuration conf config", ServerCommands::configuration, SERVICE, MACHINE);
        add("connection_stat_reset crst", ClientCommands::reset, SERVICE);
        add("connections cons", ClientCommands::connections, SERVICE);
        add("dirs", ServerCommands::directories, SERVICE, MACHINE, SIZES);
        add("dump", ClientCommands::dump, SERVICE);
        add("environment env envi", ServerCommands::environment, MACHINE);
        add("get_trace_mask gtmk", context -> ServerCommands.traceMask(traces));
        add("hash", ServerCommands::digests, SERVICE);
        add("initial_configuration icfg", ServerCommands::startConfiguration, SERVICE, SETTINGS);
        add("is_read_only isro", ServerCommands::isReadOnly, SERVICE);
        add("last_snapshot lsnp", ServerCommands::lastSnapshot, SERVICE);
        add("leader lead", EnsembleCommands::leader, SERVICE);
        add("monitor mntr", ServerCommands::monitor, MACHINE);
        add(
                "observer_connection_stat_reset orst",
                context -> new ResponseFields().answer(),
                SERVICE,
                OBSERVERS,
                OBSERVERS_RESET);
        add("observers obsr", EnsembleCommands::observers, SERVICE, OBSERVERS);
        add("ruok", context -> new ResponseFields().answer(), SERVICE);
        add("server_stats srvr", ServerCommands::statistics, SERVICE, MACHINE, SIZES);
        add("set_trace_mask stmk", context -> ServerCommands.setTraceMask(context, traces));
        add("stat_reset srst", ServerCommands::reset, SERVICE);
        add("stats stat", ClientCommands::statistics, SERVICE, MACHINE, SIZES);
        add("system_properties sysp", ServerCommands::properties, SETTINGS);
        add("top", context -> context.facts().top(context.parameters(), context.identities()), SERVICE);
        add("voting_view", EnsembleCommands::voters, SERVICE);
        add("watch_summary wchs", ClientCommands::watchTotals, SERVICE);
        add("watches wchc", ClientCommands::watchesBySession, SERVICE);
        add("watches_by_path wchp", ClientCommands::watchesByPath, SERVICE);
        add("zabstate", EnsembleCommands::state, MACHINE);
        names.sort(Comparator.comparing(Command::name));
    }

    private void add(String called, Function<CommandContext, CommandAnswer> answers, Need... needs) {
        List<String> all = List.of(called.split(" ", -1));
        Command command = new Command(all.get(0), all.subList(1, all.size()));
        names.add(command);
        all.forEach(name -> byName.put(name, new AdminCommand(command, Set.of(needs), answers)));
    }

    /** Returns the names and aliases of all commands, sorted by primary name. */
    public List<Command> names() {
        return List.copyOf(names);
    }

    /** Returns the command with the given name or alias, or {@code null} if there is none. */
    public @Nullable AdminCommand find(String name) {
        return byName.get(name);
    }
}
