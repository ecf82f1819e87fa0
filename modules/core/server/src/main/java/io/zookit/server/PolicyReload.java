package io.zookit.server;

import io.zookit.spi.authorization.Authorizer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The part of one reload that replaces the policies of the authorization plugins. Only {@link #apply} runs on the state thread. */
final class PolicyReload {
    private static final Logger LOG = LoggerFactory.getLogger(PolicyReload.class);

    private final Map<String, Runnable> replacements = new LinkedHashMap<>();
    private final List<String> errors = new ArrayList<>();
    private final List<String> failed = new CopyOnWriteArrayList<>();

    /** Lets each plugin read its policy, without using it yet. */
    PolicyReload(Map<String, Authorizer> authorizers) {
        authorizers.forEach((id, authorizer) -> {
            String name = "the policy of authorization/" + id;
            try {
                authorizer.prepareReload().ifPresent(replacement -> replacements.put(name, replacement));
            } catch (Throwable failure) {
                if (failure instanceof InterruptedException) {
                    Thread.currentThread().interrupt();
                }
                errors.add(name + " cannot be loaded: " + failure.getClass().getSimpleName() + ": "
                        + failure.getMessage());
            }
        });
    }

    /** Returns a message for each policy that is unreadable or invalid. */
    List<String> errors() {
        return errors;
    }

    /** Returns the names of the policies that have changed. */
    List<String> changed() {
        return List.copyOf(replacements.keySet());
    }

    /** Puts the changed policies into effect. */
    void apply() {
        replacements.forEach((name, replacement) -> {
            try {
                replacement.run();
            } catch (Throwable failure) {
                LOG.error("Cannot apply {}; restart the server", name, failure);
                failed.add(name);
            }
        });
    }

    /** Returns the names of the policies that {@link #apply} could not put into effect. */
    List<String> failed() {
        return failed;
    }
}
