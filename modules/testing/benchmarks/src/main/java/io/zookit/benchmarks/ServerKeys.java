package io.zookit.benchmarks;

import io.zookit.benchmarks.ClientWorkloadProvider.TlsEngines;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A CA and one RSA certificate, which all servers and clients of a benchmark share.
 *
 * @param keyStore the key and its chain, in PKCS12
 * @param authority the CA's certificate, in PEM
 * @param engines the driver's engines
 */
record ServerKeys(Path keyStore, Path authority, TlsEngines engines) {
    static final String PASSWORD = "changeit";

    /** Loads the keys in a directory, after generating them if an earlier run has not. */
    static ServerKeys in(Path parent) throws IOException, InterruptedException {
        Path directory = Files.createDirectories(parent.resolve("tls")).toAbsolutePath();
        Path keyStore = directory.resolve("keys.p12");
        if (!Files.exists(keyStore)) {
            Files.deleteIfExists(directory.resolve("new.p12"));
            String generate = "-genkeypair -keyalg RSA -keysize 2048 -validity 3650 ";
            keytool(directory, generate + "-alias ca -dname CN=authority -ext bc:c");
            keytool(
                    directory,
                    generate + "-alias own -dname CN=benchmark -signer ca -ext san=ip:127.0.0.1,dns:localhost");
            keytool(directory, "-exportcert -rfc -alias ca -file ca.pem");
            keytool(directory, "-delete -alias ca");
            Files.move(directory.resolve("new.p12"), keyStore);
        }
        return new ServerKeys(
                keyStore, directory.resolve("ca.pem"), ClientLoad.provider().tls(keyStore, PASSWORD));
    }

    private static void keytool(Path directory, String arguments) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of(JavaProgram.running().program("keytool").toString()));
        command.addAll(List.of((arguments + " -keystore new.p12 -storepass " + PASSWORD).split(" ", -1)));
        Process keytool = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (keytool.waitFor() != 0) {
            throw new IOException("keytool failed: " + output);
        }
    }

    /** Returns the security settings of the production configuration, with the two that ZooKeeper needs for them. */
    Map<String, String> serverSettings() {
        Map<String, String> settings = stores("ssl.");
        settings.putAll(stores("ssl.quorum."));
        settings.put("sslQuorum", "true");
        settings.put("ssl.sslProvider", "OPENSSL");
        settings.put("enforce.auth.enabled", "true");
        settings.put("enforce.auth.schemes", "x509");
        settings.put("serverCnxnFactory", "org.apache.zookeeper.server.NettyServerCnxnFactory");
        settings.put("authProvider.x509", "org.apache.zookeeper.server.auth.X509AuthenticationProvider");
        return settings;
    }

    /** Returns the properties of Apache's client. */
    Map<String, String> clientProperties() {
        Map<String, String> properties = stores("zookeeper.ssl.");
        properties.put("zookeeper.client.secure", "true");
        properties.put("zookeeper.clientCnxnSocket", "org.apache.zookeeper.ClientCnxnSocketNetty");
        return properties;
    }

    private Map<String, String> stores(String prefix) {
        return new TreeMap<>(Map.of(
                prefix + "keyStore.location",
                keyStore.toString(),
                prefix + "keyStore.password",
                PASSWORD,
                prefix + "trustStore.location",
                authority.toString()));
    }
}
