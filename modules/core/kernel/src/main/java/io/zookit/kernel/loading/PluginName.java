package io.zookit.kernel.loading;

import io.zookit.spi.PluginKind;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The unique name of a plugin, such as {@code storage/mapdb}.
 *
 * @param kind the kind of plugin
 * @param id the name within that kind
 */
public record PluginName(PluginKind kind, String id) {
    private static final Pattern ID = Pattern.compile("[a-z0-9]+(-[a-z0-9]+)*");

    /** Returns whether an id has the form that the SPI requires: lowercase letters, digits and dashes. */
    static boolean isId(String id) {
        return ID.matcher(id).matches();
    }

    /** Returns the configuration key of one of the plugin's settings. */
    public String key(String setting) {
        return kind.word() + "." + id + "." + setting;
    }

    @Override
    public String toString() {
        return kind.word() + "/" + id;
    }

    // Implemented by hand: the first call of a generated record method adds 20 ms or more to startup.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof PluginName that && kind == that.kind && id.equals(that.id);
    }

    @Override
    public int hashCode() {
        return 31 * kind.hashCode() + id.hashCode();
    }
}
