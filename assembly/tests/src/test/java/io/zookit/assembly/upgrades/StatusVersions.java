package io.zookit.assembly.upgrades;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.ToolRun;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks the versions of the members in the output of {@code zkTool.sh status}. */
final class StatusVersions {
    private static final Pattern VERSION = Pattern.compile("\\d-zookit-([\\w.-]*\\w)");

    private StatusVersions() {}

    static void assertAre(ToolRun status, Distribution... expected) {
        assertEquals(
                Stream.of(expected).map(Distribution::version).collect(toSet()),
                VERSION.matcher(status.text())
                        .results()
                        .map(found -> found.group(1))
                        .collect(toSet()),
                status::text);
    }
}
