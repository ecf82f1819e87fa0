package io.zookit.monitoring.admin;

import java.util.Map;

/**
 * What a process knows of itself without asking files. Configuration and properties are empty for a command that does not show them.
 *
 * @param startConfiguration the lines it was started with, without secrets
 * @param properties the properties of its Java, without secrets
 * @param clientAddress where clients connect, {@code host:port}
 * @param securePort the port for clients by TLS alone; -1 for none
 */
public record ProcessFacts(
        String startConfiguration, Map<String, String> properties, String clientAddress, int securePort) {}
