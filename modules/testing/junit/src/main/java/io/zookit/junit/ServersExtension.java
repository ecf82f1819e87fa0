package io.zookit.junit;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * The base class of the JUnit extensions. It starts the servers with the first test class or test that uses them and
 * stops them after the last. Servers in a static field last for the class and its nested classes; servers in an
 * instance field last for one test. Thread-safe.
 */
abstract class ServersExtension<T extends Servers>
        implements BeforeAllCallback, AfterAllCallback, BeforeEachCallback, AfterEachCallback {
    /** The ids of the test classes and tests, possibly nested, that have started and not finished. */
    private final Set<String> running = new HashSet<>();

    private Optional<T> servers = Optional.empty();

    /**
     * Creates the servers from the current settings, without starting them.
     *
     * @param loader the class loader in which plugins are discovered as services
     */
    abstract T make(ClassLoader loader);

    /**
     * Returns the servers of the current test.
     *
     * @throws IllegalStateException if no test is running
     */
    final synchronized T servers() {
        return servers.orElseThrow(() -> new IllegalStateException(
                "there is no server outside of tests. Is the field annotated with @RegisterExtension?"));
    }

    /**
     * Records the start of a test class or test, and starts the servers for the first one.
     *
     * @param what the unique id of the class or test
     * @param loader the class loader in which plugins are discovered as services
     */
    final synchronized void begin(String what, ClassLoader loader) {
        boolean first = running.isEmpty();
        running.add(what);
        if (first) {
            T made = make(loader);
            servers = Optional.of(made);
            made.start();
        }
    }

    /**
     * Records the end of a test class or test, and stops the servers after the last one. JUnit may also report the end
     * of a test class or test whose start was never recorded.
     */
    final synchronized void end(String what) {
        if (running.remove(what) && running.isEmpty()) {
            Optional<T> last = servers;
            servers = Optional.empty();
            last.ifPresent(Servers::close);
        }
    }

    /** Called by JUnit. */
    @Override
    public final void beforeAll(ExtensionContext context) {
        begin(context.getUniqueId(), context.getRequiredTestClass().getClassLoader());
    }

    /** Called by JUnit. */
    @Override
    public final void afterAll(ExtensionContext context) {
        end(context.getUniqueId());
    }

    /** Called by JUnit. */
    @Override
    public final void beforeEach(ExtensionContext context) {
        begin(context.getUniqueId(), context.getRequiredTestClass().getClassLoader());
    }

    /** Called by JUnit. */
    @Override
    public final void afterEach(ExtensionContext context) {
        end(context.getUniqueId());
    }
}
