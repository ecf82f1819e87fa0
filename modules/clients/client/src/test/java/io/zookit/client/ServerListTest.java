package io.zookit.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.client.ServerList.Server;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ServerListTest {
    @Test
    void commonFormsOfServerAddressesAreAccepted() {
        ServerList list = parse(" a:1 , b, [::1]:3,::2 ,10.0.0.1:4/app/x");
        assertEquals(
                Set.of(
                        new Server("a", 1),
                        new Server("b", 2181),
                        new Server("::1", 3),
                        new Server("::2", 2181),
                        new Server("10.0.0.1", 4)),
                Set.copyOf(list.servers()));
        assertEquals("/app/x", list.chroot());
    }

    @Test
    void pathsMoveBelowTheChrootAndBack() {
        ServerList list = parse("a/app");
        for (String path : List.of("/", "/x", "/x/y")) {
            assertEquals(path, list.toClient(list.toServer(path)));
        }
        assertEquals("/app", list.toServer("/"));
        assertEquals("/application", list.toClient("/application"), "a neighbour with a longer name is no part of it");
        assertEquals("", parse("a/").chroot());
    }

    @Test
    void errorNamesTheInvalidInput() {
        for (String wrong : List.of("a:b", "a:0", "a:70000", ",", "a/x//y", ":1", "[::1", "[]:1", "[]", "[", "a]:1")) {
            String message = assertThrows(IllegalArgumentException.class, () -> parse(wrong))
                    .getMessage();
            assertTrue(message.contains(wrong), message);
        }
    }

    private static ServerList parse(String text) {
        return ServerList.parse(text, new Random(1));
    }
}
