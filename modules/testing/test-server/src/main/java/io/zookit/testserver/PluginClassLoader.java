package io.zookit.testserver;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.Enumeration;
import org.jspecify.annotations.Nullable;

/**
 * Defines the application's plugins and their libraries a second time, so that they implement the server's copy of the SPI.
 * The server and its own libraries cannot see these classes. Thread-safe.
 */
final class PluginClassLoader extends ClassLoader {
    private final ClassLoader application;

    PluginClassLoader(ClassLoader server, ClassLoader application) {
        super("zookit-test-plugins", server);
        this.application = application;
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        try (InputStream file = application.getResourceAsStream(ServerClassLoader.classFile(name))) {
            if (file == null) {
                throw new ClassNotFoundException(name);
            }
            byte[] bytes = file.readAllBytes();
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException unreadable) {
            throw new ClassNotFoundException(name, unreadable);
        }
    }

    @Override
    protected @Nullable URL findResource(String name) {
        return application.getResource(name);
    }

    @Override
    protected Enumeration<URL> findResources(String name) throws IOException {
        return application.getResources(name);
    }
}
