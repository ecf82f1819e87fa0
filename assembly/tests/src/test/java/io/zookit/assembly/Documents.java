package io.zookit.assembly;

import java.util.List;
import java.util.Map;

/** Reads values from a parsed YAML or JSON document. */
final class Documents {
    private Documents() {}

    @SuppressWarnings("unchecked") // All keys in these documents are strings.
    static Map<String, Object> map(Object yaml) {
        return (Map<String, Object>) yaml;
    }

    /** Returns the value at a path of keys. A number in the path is a list index. */
    static Object at(Object yaml, Object... path) {
        Object here = yaml;
        for (Object step : path) {
            here = step instanceof Integer place
                    ? ((List<?>) here).get(place)
                    : map(here).get(step);
            if (here == null) {
                throw new AssertionError("no " + step + " in " + yaml);
            }
        }
        return here;
    }

    static String text(Object yaml, Object... path) {
        return at(yaml, path).toString();
    }

    static List<Map<String, Object>> list(Object yaml, Object... path) {
        return ((List<?>) at(yaml, path)).stream().map(Documents::map).toList();
    }
}
