package io.zookit.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.config.keys.Key;
import io.zookit.config.keys.KeyCatalogue;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rules about the names of configuration keys in the source code. */
class ConfigKeyRulesTest {
    private static final Set<String> KEYS = KeyCatalogue.groups().values().stream()
            .flatMap(List::stream)
            .map(Key::name)
            .collect(Collectors.toSet());

    /** Matches a comment, a character literal or a string literal, whose content is group 1. */
    private static final Pattern TOKEN =
            Pattern.compile("//[^\\n]*|/\\*(?s:.*?)\\*/|'(?:[^'\\\\]|\\\\.)'|\"((?:[^\"\\\\\\n]++|\\\\.)*+)\"");

    /** The files that spell the name of a key without reading the key. */
    private static final Set<String> OTHER_MEANING = Set.of(
            // The output of the command conf has fields with the names of keys.
            "server/ServerRuntimeInfo.java",
            "monitoring/ServerCommands.java",
            // This edits the lines of a file, and reads no setting.
            "consensus-zab/MembershipFiles.java",
            // The name of a marker file.
            "storage-host/LostLog.java");

    /**
     * Reason: classes that spell a key separately come to interpret it differently. The modules that see the constants
     * in {@code io.zookit.config.keys} must use them. Any other module, such as a plugin, may spell a key in one class.
     */
    @Test
    @Tag("slow")
    void aKeyIsSpelledInOneClass() {
        SourceTree tree = SourceTree.here();
        Set<String> seeConstants = new HashSet<>(Set.of("io.zookit.config"));
        tree.module("config").descriptor().exports().forEach(exports -> seeConstants.addAll(exports.targets()));
        Map<String, Set<String>> filesByKey = new TreeMap<>();
        Set<String> obsolete = new TreeSet<>(OTHER_MEANING);
        for (SourceModule module : tree.all()) {
            if (module.group().equals("testing")) {
                continue;
            }
            String scope = seeConstants.contains(module.descriptor().name()) ? "config" : module.name();
            for (Path source : module.sources()) {
                String file = module.name() + "/" + source.getFileName();
                for (String key : keysIn(SourceTree.textOf(source))) {
                    if (OTHER_MEANING.contains(file)) {
                        obsolete.remove(file);
                    } else {
                        filesByKey
                                .computeIfAbsent(scope + ": " + key, absent -> new TreeSet<>())
                                .add(file);
                    }
                }
            }
        }
        filesByKey.values().removeIf(files -> files.size() == 1);
        assertEquals(Map.of(), filesByKey, "These keys are spelled in several classes");
        assertEquals(Set.of(), obsolete, "These files no longer need an exception");
    }

    @Test
    void onlyAWholeLiteralCountsAsAKey() {
        String code = """
                // "dataDir"
                /** "clientPort" */
                log('"', "tickTime", "set \\"snapCount\\"", "http://host", "server.N", "initLimit is not set");
                """;
        assertEquals(Set.of("tickTime", "server.N"), keysIn(code));
    }

    private static Set<String> keysIn(String code) {
        return TOKEN.matcher(code)
                .results()
                .map(token -> token.group(1))
                .filter(KEYS::contains)
                .collect(Collectors.toSet());
    }
}
