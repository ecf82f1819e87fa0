package io.zookit.wire;

import java.lang.module.ModuleDescriptor;
import java.util.Optional;

/** The Zookit version that servers and tools report. */
public final class ProductVersion {
    private ProductVersion() {}

    /** Returns the module's version. On the class path it is a constant, because the manifest may be an application's. */
    public static String get() {
        return Optional.ofNullable(ProductVersion.class.getModule().getDescriptor())
                .flatMap(ModuleDescriptor::rawVersion)
                .orElse("2.1.0");
    }
}
