package io.zookit.launchers;

import java.io.File;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Loads the operator's additions to the class path, such as a log encoder, and links them to the server's module layer. The system
 * class loader would link them to its own copy of Logback, which the server does not use.
 */
final class ExtraClassPath extends URLClassLoader {
    static {
        registerAsParallelCapable();
    }

    private final Map<String, Module> modulesByPackage = new ConcurrentHashMap<>();

    ExtraClassPath(String classPath) {
        super(new URL[0], ClassLoader.getPlatformClassLoader());
        for (String entry : classPath.split(File.pathSeparator, -1)) {
            File file = new File(entry);
            try {
                if (!DistributionJars.isBundled(file.getName())) {
                    addURL(file.toURI().toURL());
                }
            } catch (MalformedURLException impossible) {
                throw new IllegalStateException(entry + " is not a file name", impossible);
            }
        }
    }

    void linkTo(ModuleLayer layer) {
        layer.modules().forEach(module -> module.getPackages().forEach(name -> modulesByPackage.put(name, module)));
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        Module module = modulesByPackage.get(name.substring(0, Math.max(0, name.lastIndexOf('.'))));
        Class<?> shared = module == null ? null : Class.forName(module, name);
        return shared == null ? super.findClass(name) : shared;
    }
}
