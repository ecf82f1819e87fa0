package io.zookit.cli.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The names in a new plugin project. That it builds and runs is tested on the distribution. */
class ProjectTemplateTest {
    private static Map<String, byte[]> project(String kind, String id, String group) throws IOException {
        return ProjectTemplate.of(kind, id, group).files(TemplateFiles.of(kind));
    }

    private static String text(Map<String, byte[]> project, String file) {
        assertTrue(project.containsKey(file), () -> file + " is not in " + project.keySet());
        return new String(project.get(file), StandardCharsets.UTF_8);
    }

    @Test
    void everyNameOfTheTemplateBecomesTheNewOne() throws IOException {
        Map<String, byte[]> project = project("storage", "my-store", "org.acme");
        String provider = text(project, "src/main/java/org/acme/zookit/mystore/MyStoreStorageProvider.java");
        assertTrue(provider.contains("package org.acme.zookit.mystore;"), provider);
        assertTrue(provider.contains("return \"my-store\";"), provider);
        assertEquals(
                "org.acme.zookit.mystore.MyStoreStorageProvider",
                text(project, "src/main/resources/META-INF/services/io.zookit.spi.storage.StorageProvider")
                        .strip());
        String pom = text(project, "pom.xml");
        assertTrue(pom.contains("<artifactId>storage-my-store</artifactId>"), pom);
        assertTrue(pom.contains("<relativePath>" + ProjectTemplate.PARENT_POM + "<"), pom);
        project.forEach((name, content) -> {
            String all = name + "\n" + new String(content, StandardCharsets.UTF_8);
            assertFalse(all.toLowerCase(java.util.Locale.ROOT).contains("journal") || all.contains("example"), all);
        });
    }

    @Test
    void genericUseOfTheTemplateNameIsNotReplaced() throws IOException {
        Map<String, byte[]> project = project("auth", "badge", "org.acme");
        String scheme = text(project, "src/main/java/org/acme/zookit/badge/BadgeScheme.java");
        assertTrue(scheme.contains("return \"badge\";") && scheme.contains("byte[] token"), scheme);
    }

    /** The templates of these kinds are made of several folders. */
    @Test
    void aProjectOfEachKindIsCompleteAndRenamed() throws IOException {
        Map<String, String> providers = Map.of(
                "session",
                "io.zookit.spi.session.SessionExpiryProvider",
                "metrics",
                "io.zookit.spi.metrics.MetricsExporterProvider",
                "transport",
                "io.zookit.spi.transport.TransportProvider",
                "authorization",
                "io.zookit.spi.authorization.AuthorizerProvider",
                "auth",
                "io.zookit.spi.auth.AuthSchemeProvider");
        for (Map.Entry<String, String> each : providers.entrySet()) {
            String kind = each.getKey();
            Map<String, byte[]> project = project(kind, "my-own", "org.acme");
            String provider = text(project, "src/main/resources/META-INF/services/" + each.getValue())
                    .strip();
            assertTrue(provider.startsWith("org.acme.zookit.myown.MyOwn"), provider);
            text(project, "src/main/java/" + provider.replace('.', '/') + ".java");
            String module = text(project, "src/main/java/module-info.java");
            assertTrue(module.contains("module org.acme.zookit.myown {") && module.contains(provider), module);
            String pom = text(project, "pom.xml");
            assertTrue(pom.contains("<artifactId>" + kind + "-my-own</artifactId>"), pom);
            assertTrue(pom.contains(kind.equals("auth") ? "scheme for Zookit" : " " + kind + " plugin for"), pom);
            String readme = text(project, "README.md");
            assertTrue(readme.startsWith("# " + kind + "-my-own\n"), readme);
            assertTrue(readme.contains("plugin." + kind + "=") && readme.contains("my-own"), readme);
            project.forEach((name, content) -> {
                String all = name + "\n" + new String(content, StandardCharsets.UTF_8);
                assertFalse(all.contains("com.example") || all.contains("io.zookit." + kind), all);
            });
        }
    }

    @Test
    void javaKeywordIsRejectedAsAPackageName() throws IOException {
        assertTrue(text(project("auth", "new", "org.acme"), "src/main/java/module-info.java")
                .contains("module org.acme.zookit.newauth {"));
    }

    @Test
    void namesThatCannotBeWrittenAreRefused() {
        for (String id : new String[] {"", "My", "1st", "a--b", "a-", "../a", "a b"}) {
            assertThrows(IllegalArgumentException.class, () -> ProjectTemplate.of("auth", id, "org.acme"), id);
        }
        IllegalArgumentException unknown =
                assertThrows(IllegalArgumentException.class, () -> ProjectTemplate.of("consensus", "mine", "org.acme"));
        assertEquals(
                "consensus: expected auth, authorization, metrics, protocol, session, storage or transport",
                unknown.getMessage());
        assertThrows(IllegalArgumentException.class, () -> ProjectTemplate.of("auth", "mine", "org.new"));
        assertThrows(IllegalArgumentException.class, () -> ProjectTemplate.of("auth", "mine", "../x"));
    }
}
