package io.zookit.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.zookit.wire.ControlRequest;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.MemberQuery;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SessionQueriesTest {
    private static final String OMITS = "{'error':'" + MemberQuery.omitted("diagnostics") + "'}";
    private static final String DOWN = "{'error':'it is down'}";

    private final List<String> queries = new ArrayList<>();

    @Test
    void theFirstMemberThatRespondsListsAllSessions() throws InterruptedException {
        Fields list = ensemble(OMITS, "{'sessions':[{'session':'0x7'}]}", "{}").list("", 10);

        assertEquals(List.of("1 ALL_SESSIONS", "2 ALL_SESSIONS", "3 OWN_SESSIONS"), queries);
        assertEquals("0x7", list.rows("sessions").get(0).text("session"));
        assertEquals(1, list.rows("missing").size());
    }

    @Test
    void theOmittedModuleIsNamedIfTheOtherMembersAreDown() {
        SessionQueries sessions = ensemble(DOWN, OMITS, DOWN);

        assertEquals(
                "Server 2 cannot respond, because " + MemberQuery.omitted("diagnostics") + ".",
                assertThrows(QueryException.class, () -> sessions.list("", 10)).getMessage());
    }

    private SessionQueries ensemble(String first, String second, String third) {
        Map<Long, String> results = Map.of(
                MemberQuery.CONNECTED_SERVER,
                "{'members':[{'id':1},{'id':2},{'id':3}]}",
                1L,
                first,
                2L,
                second,
                3L,
                third);
        return new SessionQueries((action, server, payload) -> {
            JuteWriter response = new JuteWriter(64);
            if (action == ControlRequest.QUERY) {
                if (server != MemberQuery.CONNECTED_SERVER) {
                    queries.add(server + " "
                            + MemberQuery.read(JuteReader.of(payload)).kind());
                }
                response.writeLong(server);
            } else {
                response.writeString(results.get(server).replace("'", "\""));
            }
            return JuteReader.of(response.toByteArray());
        });
    }
}
