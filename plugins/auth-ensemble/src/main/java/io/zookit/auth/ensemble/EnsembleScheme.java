package io.zookit.auth.ensemble;

import io.zookit.spi.auth.AuthExchange;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.auth.AuthStep;
import io.zookit.spi.transport.PeerFacts;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;

/**
 * ZooKeeper's {@code ensemble} scheme. A client sends the name of the ensemble that it expects. This keeps the client
 * from using the wrong ensemble after an address in its connect string has been reassigned. The scheme grants no
 * identity and cannot be used in ACLs.
 */
final class EnsembleScheme implements AuthScheme {
    private final Set<String> names;
    private final LongAdder right = new LongAdder();
    private final LongAdder wrong = new LongAdder();
    private final LongAdder unchecked = new LongAdder();

    /**
     * Creates the scheme.
     *
     * @param names the names of this ensemble; if empty, any name is accepted
     */
    EnsembleScheme(Set<String> names) {
        this.names = names;
    }

    @Override
    public String scheme() {
        return "ensemble";
    }

    @Override
    public AuthExchange begin(PeerFacts peer) {
        return new Question();
    }

    @Override
    public boolean valid(String id) {
        return false;
    }

    @Override
    public boolean matches(String identity, String expression) {
        return false;
    }

    @Override
    public boolean expandsAuth() {
        return false;
    }

    /** Returns the number of requests that named this ensemble. Thread-safe. */
    long right() {
        return right.sum();
    }

    /** Returns the number of requests that named another ensemble. Thread-safe. */
    long wrong() {
        return wrong.sum();
    }

    /** Returns the number of requests left unchecked because the client or the ensemble had no name. Thread-safe. */
    long unchecked() {
        return unchecked.sum();
    }

    private final class Question implements AuthExchange {
        @Override
        public AuthStep step(byte[] credentials) {
            String wanted = new String(credentials, StandardCharsets.UTF_8);
            if (!wanted.isEmpty() && !names.isEmpty() && !names.contains(wanted)) {
                wrong.increment();
                return new AuthStep.Denied("the client expects an ensemble other than " + String.join(", ", names)
                        + "; correct the client's connect string or ensembleAuthName");
            }
            (wanted.isEmpty() || names.isEmpty() ? unchecked : right).increment();
            return new AuthStep.Identities(List.of());
        }

        /**
         * Returns true so that a denied client tries another server in its connect string, which may belong to the
         * expected ensemble.
         */
        @Override
        public boolean sendsElsewhere() {
            return true;
        }
    }
}
