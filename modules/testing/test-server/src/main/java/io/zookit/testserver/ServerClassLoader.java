package io.zookit.testserver;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Loads the server and its libraries from the jars that are nested in this module's jar. It shares only the JDK with
 * the application. The jars are read into memory, so there are no temporary files to clean up. It also implements
 * {@link Function} to map a logger name to the application's logger. Thread-safe.
 */
final class ServerClassLoader extends ClassLoader implements Function<String, System.Logger> {
    private static final String BUNDLE = "/META-INF/zookit/";
    private static final String LOGGING = "io.zookit.testserver.logging.";

    static {
        registerAsParallelCapable();
    }

    /**
     * The contents of each resource, by name. Several jars can contain a resource with the same name, such as a file in
     * {@code META-INF/services}.
     */
    private final Map<String, List<Supplier<byte[]>>> resources = new HashMap<>();

    ServerClassLoader() {
        super("zookit-test-server", getPlatformClassLoader());
        try {
            for (String jar : new String(read(BUNDLE + "jars"), UTF_8).strip().split(",", -1)) {
                for (NestedJar.Entry entry : NestedJar.entries(read(BUNDLE + jar))) {
                    add(entry.name(), entry);
                }
            }
            for (String type : List.of("ForwardingProvider", "ForwardingLogger")) {
                String name = classFile(LOGGING + type);
                byte[] bytes = read("/" + name);
                add(name, () -> bytes);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException("Cannot read the server from the jar of zookit-test-server", failure);
        }
        add(
                "META-INF/services/org.slf4j.spi.SLF4JServiceProvider",
                () -> (LOGGING + "ForwardingProvider").getBytes(UTF_8));
    }

    private static byte[] read(String resource) throws IOException {
        try (InputStream in = ServerClassLoader.class.getResourceAsStream(resource)) {
            if (in == null) {
                throw new IOException(resource + " is missing. Use the jar that mvn package builds.");
            }
            return in.readAllBytes();
        }
    }

    private void add(String name, Supplier<byte[]> content) {
        resources.computeIfAbsent(name, absent -> new ArrayList<>(1)).add(content);
    }

    static String classFile(String name) {
        return name.replace('.', '/') + ".class";
    }

    /**
     * Searches the nested jars before delegating to the platform class loader, which could otherwise return the
     * application's copy of a class from the module path.
     */
    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        List<Supplier<byte[]>> bundled = resources.get(classFile(name));
        if (bundled == null) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            if (loaded != null) {
                return loaded;
            }
            byte[] bytes = bundled.get(0).get();
            return defineClass(name, bytes, 0, bytes.length);
        }
    }

    @Override
    protected @Nullable URL findResource(String name) {
        List<Supplier<byte[]>> found = resources.get(name);
        return found == null ? null : url(name, found.get(0));
    }

    @Override
    protected Enumeration<URL> findResources(String name) {
        return Collections.enumeration(resources.getOrDefault(name, List.of()).stream()
                .map(content -> url(name, content))
                .toList());
    }

    private static URL url(String name, Supplier<byte[]> content) {
        URLStreamHandler handler = new URLStreamHandler() {
            @Override
            protected URLConnection openConnection(URL url) {
                return new URLConnection(url) {
                    @Override
                    public void connect() {}

                    @Override
                    public InputStream getInputStream() {
                        return new ByteArrayInputStream(content.get());
                    }
                };
            }
        };
        try {
            return URL.of(new URI("zookit", null, "/" + name, null), handler);
        } catch (MalformedURLException | URISyntaxException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    @Override
    public System.Logger apply(String name) {
        return ApplicationLogger.named(name, ServerClassLoader.class.getClassLoader());
    }
}
