package io.zookit.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.config.Config;
import java.util.List;
import org.junit.jupiter.api.Test;

class SharedKeysTest {
    /** Members of earlier releases compare this text. */
    @Test
    void aSetListsItsSortedNames() {
        assertEquals(List.of("[a,b]"), SharedKeys.set(List.of("b", "a")));
    }

    @Test
    void aDisabledDigestSchemeIsOmitted() {
        List<String> schemes = List.of("digest", "world");
        assertEquals(schemes, SharedKeys.enabledSchemes(Config.builder().build(), schemes));
        String key = "DigestAuthenticationProvider.enabled";
        assertEquals(
                schemes,
                SharedKeys.enabledSchemes(Config.builder().set(key, true).build(), schemes));
        assertEquals(
                List.of("world"),
                SharedKeys.enabledSchemes(Config.builder().set(key, false).build(), schemes));
    }

    @Test
    void anyNamesFitIntoOneValueOfAMemberAttribute() {
        for (String name : List.of("my scheme", "x".repeat(300))) {
            List<String> value = SharedKeys.set(List.of(name, "world"));
            assertTrue(value.get(0).matches("\\S{1,256}"), value::toString);
            assertEquals(value, SharedKeys.set(List.of("world", name)));
            assertNotEquals(value, SharedKeys.set(List.of(name + "2", "world")));
        }
    }
}
