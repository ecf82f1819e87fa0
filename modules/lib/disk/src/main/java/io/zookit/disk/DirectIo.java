package io.zookit.disk;

import java.nio.file.OpenOption;

/** The JDK's option for I/O that bypasses the page cache. */
final class DirectIo {
    static final OpenOption OPTION = find();

    private DirectIo() {}

    /** Uses reflection, because the compiler's warning about a reference to the module {@code jdk.unsupported} cannot be suppressed. */
    private static OpenOption find() {
        try {
            return (OpenOption) Class.forName("com.sun.nio.file.ExtendedOpenOption")
                    .getField("DIRECT")
                    .get(null);
        } catch (ReflectiveOperationException missing) {
            throw new IllegalStateException("This Java runtime lacks the module jdk.unsupported", missing);
        }
    }
}
