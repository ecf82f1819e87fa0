package io.zookit.maven;

import java.util.List;

/**
 * A plugin to resolve.
 *
 * @param line its line number in the list
 * @param name the name of its directory
 * @param coordinates {@code group:artifact:version}
 */
record ListedArtifact(String line, String name, String coordinates) {
    /** Parses the output of {@code zkAssemble.sh --print-artifacts}, which may include messages of the JVM. */
    static List<ListedArtifact> parse(String output) {
        return output.lines()
                .filter(line -> line.startsWith("artifact "))
                .map(line -> line.split(" ", -1))
                .map(words -> new ListedArtifact(words[1], words[2], words[3]))
                .toList();
    }
}
