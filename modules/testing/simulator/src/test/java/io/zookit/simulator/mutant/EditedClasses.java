package io.zookit.simulator.mutant;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * Loads the storages with some classes edited. The edited classes are compiled from the project's sources and replace
 * the production ones. Classes that the simulator shares with a storage remain shared.
 */
final class EditedClasses extends ClassLoader {
    private static final Path PROJECT = Path.of("../../..");
    private static final List<String> PACKAGES =
            List.of("io.zookit.storage.", "io.zookit.storagehost.", "io.zookit.disk.");
    private static final Set<String> SHARED =
            Set.of("DiskCalls", "DiskCalls$Access", "DiskFile", "DiskStorageProvider");

    private final Map<String, byte[]> edited;
    private final String onlyPlugin;

    /** @param edits edits of one plugin, which then hides the other, or of files that both storages share */
    EditedClasses(ClassLoader parent, List<Edit> edits) {
        super(parent);
        String module = edits.get(0).module();
        onlyPlugin = Files.isDirectory(PROJECT.resolve("plugins").resolve(module)) ? module : "";
        edited = compile(edits);
    }

    /** Returns the edited text of each file. */
    static Map<Path, String> apply(List<Edit> edits) {
        Map<Path, String> texts = new LinkedHashMap<>();
        for (Edit edit : edits) {
            Path file = fileOf(edit);
            String text = texts.containsKey(file) ? texts.get(file) : read(file);
            int at = text.indexOf(edit.from());
            if (at < 0 || text.indexOf(edit.from(), at + 1) >= 0) {
                throw new AssertionError("not once in " + file + ": " + edit.from());
            }
            texts.put(file, text.replace(edit.from(), edit.to()));
        }
        return texts;
    }

    /** Compiles the edited files, and returns their classes by name. */
    static Map<String, byte[]> compile(List<Edit> edits) {
        List<JavaFileObject> sources = new ArrayList<>();
        apply(edits).forEach((file, text) -> sources.add(new Source(file, text)));
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        StringWriter diagnostics = new StringWriter();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null);
                Output output = new Output(files)) {
            List<String> options =
                    List.of("-proc:none", "-nowarn", "-classpath", System.getProperty("java.class.path"));
            if (!compiler.getTask(diagnostics, output, null, options, null, sources)
                    .call()) {
                throw new AssertionError("a mutant does not compile: " + diagnostics);
            }
            Map<String, byte[]> classes = new HashMap<>();
            output.classes.forEach((name, bytes) -> classes.put(name, bytes.toByteArray()));
            return classes;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path fileOf(Edit edit) {
        for (String folder : List.of(
                "plugins",
                "modules/api",
                "modules/lib",
                "modules/core",
                "modules/additions",
                "modules/clients",
                "modules/testing")) {
            Path sources = PROJECT.resolve(folder).resolve(edit.module()).resolve("src/main/java");
            if (Files.isDirectory(sources)) {
                try (Stream<Path> files = Files.walk(sources)) {
                    return files.filter(file -> file.endsWith(edit.type() + ".java"))
                            .findFirst()
                            .orElseThrow(() -> new AssertionError("no class " + edit.type() + " in " + sources));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        }
        throw new AssertionError("no module " + edit.module());
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        String type = name.substring(name.lastIndexOf('.') + 1);
        if (PACKAGES.stream().noneMatch(name::startsWith) || SHARED.contains(type)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> known = findLoadedClass(name);
            return known == null ? define(name) : known;
        }
    }

    private Class<?> define(String name) throws ClassNotFoundException {
        byte[] bytes = edited.get(name);
        if (bytes == null) {
            try (InputStream shipped = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
                if (shipped == null) {
                    throw new ClassNotFoundException(name);
                }
                bytes = shipped.readAllBytes();
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
        return defineClass(name, bytes, 0, bytes.length);
    }

    /** Exposes only the edited storage plugin, so that every server runs the mutant. */
    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        List<URL> found = Collections.list(super.getResources(name));
        if (name.startsWith("META-INF/services/io.zookit.spi.storage.")) {
            found.removeIf(url -> !url.toString().contains(onlyPlugin));
        }
        return Collections.enumeration(found);
    }

    /** A source in memory. */
    private static final class Source extends SimpleJavaFileObject {
        private final String text;

        Source(Path file, String text) {
            super(URI.create("string:///" + file.getFileName()), Kind.SOURCE);
            this.text = text;
        }

        @Override
        public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return text;
        }
    }

    /** Compiled classes in memory. */
    private static final class Output extends ForwardingJavaFileManager<JavaFileManager> {
        private final Map<String, ByteArrayOutputStream> classes = new HashMap<>();

        Output(JavaFileManager files) {
            super(files);
        }

        @Override
        public JavaFileObject getJavaFileForOutput(
                Location location, String name, JavaFileObject.Kind kind, FileObject sibling) {
            return new SimpleJavaFileObject(URI.create("memory:///" + name.replace('.', '/')), kind) {
                @Override
                public OutputStream openOutputStream() {
                    return Objects.requireNonNull(classes.computeIfAbsent(name, absent -> new ByteArrayOutputStream()));
                }
            };
        }
    }
}
