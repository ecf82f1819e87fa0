package io.zookit.cli.common;

import io.zookit.backup.ConnectionSettings;
import io.zookit.client.ClientOptions;
import io.zookit.client.TokenFile;
import io.zookit.config.ToolTarget;
import io.zookit.memberstatus.ProbeException;
import io.zookit.memberstatus.SocketNetwork;
import io.zookit.memberstatus.SrvrResponse;
import io.zookit.wire.Endpoint;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The options with which a command finds a running ensemble and authenticates. */
public final class ServerOptions extends TlsOptions {
    public static final String ENVIRONMENT = ConnectionSettings.AUTH_VARIABLE;

    @Option(
            names = "--server",
            paramLabel = "SERVERS",
            description = "One or more members, as HOST:PORT[,HOST:PORT...]. Default: " + ToolTarget.VARIABLE
                    + ", or else the local zoo.cfg.")
    private @Nullable String servers;

    private boolean warned;

    @Option(
            names = "--auth",
            paramLabel = "SCHEME:SECRET",
            description = "Credentials, such as digest:USER:PASSWORD; repeatable. Default: the environment variable "
                    + ENVIRONMENT + ", which other users of the machine cannot see.")
    private List<String> credentials = new ArrayList<>();

    @Option(names = TokenFile.OPTION, paramLabel = "FILE", description = TokenFile.DESCRIPTION)
    private String tokenFile = "";

    /** Returns the value of {@code --server}. */
    public Optional<String> option() {
        return Optional.ofNullable(servers);
    }

    /** Returns the servers that {@code --server} or the environment names. */
    public Optional<String> named(Map<String, String> properties) {
        return option().or(() ->
                Optional.ofNullable(properties.get(ToolTarget.VARIABLE)).filter(text -> !text.isBlank()));
    }

    /** Returns the connection to the named servers, or else to the server of the local configuration. */
    public ConnectionSettings connection(Map<String, String> properties, CommandLine line) {
        Optional<String> named = named(properties);
        try {
            return named.isPresent()
                    ? connect(named.get(), properties(properties), line)
                    : connect(ToolTarget.ofScripts(properties(properties), line.getErr()::println), line);
        } catch (IllegalArgumentException wrong) {
            throw new ParameterException(line, String.valueOf(wrong.getMessage()));
        }
    }

    /** Returns the connection to a local server or, if that is not serving, to the members that its configuration lists. */
    public ConnectionSettings connect(ToolTarget target, CommandLine line) {
        ConnectionSettings own = connect(target.server().toString(), target.properties(), line);
        return target.members().size() < 2 || serves(target.server(), own) ? own : own.withServers(target.allServers());
    }

    private static boolean serves(Endpoint server, ConnectionSettings connection) {
        try {
            return new SrvrResponse(new SocketNetwork(connection.secureSockets(), EnsembleCommand.PROBE_MILLIS)
                                    .request(server, "srvr"))
                            .mode()
                    != null;
        } catch (ProbeException down) {
            return false;
        }
    }

    /** Returns the connection to some servers, with the user's credentials. */
    private ConnectionSettings connect(String connectString, Map<String, String> properties, CommandLine line) {
        try {
            ConnectionSettings connection =
                    ConnectionSettings.of(connectString, credentials, TokenFile.apply(properties, tokenFile));
            if (!warned) {
                warned = true;
                connection.certificateWarning(Instant.now()).ifPresent(line.getErr()::println);
                line.getErr().flush();
            }
            return connection;
        } catch (IllegalArgumentException wrong) {
            throw new ParameterException(line, String.valueOf(wrong.getMessage()));
        }
    }

    /** Returns whether the user has given credentials or a certificate. */
    public boolean hasCredentials(Map<String, String> properties) {
        return !credentials.isEmpty()
                || !properties.getOrDefault(ENVIRONMENT, "").isEmpty()
                || TokenFile.apply(properties, tokenFile).containsKey(ClientOptions.TOKEN_FILE)
                || ConnectionSettings.isSecure(properties(properties));
    }
}
