package com.example.shop;

import io.zookit.config.Config;
import io.zookit.kernel.PluginSource;
import io.zookit.server.ZookitServer;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.zookeeper.ZooKeeper;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/** Runs an embedded server, and a client of that server or of the configured one. */
@SpringBootApplication
public class Shop {
    public static void main(String[] args) {
        ZookitServer server = SpringApplication.run(Shop.class, args).getBean(ZookitServer.class);
        System.out.println("clients on " + server.connectString());
        server.awaitStop();
    }

    @Bean
    ZookitServer server() {
        Config config = Config.builder()
                .dataDir(Path.of("data"))
                .set("clientPortAddress", "127.0.0.1")
                .build();
        return ZookitServer.start(config, PluginSource.services(Shop.class.getClassLoader()));
    }

    @Bean
    ZooKeeper client(Environment environment, ZookitServer server) throws IOException {
        String servers = environment.getProperty("zookeeper.connect-string", server.connectString());
        return new ZooKeeper(servers, 30_000, event -> {});
    }
}
