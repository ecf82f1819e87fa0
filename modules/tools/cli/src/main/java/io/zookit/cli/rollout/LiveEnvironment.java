package io.zookit.cli.rollout;

import io.zookit.backup.ConnectionSettings;
import io.zookit.cli.common.EnsembleAccess;
import io.zookit.health.MembershipLookup;
import io.zookit.memberstatus.MemberStatus;
import io.zookit.memberstatus.MemberStatus.Setting;
import io.zookit.memberstatus.PasswordStatus;
import io.zookit.memberstatus.ProbeException;
import io.zookit.memberstatus.SocketNetwork;
import io.zookit.memberstatus.SrvrResponse;
import io.zookit.wire.Endpoint;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The real environment: queries servers over the network, runs commands with {@code sh}, and prompts on the terminal.
 */
final class LiveEnvironment extends LiveTerminal implements Environment {
    private static final int RESPONSE_TIMEOUT_MILLIS = 5_000;

    /** The key of an operator command: an action on a kind of server. */
    record Purpose(Action action, ServerKind kind) {}

    private final EnsembleAccess ensemble;
    private final SocketNetwork network;
    private final Map<Purpose, String> commands;
    private final Optional<BufferedReader> operatorInput;
    /** The members that have rejected {@code srvr}. Each is reported once. */
    private final Set<Endpoint> srvrRefused = new HashSet<>();
    /** The members that have rejected a TLS connection. Each is reported once. */
    private final Set<Endpoint> tlsRejected = new HashSet<>();

    /** The members whose membership could not be read. Each is reported once. */
    private final Set<Endpoint> membershipUnreadable = new HashSet<>();

    /**
     * @param connection the credentials and TLS settings for all members
     * @param commands the shell command for each purpose; {@code ZK_HOST} and {@code ZK_PORT} identify the member
     * @param timeoutMillis the timeout of a command
     * @param operatorInput the operator's input, or empty to run without prompts
     */
    LiveEnvironment(
            ConnectionSettings connection,
            Map<Purpose, String> commands,
            long timeoutMillis,
            PrintWriter output,
            Optional<BufferedReader> operatorInput) {
        super(output, timeoutMillis);
        this.ensemble = new EnsembleAccess(connection, RESPONSE_TIMEOUT_MILLIS, Duration.ZERO);
        this.network = new SocketNetwork(connection.secureSockets(), RESPONSE_TIMEOUT_MILLIS);
        this.commands = Map.copyOf(commands);
        this.operatorInput = operatorInput;
    }

    @Override
    public Optional<SrvrResponse> status(Endpoint address) {
        try {
            SrvrResponse srvr = new SrvrResponse(network.request(address, "srvr"));
            if (srvr.isRefused() && srvrRefused.add(address)) {
                print("note: " + address
                        + " does not allow the srvr command, so it appears not to be serving. Add srvr to"
                        + " 4lw.commands.whitelist on that server.");
            }
            return Optional.of(srvr).filter(SrvrResponse::isServing);
        } catch (ProbeException failure) {
            if (network.isSecure() && failure.kind() == ProbeException.Kind.REJECTED && tlsRejected.add(address)) {
                print("note: " + address + " rejected the query (" + failure.getMessage()
                        + "). If this persists, check the TLS settings in CLIENT_JVMFLAGS.");
            }
            return Optional.empty();
        }
    }

    @Override
    public boolean mayNotAnswer(Endpoint address) {
        return srvrRefused.contains(address);
    }

    @Override
    public Optional<String> storage(Endpoint address) {
        return details(address).map(report -> report.software().storage());
    }

    @Override
    public Optional<PasswordStatus> passwords(Endpoint address) {
        return details(address).flatMap(PasswordStatus::of);
    }

    @Override
    public boolean verifiesMembers(Endpoint address) {
        return details(address)
                .filter(report -> report.conditions().verifiesMembers() == Setting.ON)
                .isPresent();
    }

    private Optional<MemberStatus> details(Endpoint address) {
        try {
            return MemberStatus.parse(network.request(address, MemberStatus.COMMAND));
        } catch (ProbeException unknown) {
            return Optional.empty();
        }
    }

    @Override
    public Optional<MemberIdentity> members(Endpoint address) {
        Optional<MembershipLookup.Identity> seen = ensemble.readMembership(address);
        if (seen.isEmpty() && membershipUnreadable.add(address)) {
            print("note: " + address + " does not let clients read the membership (/zookeeper/config)."
                    + " Unlisted members, groups and weights are not taken into account.");
        }
        return seen.flatMap(MemberIdentity::of);
    }

    @Override
    public int run(Action action, ServerKind kind, Endpoint address) {
        return run(new Purpose(action, kind), address, Redirect.INHERIT);
    }

    @Override
    public CheckResult check(Action check, Endpoint address) {
        try {
            Path file = Files.createTempFile("zookit-check-", ".txt");
            try {
                int code = run(new Purpose(check, ServerKind.ZOOKIT), address, Redirect.to(file.toFile()));
                String report = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
                output.print(report);
                return new CheckResult(code, report);
            } finally {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot store the output of the check", e);
        }
    }

    private int run(Purpose purpose, Endpoint address, Redirect standardOutput) {
        return runShell(
                Objects.requireNonNull(commands.get(purpose)),
                Map.of("ZK_HOST", address.host(), "ZK_PORT", Integer.toString(address.port())),
                standardOutput);
    }

    @Override
    public String choose(String question, List<String> choices) {
        return operatorInput.isEmpty() || interruptions() > 0
                ? choices.getFirst()
                : prompting(() -> ask(question, choices, operatorInput.get()));
    }

    private String ask(String question, List<String> choices, BufferedReader input) {
        while (true) {
            print(question);
            output.print(String.join(" / ", choices) + "? ");
            output.flush();
            try {
                String line = input.readLine();
                String answer = line == null ? choices.getFirst() : line.strip();
                if (choices.contains(answer)) {
                    return answer;
                }
            } catch (IOException e) {
                throw new UncheckedIOException("cannot read from standard input", e);
            }
        }
    }
}
