package io.zookit.wire;

import java.lang.module.ModuleDescriptor;
import java.util.Optional;

/** The Zookit version that servers and tools report. */
public final class ProductVersion {
    private ProductVersion() {}

    /** Returns the version on the module path and on the class path, or {@code development} if the code is not packaged. */
    public static String get() {
        return Optional.ofNullable(ProductVersion.class.getModule().getDescriptor())
                .flatMap(ModuleDescriptor::rawVersion)
                .or(() -> Optional.ofNullable(ProductVersion.class.getPackage().getImplementationVersion()))
                .orElse("development");
    }
}
