package io.zookit.cli.common;

import io.zookit.backup.Connection;
import io.zookit.client.TokenFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The authentication and TLS options of commands that connect to a running server. */
public final class ServerOptions extends TlsOptions {
    public static final String ENVIRONMENT = Connection.AUTH_VARIABLE;

    @Option(
            names = "--auth",
            paramLabel = "SCHEME:SECRET",
            description = "Credentials, such as digest:USER:PASSWORD; repeatable. Default: the environment variable "
                    + ENVIRONMENT + ", which other users of the machine cannot see.")
    private List<String> credentials = new ArrayList<>();

    @Option(names = TokenFile.OPTION, paramLabel = "FILE", description = TokenFile.DESCRIPTION)
    private String tokenFile = "";

    /** Returns the connection settings for a connect string. */
    public Connection connection(String servers, Map<String, String> properties, CommandLine line) {
        try {
            return Connection.of(servers, credentials, TokenFile.apply(properties(properties), tokenFile));
        } catch (IllegalArgumentException wrong) {
            throw new ParameterException(line, String.valueOf(wrong.getMessage()));
        }
    }
}
