package io.zookit.differential;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Compares how both servers interpret the same configuration files, value by value. To run it manually on the
 * {@code .cfg} files of a directory:
 *
 * <pre>java -cp (the test class path) io.zookit.differential.SettingsComparison DIRECTORY</pre>
 */
final class SettingsComparison {
    /** One value that differs, or a file that only one of the servers accepts. */
    record Differing(String file, String key, String ours, String theirs) {}

    private SettingsComparison() {}

    /** Prints the differences. */
    public static void main(String[] args) throws IOException, InterruptedException {
        compare(Path.of(args[0])).forEach(System.out::println);
    }

    /** Compares all files of a directory. */
    static List<Differing> compare(Path directory) throws IOException, InterruptedException {
        List<Differing> differing = new ArrayList<>();
        new TreeMap<>(ApacheSettingsMain.run(directory))
                .forEach((file, theirs) ->
                        differing.addAll(compare(new ZookitSettings(directory.resolve(file)), file, theirs)));
        return differing;
    }

    private static List<Differing> compare(ZookitSettings own, String file, Map<String, String> theirs) {
        String refused = ApacheSettings.REFUSED;
        List<String> refusals = own.refusals();
        if (theirs.containsKey(refused)) {
            return refusals.isEmpty() ? List.of(new Differing(file, refused, "", theirs.get(refused))) : List.of();
        }
        if (!refusals.isEmpty()) {
            return List.of(new Differing(file, refused, refusals.toString(), ""));
        }
        List<Differing> differing = new ArrayList<>();
        new TreeMap<>(theirs).forEach((key, value) -> {
            String ours = own.value(key);
            if (!ours.equals(value)) {
                differing.add(new Differing(file, key, ours, value));
            }
        });
        return differing;
    }
}
