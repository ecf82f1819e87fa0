package io.zookit.kernel.isolation;

import io.zookit.spi.PluginProvider;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.storage.Storage;
import io.zookit.storagehost.guard.GuardedStorage;
import java.util.function.Supplier;

/**
 * Sets the thread's context class loader to a plugin's class loader while the plugin's code runs.
 * {@code ServiceLoader.load(type)}, {@code DriverManager}, JNDI, the XML factories and many libraries use the context
 * class loader, and the server's own loader cannot see plugin classes.
 */
public record ContextLoader(ClassLoader loader) {

    /** Returns the instance for a provider's class loader. */
    public static ContextLoader of(PluginProvider<?> provider) {
        return new ContextLoader(provider.getClass().getClassLoader());
    }

    /** Runs plugin code with the plugin's context class loader. */
    public <T> T call(Supplier<T> code) {
        ClassLoader before = enter();
        try {
            return code.get();
        } finally {
            leave(before);
        }
    }

    /**
     * Creates the plugin instance.
     *
     * @param code calls the provider
     * @return the instance; a storage or authentication scheme that has its own class loader is wrapped so that calls
     *     from server threads set the context class loader
     */
    public Object make(Supplier<?> code) {
        Object product = call(code);
        if (loader == ContextLoader.class.getClassLoader()) {
            return product;
        }
        if (product instanceof Storage storage) {
            return new GuardedStorage(storage, loader);
        }
        return product instanceof AuthScheme scheme ? new IsolatedScheme(scheme, this) : product;
    }

    /**
     * Sets the context class loader of the current thread to the plugin's loader.
     *
     * @return the previous loader, to pass to {@link #leave}; the two calls cost two memory writes and no allocation
     */
    public ClassLoader enter() {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        return before;
    }

    /** Restores the previous context class loader of the current thread. */
    public static void leave(ClassLoader before) {
        Thread.currentThread().setContextClassLoader(before);
    }
}
