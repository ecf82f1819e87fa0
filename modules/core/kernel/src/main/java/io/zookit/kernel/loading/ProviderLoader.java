package io.zookit.kernel.loading;

import io.zookit.config.Problem;
import io.zookit.spi.PluginProvider;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Instantiates the providers of a class loader or module layer and queries their ids. This is the first point at which
 * a plugin's own code runs.
 */
public final class ProviderLoader {
    private static final int FAILURES_MAX = 20;

    private static final int CAUSES_MAX = 20;

    private final List<DiscoveredPlugin> candidates = new ArrayList<>();
    private final List<Problem> problems;
    /** The prefix of messages about a provider that cannot be instantiated. */
    private final String where;

    private ProviderLoader(List<Problem> problems, String where) {
        this.problems = problems;
        this.where = where;
    }

    /** Returns the plugins in the class loader of one plugin directory, excluding services of its parents. */
    public static List<DiscoveredPlugin> of(PluginCode code, String place, List<Problem> problems) {
        ProviderLoader services = new ProviderLoader(problems, place + ": ");
        for (ProviderKinds kind : ProviderKinds.values()) {
            services.addAll(
                    kind, code.services(kind.service()), type -> type.getClassLoader() == code.loader(), type -> place);
        }
        return services.candidates;
    }

    /** Returns the plugins among an application's own dependencies. */
    public static List<DiscoveredPlugin> ofApplication(ClassLoader loader, List<Problem> problems) {
        ProviderLoader services = new ProviderLoader(problems, "");
        for (ProviderKinds kind : ProviderKinds.values()) {
            services.addAll(
                    kind, ServiceLoader.load(kind.service(), loader), type -> true, ProviderLoader::placeInApplication);
        }
        return services.candidates;
    }

    /** Returns the plugins in an application's layer and its parents. */
    public static List<DiscoveredPlugin> ofApplication(ModuleLayer layer, List<Problem> problems) {
        ProviderLoader services = new ProviderLoader(problems, "");
        for (ProviderKinds kind : ProviderKinds.values()) {
            services.addAll(
                    kind, ServiceLoader.load(layer, kind.service()), type -> true, ProviderLoader::placeInApplication);
        }
        return services.candidates;
    }

    /** Returns the plugins whose providers an application has instantiated itself. */
    public static List<DiscoveredPlugin> ofInstances(List<PluginProvider<?>> providers, List<Problem> problems) {
        ProviderLoader services = new ProviderLoader(problems, "");
        for (PluginProvider<?> provider : providers) {
            ProviderKinds.ofProvider(provider)
                    .ifPresentOrElse(
                            kind -> services.add(kind, provider, "given by the application"),
                            () -> problems.add(Problem.error(provider.getClass().getName()
                                    + " implements none of the provider interfaces. Implement"
                                    + " the interface for the plugin's kind.")));
        }
        return services.candidates;
    }

    private static String placeInApplication(Class<?> type) {
        return type.getModule().isNamed() ? "module path" : "class path";
    }

    private <T extends PluginProvider<?>> void addAll(
            ProviderKinds kind, ServiceLoader<T> loader, Predicate<Class<?>> wanted, Function<Class<?>, String> place) {
        Iterator<ServiceLoader.Provider<T>> found = loader.stream().iterator();
        String current = kind.service().getSimpleName();
        // Continue after a broken provider so that the remaining providers are still found. The number of failures is
        // limited in case the same failure repeats forever.
        for (int failures = 0; failures < FAILURES_MAX; failures++) {
            try {
                while (found.hasNext()) {
                    ServiceLoader.Provider<T> next = found.next();
                    current = next.type().getName();
                    if (wanted.test(next.type())) {
                        add(kind, next.get(), place.apply(next.type()));
                    }
                }
                return;
            } catch (ServiceConfigurationError | LinkageError broken) {
                Throwable root = rootOf(broken);
                // The class that is too new may not be the provider.
                String type = root instanceof UnsupportedClassVersionError tooNew
                        ? ClassVersionErrors.className(tooNew)
                        : current;
                String reason = ClassVersionErrors.newerJava(root.getMessage())
                        .orElse("cannot be created: " + root
                                + ". A jar is missing or is incompatible with the others.");
                problems.add(Problem.error(where + type + " " + reason));
            }
        }
    }

    private void add(ProviderKinds kind, PluginProvider<?> provider, String place) {
        String type = provider.getClass().getName();
        try {
            String id = provider.id();
            if (!PluginName.isId(id)) {
                problems.add(Problem.error(place + ": the id \"" + id + "\" of " + type
                        + " is malformed. An id is made of lower case letters, digits and dashes."));
            } else if (provider.kind() != kind.kind()) {
                problems.add(Problem.error(place + ": " + type + " declares the plugin kind "
                        + provider.kind().word() + ", but is registered as a provider for "
                        + kind.kind().word() + "."));
            } else {
                candidates.add(new DiscoveredPlugin(new PluginName(kind.kind(), id), provider, place));
            }
        } catch (RuntimeException | Error broken) {
            problems.add(Problem.error(place + ": " + type + " failed to return its id: " + broken));
        }
    }

    private static Throwable rootOf(Throwable broken) {
        Throwable root = broken;
        // The bound guards against a cyclic chain of causes.
        for (int depth = 0; depth < CAUSES_MAX && root.getCause() != null; depth++) {
            root = root.getCause();
        }
        return root;
    }
}
