package io.zookit.pipeline.member.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.zookit.pipeline.member.state.MemberAttributes;
import io.zookit.spi.consensus.MemberReport;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SharedSettingsTest {
    private final MemberAttributes attributes = new MemberAttributes(published -> {});

    /** The first value is in use, and the others are accepted. */
    @ParameterizedTest
    @CsvSource({
        "a, a, true",
        "a, b, false",
        "a, a b, true",
        "a b, b a, true",
        "b a, b, true",
        "a, b a, false",
        "a b, b, false"
    })
    void eachMemberMustAcceptWhatTheOtherUses(String own, String other, boolean agree) {
        SharedSettings settings = new SharedSettings(Map.of("secret", List.of(own.split(" "))), attributes);

        attributes.reported(List.of(new MemberReport(2, true, true, Map.of("shared.secret", other))));

        assertEquals(agree ? null : "secret (server 2)", settings.differences());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "[ip,x509] | [ip] | ; a TLS client port enables the scheme x509, so add it to plugin.auth on members without one",
                "[x509] | [sasl,x509] | ; a JAAS file enables the scheme sasl, so add it to plugin.auth on members without one",
                "[x509] | [my-sasl,x509] | ''"
            })
    void aSchemeThatAnotherKeyEnablesIsNamedWithThatCause(String own, String other, String cause) {
        SharedSettings settings = new SharedSettings(Map.of("plugin.auth", List.of(own)), attributes);

        attributes.reported(List.of(new MemberReport(2, true, true, Map.of("shared.plugin.auth", other))));

        assertEquals("plugin.auth (server 2)" + cause, settings.differences());
    }

    @Test
    void membersThatAreDownOrPublishNothingAreNotCompared() {
        SharedSettings settings = new SharedSettings(Map.of("skipACL", List.of("false")), attributes);

        attributes.reported(List.of(
                new MemberReport(1, true, true, attributes.own()),
                new MemberReport(2, true, false, Map.of("shared.skipACL", "true")),
                new MemberReport(3, true, true, Map.of())));

        assertNull(settings.differences());
    }
}
