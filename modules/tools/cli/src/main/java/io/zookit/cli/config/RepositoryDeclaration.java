package io.zookit.cli.config;

import java.net.URI;

/** Adds the repository that has Zookit's artifacts to the POM of a generated project. */
final class RepositoryDeclaration {
    private static final String PROPERTIES_END = "    </properties>\n";

    /** With the policy {@code always}, Maven does not remember that an artifact was missing in an earlier build. */
    private static final String DECLARATION = """
                    <!-- The repository with Zookit's artifacts. Override it with -Dzookit.repository=URL. -->
                    <zookit.repository>%s</zookit.repository>
                </properties>

                <repositories>
                    <repository>
                        <id>zookit</id>
                        <url>${zookit.repository}</url>
                        <releases>
                            <updatePolicy>always</updatePolicy>
                        </releases>
                        <snapshots>
                            <updatePolicy>always</updatePolicy>
                        </snapshots>
                    </repository>
                </repositories>
            """;

    private RepositoryDeclaration() {}

    /** Returns the text of a POM with the repository declared after its properties. */
    static String addTo(String pom, URI repository) {
        String text = pom.replace("\r\n", "\n");
        int end = text.indexOf(PROPERTIES_END);
        return text.substring(0, end)
                + DECLARATION.formatted(repository.toASCIIString().replace("&", "&amp;"))
                + text.substring(end + PROPERTIES_END.length());
    }
}
