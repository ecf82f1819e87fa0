package io.zookit.cli.config;

import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.ServerOptions;
import io.zookit.cli.common.ToolCommand;
import io.zookit.config.Config;
import io.zookit.config.keys.SecurityKey;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Computes a digest id. The password comes from the environment, which keeps it out of the process list. */
@Command(
        name = "digest",
        description = "Print USER:HASH for the digest credentials in ZK_AUTH, as ACLs and superDigest need it.",
        mixinStandardHelpOptions = true)
public final class DigestCommand extends ToolCommand {
    @Parameters(paramLabel = "CONFIG", description = "The zoo.cfg of a server, which selects the hash algorithm.")
    private Path file = Path.of("");

    @Override
    public Integer call() {
        String[] parts = context()
                .properties()
                .getOrDefault(ServerOptions.ENVIRONMENT, "")
                .split(":", 3);
        if (parts.length < 3 || !parts[0].equals("digest")) {
            throw invalid("Export " + ServerOptions.ENVIRONMENT + "=digest:USER:PASSWORD");
        }
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            throw invalid(file + " is not a readable file. Specify a server's zoo.cfg");
        }
        String algorithm = Config.read(List.of(file.toString()), context().serverProperties())
                .text(SecurityKey.DIGEST_AUTH_ALGORITHM.key())
                .orElse("");
        try {
            byte[] hash = MessageDigest.getInstance(algorithm)
                    .digest((parts[1] + ":" + parts[2]).getBytes(StandardCharsets.UTF_8));
            out().println(parts[1] + ":" + Base64.getEncoder().encodeToString(hash));
            return ExitCodes.NORMAL;
        } catch (NoSuchAlgorithmException _) {
            throw invalid("This Java runtime lacks the hash algorithm \"" + algorithm + "\" of " + file);
        }
    }
}
