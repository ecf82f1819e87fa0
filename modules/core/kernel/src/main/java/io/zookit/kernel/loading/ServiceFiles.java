package io.zookit.kernel.loading;

import io.zookit.model.TextFiles;
import java.io.IOException;
import java.io.InputStream;
import java.lang.module.ModuleDescriptor.Provides;
import java.lang.module.ModuleReader;
import java.lang.module.ModuleReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Compares the providers in a plugin's module descriptor with those listed under {@code META-INF/services}. The
 * descriptor applies on the module path and the files apply on the class path of an embedding application, so both must
 * list the same providers.
 */
public final class ServiceFiles {
    private static final String DIRECTORY = "META-INF/services/";

    private ServiceFiles() {}

    /**
     * Returns one line for each difference.
     *
     * @throws IOException if the module's jar cannot be read
     */
    public static List<String> differences(ModuleReference module) throws IOException {
        List<String> differences = new ArrayList<>();
        if (module.descriptor().isAutomatic()) {
            return differences;
        }
        try (ModuleReader reader = module.open()) {
            for (ProviderKinds kind : ProviderKinds.values()) {
                String service = kind.service().getName();
                Set<String> provided = new TreeSet<>();
                for (Provides provides : module.descriptor().provides()) {
                    if (provides.service().equals(service)) {
                        provided.addAll(provides.providers());
                    }
                }
                Set<String> listed = listed(reader, service);
                if (!provided.equals(listed)) {
                    differences.add("module " + module.descriptor().name() + " provides " + provided + " for " + service
                            + ", but " + DIRECTORY + " in " + PluginDirectory.fileName(module) + " lists " + listed
                            + ". Make them equal.");
                }
            }
        }
        return differences;
    }

    private static Set<String> listed(ModuleReader reader, String service) throws IOException {
        Set<String> listed = new TreeSet<>();
        Optional<InputStream> file = reader.open(DIRECTORY + service);
        if (file.isPresent()) {
            TextFiles.read(file.get())
                    .lines()
                    .forEach(line -> listed.add(line.replaceFirst("#.*", "").trim()));
        }
        listed.remove("");
        return listed;
    }
}
