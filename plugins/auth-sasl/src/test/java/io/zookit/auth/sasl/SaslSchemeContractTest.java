package io.zookit.auth.sasl;

import io.zookit.spi.auth.AuthSchemeProvider;
import io.zookit.tck.AuthSchemeContract;
import io.zookit.tck.AuthSchemeFixture;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;

/** The contract covers only single-step exchanges, in which no SASL client can authenticate. */
class SaslSchemeContractTest extends AuthSchemeContract {
    @TempDir
    Path directory = Path.of("");

    @Override
    protected AuthSchemeFixture newFixture() throws IOException {
        return new Sasl(Files.writeString(
                directory.resolve("jaas.conf"),
                "Server {\n  a.DigestLoginModule required user_alice=\"wonder\";\n};\n"));
    }

    private record Sasl(Path file) implements AuthSchemeFixture {
        @Override
        public AuthSchemeProvider provider() {
            return new SaslSchemeProvider();
        }

        @Override
        public Map<String, String> settings() {
            return Map.of("loginConfig", file.toString());
        }

        @Override
        public List<Proof> accepted() {
            return List.of();
        }

        @Override
        public List<byte[]> refused() {
            return List.of("alice:wonder".getBytes(StandardCharsets.UTF_8), new byte[] {0x60, 0x7f, 6, 9});
        }

        @Override
        public boolean matchesOnlyValidIds() {
            return true;
        }

        @Override
        public List<String> validIds() {
            return List.of("alice", "alice@EXAMPLE.ORG", "zk/host@EXAMPLE.ORG");
        }

        @Override
        public List<String> invalidIds() {
            return List.of("", "alice@", "a/b/c@EXAMPLE.ORG", "a@b@c");
        }

        @Override
        public List<Pair> matching() {
            return List.of(new Pair("alice", "alice"), new Pair("alice@EXAMPLE.ORG", "alice@EXAMPLE.ORG"));
        }

        @Override
        public List<Pair> foreign() {
            return List.of(
                    new Pair("alice@EXAMPLE.ORG", "alice"),
                    new Pair("alice", "Alice"),
                    new Pair("alice@EXAMPLE.ORG", "alice@OTHER.ORG"));
        }
    }
}
