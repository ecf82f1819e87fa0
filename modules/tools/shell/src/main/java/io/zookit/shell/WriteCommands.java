package io.zookit.shell;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.Data;
import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.EphemeralOwner;
import io.zookit.model.Stat;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The commands that modify znodes. */
final class WriteCommands {
    /** The number of ACL changes that {@code setAcl -R} sends before it waits for their responses. */
    private static final int ACL_BATCH_SIZE = 200;
    /** The option that reads raw data from a file, or from standard input for {@code -}. */
    private static final String INPUT = "i";

    private WriteCommands() {}

    static List<Command> all() {
        return List.of(
                new Command(
                        "create",
                        "[-s] [-e] [-c] [-t ttl] path [data] [acl]",
                        Set.of("s", "e", "c", "p"),
                        Set.of("t", INPUT),
                        1,
                        WriteCommands::create),
                new Command(
                        "set",
                        "path data [-s] [-v version] [-b]",
                        Set.of("s", "b"),
                        Set.of("v", INPUT),
                        1,
                        WriteCommands::set),
                new Command("delete", "[-v version] path", Set.of(), Set.of("v"), 1, WriteCommands::delete),
                new Command("deleteall", "path [-b batch size]", Set.of(), Set.of("b"), 1, DeleteAllCommand::run),
                new Command(
                        "setAcl",
                        "[-s] [-v version] [-R] path acl",
                        Set.of("s", "R"),
                        Set.of("v"),
                        2,
                        WriteCommands::setAccessList),
                new Command(
                        "reconfig",
                        "[-s] [-v version] [[-file path] | [-members serverID=host:port1:port2;port3[,...]*]] | "
                                + "[-add serverId=host:port1:port2;port3[,...]]* [-remove serverId[,...]*]",
                        Set.of("s"),
                        Set.of("v", "file", "members", "add", "remove"),
                        0,
                        WriteCommands::reconfigure));
    }

    private static void create(Shell shell, Arguments arguments) {
        arguments.requireAtMost(arguments.value(INPUT) == null ? 3 : 2);
        List<String> operands = new ArrayList<>(arguments.operands());
        CreateMode mode = mode(arguments);
        byte[] data = input(shell, arguments);
        if (data == null && operands.size() > 1) {
            data = operands.remove(1).getBytes(StandardCharsets.UTF_8);
        }
        long ttlMillis = arguments.longNumber("t", 0);
        if (mode.hasTtl() && (ttlMillis <= 0 || ttlMillis > EphemeralOwner.TTL_MILLIS_MAX)) {
            throw CommandException.failed(
                    "ttl must be positive and cannot be larger than: " + EphemeralOwner.TTL_MILLIS_MAX);
        }
        List<Acl> acl = operands.size() > 1 ? TextFormats.accessList(operands.get(1)) : Acl.OPEN_UNSAFE;
        String path = arguments.has("p")
                ? Client.await(shell.client().createWithParents(arguments.path(), data, mode, acl, ttlMillis))
                : Client.await(shell.client().create(arguments.path(), data, mode, acl, ttlMillis));
        shell.err().println("Created " + path);
    }

    /** Returns the data named by {@code -i}, or {@code null} without that option. */
    private static byte @Nullable [] input(Shell shell, Arguments arguments) {
        String source = arguments.value(INPUT);
        return source == null ? null : TextFormats.read(source, shell.in());
    }

    private static CreateMode mode(Arguments arguments) {
        boolean sequential = arguments.has("s");
        boolean ephemeral = arguments.has("e");
        boolean hasTtl = arguments.values().containsKey("t");
        if (arguments.has("c")) {
            if (sequential || ephemeral || hasTtl) {
                throw CommandException.failed(
                        "-c cannot be combined with -s or -e. Containers cannot be ephemeral or sequential.");
            }
            return CreateMode.CONTAINER;
        }
        if (hasTtl && ephemeral) {
            throw CommandException.failed("TTLs cannot be used with Ephemeral znodes");
        }
        if (hasTtl) {
            return sequential ? CreateMode.PERSISTENT_SEQUENTIAL_WITH_TTL : CreateMode.PERSISTENT_WITH_TTL;
        }
        if (ephemeral) {
            return sequential ? CreateMode.EPHEMERAL_SEQUENTIAL : CreateMode.EPHEMERAL;
        }
        return sequential ? CreateMode.PERSISTENT_SEQUENTIAL : CreateMode.PERSISTENT;
    }

    private static void set(Shell shell, Arguments arguments) {
        int version = version(arguments);
        if (arguments.value(INPUT) != null) {
            arguments.requireAtMost(1);
        } else if (arguments.isNumber(2) && arguments.value("v") == null) {
            // The syntax of ZooKeeper 3.4: set path data version.
            arguments.requireAtMost(3);
            version = Integer.parseInt(arguments.operands().get(2));
        } else {
            arguments.requireAtMost(2);
        }
        byte[] data = input(shell, arguments);
        if (data == null) {
            if (arguments.operands().size() < 2) {
                throw CommandException.failed("set path data [-s] [-v version] [-b]");
            }
            data = data(arguments.operands().get(1), arguments.has("b"));
        }
        Stat stat = Client.await(shell.client().set(arguments.path(), data, version));
        if (arguments.has("s")) {
            TextFormats.print(stat, shell.out());
        }
    }

    private static byte[] data(String text, boolean base64) {
        try {
            return base64 ? Base64.getDecoder().decode(text) : text.getBytes(StandardCharsets.UTF_8);
        } catch (IllegalArgumentException invalid) {
            throw CommandException.failed("The data is not valid Base64: " + invalid.getMessage());
        }
    }

    private static void delete(Shell shell, Arguments arguments) {
        arguments.requireAtMost(arguments.isNumber(1) ? 2 : 1);
        if (arguments.operands().size() > 1) {
            // Apache ZooKeeper's CLI ignores this version too.
            shell.err()
                    .println("'delete path [version]' has been deprecated."
                            + " Please use 'delete [-v version] path' instead.");
        }
        Client.await(shell.client().delete(arguments.path(), version(arguments)));
    }

    private static void setAccessList(Shell shell, Arguments arguments) {
        arguments.requireAtMost(2);
        List<Acl> acl = TextFormats.accessList(arguments.operands().get(1));
        int version = version(arguments);
        if (!arguments.has("R")) {
            awaitAccessLists(shell, arguments, List.of(shell.client().setAccessList(arguments.path(), acl, version)));
            return;
        }
        // List each znode just before it is changed. The writes are slow, so a stat from the parent's listing could be
        // stale and miss children created in the meantime.
        SubtreeWalk walk = SubtreeWalk.listingEach(shell.client(), arguments.path(), null);
        // The top is changed on its own, so that nothing changes if the server rejects the ACL or the user.
        for (int batchSize = 1; walk.hasNext(); batchSize = ACL_BATCH_SIZE) {
            List<CompletableFuture<Stat>> responses = new ArrayList<>();
            try {
                while (responses.size() < batchSize && walk.hasNext()) {
                    responses.add(
                            shell.client().setAccessList(walk.next().readable().path(), acl, version));
                }
            } catch (ClientException unreadable) {
                responses.add(CompletableFuture.failedFuture(unreadable));
            }
            awaitAccessLists(shell, arguments, responses);
        }
    }

    /** Waits for every response, and prints the stats if requested. Then throws the first error, if there is one. */
    private static void awaitAccessLists(Shell shell, Arguments arguments, List<CompletableFuture<Stat>> responses) {
        ClientException firstFailure = null;
        for (CompletableFuture<Stat> response : responses) {
            try {
                Stat stat = Client.await(response);
                if (arguments.has("s")) {
                    TextFormats.print(stat, shell.out());
                }
            } catch (ClientException failure) {
                firstFailure = firstFailure == null ? failure : firstFailure;
            }
        }
        if (firstFailure != null) {
            throw firstFailure;
        }
    }

    private static void reconfigure(Shell shell, Arguments arguments) {
        if (arguments.values().keySet().stream().allMatch("v"::equals)) {
            throw CommandException.failed(shell.usage("reconfig"));
        }
        Data members = Client.await(shell.client()
                .reconfigure(
                        lowerCase(arguments, "add"),
                        lowerCase(arguments, "remove"),
                        members(shell, arguments),
                        membersVersion(arguments)));
        byte[] text = members.bytes() == null ? new byte[0] : members.bytes();
        shell.out().println("Committed new configuration:\n" + new String(text, StandardCharsets.UTF_8));
        if (arguments.has("s")) {
            TextFormats.print(members.stat(), shell.out());
        }
    }

    /** Returns the new member list, from {@code -members} or from a file in the servers' format. */
    private static @Nullable String members(Shell shell, Arguments arguments) {
        String file = arguments.value("file");
        if (file == null) {
            return lowerCase(arguments, "members");
        }
        return new String(TextFormats.read(file, shell.in()), StandardCharsets.UTF_8)
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#") && !line.startsWith("version="))
                .collect(Collectors.joining(","));
    }

    private static @Nullable String lowerCase(Arguments arguments, String option) {
        String value = arguments.values().get(option);
        return value == null ? null : value.toLowerCase(Locale.ROOT);
    }

    /** Returns the expected configuration version, given in hexadecimal as {@code config} prints it. */
    private static long membersVersion(Arguments arguments) {
        String text = arguments.values().get("v");
        try {
            return text == null ? Client.ANY_VERSION : Long.parseLong(text, 16);
        } catch (NumberFormatException notANumber) {
            throw CommandException.failed("-v " + text + ": expected a hexadecimal version, as printed by config");
        }
    }

    private static int version(Arguments arguments) {
        return arguments.number("v", Client.ANY_VERSION);
    }
}
