package io.zookit.assembly.security;

import io.zookit.assembly.fixture.HttpPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the HTTP routes of a server, so that no test of their access control misses a new one. */
final class HttpRoutes {
    private HttpRoutes() {}

    /** Returns the commands that the server lists, the path literals in the sources, and the cases of the console's dispatchers. */
    static Set<String> discover(int adminPort) throws IOException {
        Set<String> routes = matches(
                        "href=\"([^\"]+)\"",
                        HttpPage.get(adminPort, "/commands").body())
                .collect(Collectors.toCollection(TreeSet::new));
        // The path of the index is the default of a key, so it is not in the sources below.
        routes.add("/commands");
        for (String module :
                List.of("modules/lib/http", "plugins/admin", "plugins/metrics-prometheus", "plugins/console")) {
            matches("\"(/[\\w-]+)\"", sources(module, "(?!HistoryPages).*\\.java"))
                    .forEach(routes::add);
        }
        matches("PATH \\+ \"(/[\\w-]+)\"", sources("plugins/admin", "HistoryPages\\.java"))
                .forEach(name -> routes.add("/history" + name));
        matches("case (\"[^>]+)->", sources("plugins/console", "(QueryHandler|UpdateHandler|ConsolePages)\\.java"))
                .flatMap(labels -> matches("\"([^\"]+)\"", labels))
                .forEach(name -> routes.add("/console/api/" + name));
        return routes;
    }

    static Stream<String> matches(String regex, String text) {
        return Pattern.compile(regex).matcher(text).results().map(match -> match.group(1));
    }

    private static String sources(String module, String fileNames) throws IOException {
        StringBuilder text = new StringBuilder();
        try (Stream<Path> files = Files.walk(Path.of("../..", module, "src/main/java"))) {
            for (Path file : files.filter(each -> each.getFileName().toString().matches(fileNames))
                    .toList()) {
                text.append(Files.readString(file));
            }
        }
        return text.toString();
    }
}
