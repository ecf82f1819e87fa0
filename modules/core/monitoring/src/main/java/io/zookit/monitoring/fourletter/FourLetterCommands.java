package io.zookit.monitoring.fourletter;

import io.zookit.memberstatus.MemberStatus;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The registry of four-letter commands, with the whitelist applied. Thread-safe. */
public final class FourLetterCommands {
    private final Map<Integer, FourLetterCommand> byCode = new HashMap<>();
    private final TraceMask traces = new TraceMask();

    /**
     * Registers the commands.
     *
     * @param allowed tests whether a command is enabled
     */
    public FourLetterCommands(Predicate<String> allowed) {
        for (FourLetterCommand command : commands()) {
            String name = command.name();
            byCode.put(code(name), allowed.test(name) ? command : forbidden(name));
        }
        // zkTool.sh status and the other members need this command, so the whitelist only decides on its details.
        boolean trusted = allowed.test(MemberStatus.COMMAND);
        byCode.put(
                code(MemberStatus.COMMAND),
                always(
                        MemberStatus.COMMAND,
                        facts -> facts.memberStatus(trusted).format()));
    }

    private List<FourLetterCommand> commands() {
        return List.of(
                withRuntimeFacts("conf", FourLetterCommands::configuration),
                whileServing(
                        "cons", facts -> endWithBlankLine(facts.connections().map(ConnectionFacts::detailed))),
                reset("crst", ServerFacts::resetConnections, "Connection stats reset.\n"),
                withRuntimeFacts("dirs", (facts, runtime) -> directorySizes(runtime)),
                whileServing("dump", DumpCommand::dump),
                new Row(
                        "envi",
                        /* needsLeader= */ false,
                        /* needsRuntimeFacts= */ true,
                        FourLetterCommands::environment),
                always("gtmk", facts -> Long.toString(traces.value())),
                whileServing("hash", FourLetterCommands::digests),
                always("isro", FourLetterCommands::writability),
                withRuntimeFacts("mntr", MntrCommand::mntr),
                always("ruok", facts -> "imok"),
                reset("srst", ServerFacts::resetServer, "Server stats reset.\n"),
                whileServing("srvr", SrvrCommand::srvr),
                whileServing("stat", SrvrCommand::stat),
                traces.stmk(),
                whileServing("wchc", FourLetterCommands::watchesBySession),
                whileServing("wchp", FourLetterCommands::watchesByPath),
                whileServing("wchs", FourLetterCommands::watchTotals));
    }

    /** Returns the mask used by {@code gtmk} and {@code stmk}. Only the state thread may access it. */
    public TraceMask traces() {
        return traces;
    }

    private static int code(String name) {
        return ByteBuffer.wrap(name.getBytes(StandardCharsets.US_ASCII)).getInt();
    }

    /** Returns whether the first four bytes of a connection are a four-letter command rather than a frame length. */
    public boolean isCommand(int code) {
        return byCode.containsKey(code);
    }

    /**
     * Returns the command for a code. If that command is not on the whitelist, returns a substitute that responds with
     * a "not in the whitelist" message.
     *
     * @param code a code for which {@link #isCommand} returns true
     */
    public FourLetterCommand command(int code) {
        FourLetterCommand command = byCode.get(code);
        if (command == null) {
            throw new IllegalArgumentException("no four-letter command has the code " + code);
        }
        return command;
    }

    // ---- kinds of commands

    private record Row(
            String name,
            boolean needsLeader,
            boolean needsRuntimeFacts,
            BiFunction<ServerFacts, RuntimeFacts, Stream<String>> response)
            implements FourLetterCommand {
        @Override
        public Stream<String> respond(ServerFacts facts, RuntimeFacts runtime) {
            return response.apply(facts, runtime);
        }
    }

    private static Row always(String name, Function<ServerFacts, String> response) {
        return new Row(name, false, false, (facts, runtime) -> Stream.of(response.apply(facts)));
    }

    private static Row whileServing(String name, Function<ServerFacts, Stream<String>> response) {
        return new Row(name, true, false, (facts, runtime) -> response.apply(facts));
    }

    private static Row withRuntimeFacts(String name, BiFunction<ServerFacts, RuntimeFacts, Stream<String>> response) {
        return new Row(name, true, true, response);
    }

    private static Row reset(String name, Consumer<ServerFacts> action, String response) {
        return whileServing(name, facts -> {
            action.accept(facts);
            return Stream.of(response);
        });
    }

    /**
     * Returns the refusal of a command that the whitelist lacks. The message is identical to ZooKeeper's, because tools compare the whole response.
     */
    private static Row forbidden(String name) {
        return always(name, facts -> name + " is not executed because it is not in the whitelist.\n");
    }

    // ---- responses

    private static Stream<String> configuration(ServerFacts facts, RuntimeFacts runtime) {
        String members = facts.membership();
        Stream<String> lines = TextFormats.lines(runtime.configuration());
        return members == null ? lines : Stream.concat(lines, Stream.of("membership: \n", members));
    }

    private static Stream<String> directorySizes(RuntimeFacts runtime) {
        return Stream.of("datadir_size: " + runtime.snapshotBytes() + "\nlogdir_size: " + runtime.logBytes() + "\n");
    }

    private static Stream<String> environment(ServerFacts facts, RuntimeFacts runtime) {
        Stream<String> version = Stream.of("Environment:\n", "zookeeper.version=" + facts.version() + "\n");
        return Stream.concat(version, TextFormats.lines(runtime.environment()));
    }

    private static Stream<String> digests(ServerFacts facts) {
        return facts.digests().stream().map(at -> Long.toHexString(at.zxid()) + ": " + at.digest() + "\n");
    }

    private static String writability(ServerFacts facts) {
        String writable = facts.serves() ? "rw" : "null";
        return facts.readsOnly() ? "ro" : writable;
    }

    private static Stream<String> watchesBySession(ServerFacts facts) {
        return endWithBlankLine(facts.watchesBySession()
                .flatMap(watches -> Stream.concat(
                        Stream.of(TextFormats.session(watches.sessionId()) + "\n"),
                        watches.paths().stream().map(path -> "\t" + TextFormats.path(path) + "\n"))));
    }

    private static Stream<String> watchesByPath(ServerFacts facts) {
        return endWithBlankLine(facts.watchesByPath()
                .flatMap(watches -> Stream.concat(
                        Stream.of(TextFormats.path(watches.path()) + "\n"),
                        watches.sessionIds().stream().map(id -> "\t" + TextFormats.session(id) + "\n"))));
    }

    private static Stream<String> watchTotals(ServerFacts facts) {
        ServerFacts.WatchTotals totals = facts.watchTotals();
        return Stream.of(totals.watchers() + " connections watching " + totals.paths() + " paths\nTotal watches:"
                + totals.watches() + "\n");
    }

    private static Stream<String> endWithBlankLine(Stream<String> lines) {
        return Stream.concat(lines, Stream.of("\n"));
    }
}
