package io.zookit.simulator.mistake;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;

/**
 * The classes of some modules anew, some of them edited: a simulation that is loaded by this runs servers with the mistake. Modules that know
 * nothing of the edited one stay shared, so that their code is compiled once for all mistakes.
 */
final class EditedServer extends ClassLoader {
    private static final String OPERATION = "io.zookit.operation.";
    private static final String MONITORING = "io.zookit.monitoring.";
    private static final String PERSISTENCE = "io.zookit.persistence.";
    private static final String PIPELINE = "io.zookit.pipeline.";
    private static final String SIMULATOR = "io.zookit.simulator.";

    /** For each module that is edited the packages that know it. */
    private static final Map<String, List<String>> ANEW = Map.ofEntries(
            Map.entry("client", List.of("io.zookit.client.", "io.zookit.recipes.", SIMULATOR)),
            Map.entry("relay", List.of("io.zookit.relay.", SIMULATOR)),
            Map.entry("recipes", List.of("io.zookit.recipes.", SIMULATOR)),
            Map.entry("tree", List.of("io.zookit.tree.", PERSISTENCE, OPERATION, MONITORING, PIPELINE, SIMULATOR)),
            Map.entry("operation", List.of(OPERATION, MONITORING, PIPELINE, SIMULATOR)),
            Map.entry("integrity", List.of("io.zookit.integrity.", PERSISTENCE, PIPELINE, SIMULATOR)),
            Map.entry("persistence", List.of(PERSISTENCE, PIPELINE, SIMULATOR)),
            Map.entry("pipeline", List.of(PIPELINE, SIMULATOR)),
            Map.entry("protocol-keeper", List.of("io.zookit.protocol.keeper.")),
            Map.entry("zab", List.of("io.zookit.zab.", "io.zookit.ensemble.", SIMULATOR)),
            Map.entry("ensemble", List.of("io.zookit.ensemble.", SIMULATOR)));

    private final Map<String, byte[]> edited;
    private final List<String> anew;

    /**
     * @param edits in files of one module
     */
    EditedServer(ClassLoader parent, List<Edit> edits) {
        super(parent);
        anew = ANEW.get(edits.get(0).module());
        edited = EditedClasses.compile(edits);
    }

    /** Makes an object of the edited world. */
    @SuppressWarnings("unchecked")
    <T> T make(Class<? extends T> type) {
        try {
            return (T) loadClass(type.getName()).getDeclaredConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(type + " cannot be loaded", e);
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (anew.stream().noneMatch(name::startsWith)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> known = findLoadedClass(name);
            return known == null ? define(name) : known;
        }
    }

    private Class<?> define(String name) throws ClassNotFoundException {
        byte[] bytes = edited.containsKey(name) ? edited.get(name) : shipped(name);
        return defineClass(name, bytes, 0, bytes.length);
    }

    private byte[] shipped(String name) throws ClassNotFoundException {
        try (InputStream file = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (file == null) {
                throw new ClassNotFoundException(name);
            }
            return file.readAllBytes();
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }
}
