package io.zookit.simulator.mutant;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Reloads the classes of some modules with edits, so that a simulation in this class loader runs mutated servers.
 * Modules that do not depend on the edited one remain shared, so that their code is compiled once for all mutants.
 */
final class EditedServer extends ClassLoader {
    /** The top-level packages of a server, each after those that it uses. */
    private static final List<String> SERVER = List.of(
            "session",
            "tree",
            "integrity",
            "snapshotting",
            "operation",
            "monitoring",
            "pipeline",
            "diagnostics",
            "session-moves");

    /** For each other module that is edited, the modules that use it. */
    private static final Map<String, List<String>> USERS = Map.of(
            "client", List.of("client", "recipes", "simulator"),
            "relay", List.of("relay", "simulator"),
            "recipes", List.of("recipes", "simulator"),
            "protocol-keeper", List.of("protocol.keeper"),
            "zab", List.of("zab", "replication", "simulator"),
            "replication", List.of("replication", "simulator"));

    private final Map<String, byte[]> edited;
    private final List<String> anew;

    EditedServer(ClassLoader parent, List<Edit> edits) {
        super(parent);
        anew = edits.stream()
                .flatMap(edit -> usersOf(edit.module()))
                .distinct()
                .map(name -> "io.zookit." + name.replace("session-", "") + ".")
                .toList();
        edited = EditedClasses.compile(edits);
    }

    private static Stream<String> usersOf(String module) {
        if (USERS.containsKey(module)) {
            return USERS.get(module).stream();
        }
        // The node finds its additions through its own class loader, so they are always defined together.
        int first = Math.min(SERVER.indexOf(module), SERVER.indexOf("pipeline"));
        return Stream.concat(SERVER.subList(first, SERVER.size()).stream(), Stream.of("simulator"));
    }

    /** Creates an instance of a class in this class loader. */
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
