package io.zookit.kernel.loading;

import io.zookit.spi.PluginProvider;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A version of the plugin SPI. A server accepts plugins that were compiled against its own version or an older one.
 *
 * @param major incremented by a release that removes or changes declarations
 * @param minor incremented by a release that only adds declarations
 */
public record SpiVersion(int major, int minor) {
    public static final String MODULE = "io.zookit.spi";
    private static final Pattern FORM = Pattern.compile("(\\d{1,9})(?:\\.(\\d{1,9}))?.*");

    /**
     * Returns the server's SPI version, or empty if it runs from the class path or was built without module versions.
     */
    static Optional<SpiVersion> ofServer() {
        Module spi = PluginProvider.class.getModule();
        return spi.isNamed() ? spi.getDescriptor().rawVersion().flatMap(SpiVersion::of) : Optional.empty();
    }

    /** Parses a module version such as {@code 1.4.2-SNAPSHOT}. */
    public static Optional<SpiVersion> of(String version) {
        Matcher matcher = FORM.matcher(version);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        String minor = matcher.group(2);
        return Optional.of(
                new SpiVersion(Integer.parseInt(matcher.group(1)), minor == null ? 0 : Integer.parseInt(minor)));
    }

    /** Returns whether a plugin compiled against the version {@code plugin} works with this version. */
    boolean accepts(SpiVersion plugin) {
        return plugin.major < major || (plugin.major == major && plugin.minor <= minor);
    }

    /**
     * Returns the error message for an incompatible plugin.
     *
     * @param place the location of the plugin
     * @param plugin the version against which it was compiled
     */
    String refusal(String place, SpiVersion plugin) {
        return place + " was compiled for SPI " + plugin + "; this server has SPI " + this + ". Use a build for " + this
                + " or older, or a newer server.";
    }

    @Override
    public String toString() {
        return major + "." + minor;
    }
}
