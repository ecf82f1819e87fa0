package com.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.testserver.ZookitTestServer;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

@SpringBootTest
@DirtiesContext
class ShopTest {
    static final ZookitTestServer server = new ZookitTestServer();

    @DynamicPropertySource
    static void connect(DynamicPropertyRegistry properties) {
        properties.add("zookeeper.connect-string", server::connectString);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void reachesTheServer(@Autowired ZooKeeper client) throws Exception {
        assertEquals(1, client.getChildren("/", false).size());
    }
}
