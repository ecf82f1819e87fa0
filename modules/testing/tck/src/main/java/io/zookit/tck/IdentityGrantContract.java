package io.zookit.tck;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Id;
import io.zookit.spi.Lifecycle;
import io.zookit.spi.PluginKind;
import io.zookit.spi.auth.IdentityGrant;
import io.zookit.spi.auth.IdentityGrantProvider;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Contract test for an {@link IdentityGrant}: it grants identities only to the intended clients. The result must not
 * depend on which unrelated identities a client has, or on their order.
 */
public abstract class IdentityGrantContract {
    @RegisterExtension
    static final TimeLimitedContract RULES = TimeLimitedContract.within(Duration.ofMinutes(1));

    private static final Id STRANGER = new Id("ip", "127.0.0.1");

    private final StartedPlugins living = new StartedPlugins();

    /** Constructor for subclasses. */
    protected IdentityGrantContract() {}

    /** Returns the provider of the grant. */
    protected abstract IdentityGrantProvider provider();

    /** Returns the settings of the grant by name. Omitted settings have their defaults. */
    protected abstract Map<String, String> settings();

    /** Returns at least one identity that receives a grant. Each must be sufficient on its own. */
    protected abstract List<Id> favoured();

    /** Returns at least one similar identity that receives no grant. */
    protected abstract List<Id> others();

    private IdentityGrant newGrant() {
        return living.start(PluginUnderTest.create(provider(), settings()));
    }

    @AfterEach
    @Remedy("Let close() release the plugin's resources without throwing.")
    void closeGrants() {
        living.close();
    }

    @Test
    @Remedy("List the provider in META-INF/services, and do not override kind().")
    void theProviderIsFoundAndIsChosenAmongTheSchemes() {
        assertEquals(PluginKind.AUTH, provider().kind());
        assertTrue(
                ServiceLoader.load(IdentityGrantProvider.class).stream()
                        .anyMatch(found -> found.type() == provider().getClass()),
                "META-INF/services does not name the provider");
    }

    @Test
    @Remedy("In grant(), recognize each identity of favoured() anywhere in the list, or correct the sample.")
    void theIntendedClientsReceiveAGrant() {
        IdentityGrant grant = newGrant();
        assertFalse(favoured().isEmpty(), "samples of clients that are granted an identity");
        for (Id identity : favoured()) {
            List<Id> granted = grant.grant(List.of(identity));
            assertFalse(granted.isEmpty(), () -> "nothing for " + identity);
            assertEquals(granted, grant.grant(List.of(STRANGER, identity)), "after another identity");
            assertEquals(granted, grant.grant(List.of(identity, STRANGER)), "before another identity");
            assertEquals(granted, newGrant().grant(List.of(identity)), "in another instance");
        }
    }

    @Test
    @Remedy("Return false from reloadable(), or do not implement Lifecycle.")
    void aReloadableGrantHasNoLifecycle() {
        assertFalse(provider().reloadable() && newGrant() instanceof Lifecycle, "a replaced grant is not closed");
    }

    @Test
    @Remedy("In grant(), return an empty list unless an identity qualifies, or correct the sample in others().")
    void otherClientsReceiveNoGrant() {
        IdentityGrant grant = newGrant();
        assertFalse(others().isEmpty(), "samples of clients that are granted no identity");
        List<Id> all = new ArrayList<>(List.of(STRANGER));
        assertEquals(List.of(), grant.grant(List.of()));
        for (Id identity : others()) {
            assertEquals(List.of(), grant.grant(List.of(identity)), identity::toString);
            all.add(identity);
        }
        assertEquals(List.of(), grant.grant(all), "for " + all);
    }
}
