package io.zookit.auth.ensemble;

import io.zookit.spi.auth.AuthSchemeProvider;
import io.zookit.tck.AuthSchemeContract;
import io.zookit.tck.AuthSchemeFixture;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

class EnsembleSchemeContractTest extends AuthSchemeContract {
    @Override
    protected AuthSchemeFixture newFixture() {
        return new Orders();
    }

    private record Orders() implements AuthSchemeFixture {
        @Override
        public AuthSchemeProvider provider() {
            return new EnsembleSchemeProvider();
        }

        @Override
        public Map<String, String> settings() {
            return Map.of("names", "orders");
        }

        @Override
        public List<Proof> accepted() {
            return List.of();
        }

        @Override
        public List<byte[]> refused() {
            return List.of("payments".getBytes(StandardCharsets.UTF_8));
        }

        /** The correct name grants no identity, and the connection stays open. */
        @Override
        public List<byte[]> expired() {
            return List.of("orders".getBytes(StandardCharsets.UTF_8), new byte[0]);
        }

        @Override
        public boolean standsInAcls() {
            return false;
        }

        @Override
        public boolean matchesOnlyValidIds() {
            return true;
        }

        @Override
        public List<String> validIds() {
            return List.of();
        }

        @Override
        public List<String> invalidIds() {
            return List.of("", "orders");
        }

        @Override
        public List<Pair> matching() {
            return List.of();
        }

        @Override
        public List<Pair> foreign() {
            return List.of();
        }
    }
}
