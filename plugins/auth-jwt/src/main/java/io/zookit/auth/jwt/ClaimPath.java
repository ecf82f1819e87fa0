package io.zookit.auth.jwt;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds a claim by a name in which dots separate nested objects. The name of a claim may itself contain dots. */
final class ClaimPath {
    private ClaimPath() {}

    /** Returns the value, or {@code null} if there is none. At each level, the longest matching name takes precedence. */
    static @Nullable Object find(Map<?, ?> claims, String path) {
        if (claims.containsKey(path)) {
            return claims.get(path);
        }
        for (int dot = path.lastIndexOf('.'); dot > 0; dot = path.lastIndexOf('.', dot - 1)) {
            Object value = claims.get(path.substring(0, dot)) instanceof Map<?, ?> nested
                    ? find(nested, path.substring(dot + 1))
                    : null;
            if (value != null) {
                return value;
            }
        }
        return null;
    }
}
