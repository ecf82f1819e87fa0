package io.zookit.pipeline.member.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MemberAttributesTest {
    private final List<Map<String, String>> published = new ArrayList<>();
    private final MemberAttributes attributes = new MemberAttributes(published::add);

    @Test
    void allAttributesArePublishedOnceTheConsensusRunsAndOnEachChange() {
        attributes.put("a", "1");
        assertEquals(List.of(), published);

        attributes.reported(List.of());
        attributes.reported(List.of());
        attributes.put("a", "1");
        attributes.put("b", "2");
        assertEquals(List.of(Map.of("a", "1"), Map.of("a", "1", "b", "2")), published);
    }
}
