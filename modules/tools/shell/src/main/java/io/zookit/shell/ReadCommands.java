package io.zookit.shell;

import io.zookit.client.AccessList;
import io.zookit.client.Children;
import io.zookit.client.Client;
import io.zookit.client.Data;
import io.zookit.client.WatchEvent;
import io.zookit.client.subtree.BoundedListing;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The commands that read znodes. */
final class ReadCommands {
    private static final Set<String> NO_VALUES = Set.of();
    /** The {@code --json} option, without its first dash. */
    private static final String JSON = "-json";
    /** The option that writes raw data to a file, or to standard output for {@code -}. */
    private static final String OUTPUT = "o";

    private ReadCommands() {}

    static List<Command> all() {
        return List.of(
                new Command("ls", "[-s] [-w] [-R] path", flags("s", "w", "R"), NO_VALUES, 1, ReadCommands::list),
                new Command(
                        "get",
                        "[-s] [-w] [-b] [-x] path",
                        flags("s", "w", "b", "x"),
                        Set.of(OUTPUT),
                        1,
                        ReadCommands::get),
                new Command("stat", "[-w] path", flags("w"), NO_VALUES, 1, ReadCommands::stat),
                new Command("getAcl", "[-s] path", flags("s"), NO_VALUES, 1, ReadCommands::accessList),
                new Command("config", "[-c] [-w] [-s]", Set.of("c", "w", "s"), NO_VALUES, 0, ReadCommands::members),
                new Command("getEphemerals", "path", flags(), NO_VALUES, 0, ReadCommands::ephemerals),
                new Command("getAllChildrenNumber", "path", flags(), NO_VALUES, 1, ReadCommands::descendants));
    }

    /** Returns the given flags plus {@code --json}. */
    private static Set<String> flags(String... own) {
        Set<String> flags = new HashSet<>(List.of(own));
        flags.add(JSON);
        return Set.copyOf(flags);
    }

    private static void list(Shell shell, Arguments arguments) {
        if (arguments.has("R")) {
            listTree(shell, arguments);
            return;
        }
        Consumer<WatchEvent> watcher = watcher(shell, arguments, "ls", "ls [-w] path");
        Children children = Client.await(
                watcher == null
                        ? BoundedListing.readAll(shell.client(), arguments.path())
                        : shell.client().children(arguments.path(), watcher));
        List<String> names = children.names().stream().sorted().toList();
        if (arguments.has(JSON)) {
            shell.out().println(Json.text(names));
        } else {
            shell.out().println(names);
            printStat(shell, arguments, children.stat());
        }
    }

    /** Prints in the order of Apache ZooKeeper's CLI: all children of a znode first, then the descendants of each. */
    private static void listTree(Shell shell, Arguments arguments) {
        String top = arguments.path();
        Consumer<WatchEvent> watcher = shell.watcher(arguments);
        if (watcher != null) {
            Client.await(shell.client().get(top, watcher));
        }
        SubtreeWalk walk = watcher == null
                ? SubtreeWalk.over(shell.client(), top, SubtreeWalk.Content.NONE)
                : SubtreeWalk.listingEach(shell.client(), top, watcher);
        printPath(shell, arguments, top);
        while (walk.hasNext()) {
            SubtreeWalk.Node node = walk.next().readable();
            node.names().stream()
                    .sorted()
                    .forEach(name -> printPath(shell, arguments, ZnodePath.child(node.path(), name)));
        }
    }

    private static void printPath(Shell shell, Arguments arguments, String path) {
        shell.out().println(arguments.has(JSON) ? Json.text(path) : path);
    }

    /**
     * Returns the watcher requested by {@code -w} or by the deprecated second operand, or {@code null} if there is
     * none.
     */
    private static @Nullable Consumer<WatchEvent> watcher(Shell shell, Arguments arguments, String name, String usage) {
        if (arguments.operands().size() == 1) {
            return shell.watcher(arguments);
        }
        shell.err().println("'" + name + " path [watch]' has been deprecated. Please use '" + usage + "' instead.");
        return shell.eventPrinter();
    }

    private static void get(Shell shell, Arguments arguments) {
        Data data = Client.await(
                shell.client().get(arguments.path(), watcher(shell, arguments, "get", "get [-s] [-w] path")));
        String target = arguments.value(OUTPUT);
        if (target != null) {
            TextFormats.write(data.bytes() == null ? new byte[0] : data.bytes(), target, shell.out());
            return;
        }
        if (arguments.has(JSON)) {
            Map<String, @Nullable Object> fields = new LinkedHashMap<>();
            fields.put("path", arguments.path());
            fields.putAll(Json.data(data.bytes()));
            fields.put("stat", Json.stat(data.stat()));
            shell.out().println(Json.text(fields));
            return;
        }
        byte[] bytes = data.bytes() == null ? "null".getBytes(StandardCharsets.UTF_8) : data.bytes();
        if (arguments.has("x")) {
            shell.out().println(HexDump.of(bytes));
        } else if (arguments.has("b")) {
            shell.out().println(Base64.getEncoder().encodeToString(bytes));
        } else {
            shell.out().println(new String(bytes, StandardCharsets.UTF_8));
        }
        printStat(shell, arguments, data.stat());
    }

    private static void stat(Shell shell, Arguments arguments) {
        Stat stat = Client.await(
                shell.client().stat(arguments.path(), watcher(shell, arguments, "stat", "stat [-w] path")));
        if (arguments.has(JSON)) {
            shell.out().println(Json.text(Json.stat(stat)));
        } else {
            TextFormats.print(stat, shell.out());
        }
    }

    private static void accessList(Shell shell, Arguments arguments) {
        AccessList list = Client.await(shell.client().accessList(arguments.path()));
        if (arguments.has(JSON)) {
            shell.out().println(Json.text(Json.accessList(list.entries())));
            return;
        }
        list.entries().forEach(entry -> TextFormats.print(entry, shell.out()));
        printStat(shell, arguments, list.stat());
    }

    private static void members(Shell shell, Arguments arguments) {
        Data data = Client.await(shell.client().get(ZnodePath.CONFIG, shell.watcher(arguments)));
        String text = data.bytes() == null ? "null" : new String(data.bytes(), StandardCharsets.UTF_8);
        shell.out().println(arguments.has("c") ? connectString(text) : text);
        printStat(shell, arguments, data.stat());
    }

    /**
     * Returns the configuration version and the members' client addresses, in the form that rebalancing programs read.
     */
    private static String connectString(String members) {
        StringBuilder servers = new StringBuilder();
        String version = "";
        for (String line : members.split("\n", -1)) {
            // The plaintext address, or the secure one if the member has no other.
            String[] sections = line.split(";+", -1);
            if (line.startsWith("version=")) {
                version = line.substring("version=".length());
            } else if (sections.length > 1) {
                servers.append(servers.length() == 0 ? "" : ",").append(sections[1]);
            }
        }
        return version + " " + servers;
    }

    private static void ephemerals(Shell shell, Arguments arguments) {
        String prefix = arguments.operands().isEmpty() ? ZnodePath.ROOT : arguments.path();
        List<String> paths = Client.await(shell.client().ephemerals(prefix));
        shell.out().println(arguments.has(JSON) ? Json.text(paths) : paths);
    }

    private static void descendants(Shell shell, Arguments arguments) {
        shell.out().println(Client.await(shell.client().descendants(arguments.path())));
    }

    private static void printStat(Shell shell, Arguments arguments, Stat stat) {
        if (arguments.has("s")) {
            TextFormats.print(stat, shell.out());
        }
    }
}
