package io.zookit.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.wire.ControlRequest;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.MemberQuery;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LoadQueriesTest {
    private static final Map<Long, String> RESULTS = Map.of(
            MemberQuery.CONNECTED_SERVER,
            "{'members':[{'id':1},{'id':2},{'id':3}]}",
            1L,
            "{'subtrees_by_requests_per_second':[{'name':'/a','value':50},{'name':'/a/x','value':50},{'name':'/b','value':1}],'paths_by_children':[{'name':'/a','value':2}]}",
            2L,
            "{'subtrees_by_requests_per_second':[{'name':'/a','value':40},{'name':'/a/y','value':40},{'name':'/b','value':30},{'name':'/b/z','value':30}],'paths_by_children':[{'name':'/a','value':2}]}",
            3L,
            "{'error':'it is down'}");

    @Test
    void loadsAreAddedBeforeSubtreesAreOmitted() throws InterruptedException {
        Fields top = new LoadQueries(LoadQueriesTest::respond).top(10);

        assertEquals(
                List.of("/a 90.0", "/a/x 50.0", "/a/y 40.0", "/b/z 30.0"),
                entries(top, "subtrees_by_requests_per_second"));
        assertEquals(List.of("/a 2.0"), entries(top, "paths_by_children"));
        assertEquals(List.of(Map.of("member", 3L, "reason", "it is down")), top.list("missing"));
    }

    private static List<String> entries(Fields top, String ranking) {
        return top.rows(ranking).stream()
                .map(row -> row.text("name") + " " + row.text("value"))
                .toList();
    }

    /** Uses the server id as the id of a query. */
    private static JuteReader respond(int action, long argument, byte[] payload) {
        JuteWriter response = new JuteWriter(64);
        if (action == ControlRequest.QUERY) {
            response.writeLong(argument);
        } else {
            response.writeString(RESULTS.get(argument).replace("'", "\""));
        }
        return JuteReader.of(response.toByteArray());
    }
}
