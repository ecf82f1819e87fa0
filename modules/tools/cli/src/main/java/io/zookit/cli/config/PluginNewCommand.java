package io.zookit.cli.config;

import io.zookit.cli.common.Console;
import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.ToolCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Generates a Maven project with a working plugin under a given name. */
@Command(
        name = "new",
        description = "Generate a Maven project with a working example plugin. mvn verify builds and tests it.",
        mixinStandardHelpOptions = true)
final class PluginNewCommand extends ToolCommand {
    private static final String MAVEN_OPTIONS = ".mvn/maven.config";

    @ParentCommand
    private @Nullable PluginCommand parent;

    @Parameters(
            index = "0",
            paramLabel = "KIND",
            description = "auth, authorization, metrics, protocol, session, storage or transport.")
    private String kind = "";

    @Parameters(
            index = "1",
            paramLabel = "NAME",
            description = "The id that selects the plugin in zoo.cfg: lowercase letters, digits and dashes.")
    private String name = "";

    @Option(
            names = "--group",
            paramLabel = "GROUP",
            description = "The Maven groupId, which is also the package prefix (${DEFAULT-VALUE}).")
    private String group = "com.example";

    @Option(names = "--directory", paramLabel = "DIR", description = "The new directory (KIND-NAME).")
    private @Nullable Path directory;

    @Option(
            names = "--repository",
            paramLabel = "DIR|URL",
            description = "The Maven repository with Zookit's artifacts (repository/ in this distribution).")
    private @Nullable String repository;

    @Override
    public Integer call() throws IOException {
        PrintWriter out = out();
        ProjectTemplate template;
        try {
            template = ProjectTemplate.of(kind, name, group);
        } catch (IllegalArgumentException wrong) {
            throw new ParameterException(commandLine(), String.valueOf(wrong.getMessage()), wrong);
        }
        Path target = directory == null ? Path.of(kind + "-" + name) : directory;
        if (Files.exists(target)) {
            throw new ParameterException(
                    commandLine(),
                    target + " already exists: remove it, or specify another directory with --directory");
        }
        Optional<URI> artifacts = repositoryUrl();
        Map<String, byte[]> files = template.files(TemplateFiles.of(kind));
        files.put(ProjectTemplate.PARENT_POM, TemplateFiles.of("parent").get("pom.xml"));
        boolean isLocal =
                artifacts.filter(url -> "file".equals(url.getScheme())).isPresent();
        files.put(
                ".gitignore",
                ("/.gradle/\n/target/\n" + (isLocal ? "/" + MAVEN_OPTIONS + "\n" : ""))
                        .getBytes(StandardCharsets.UTF_8));
        artifacts.ifPresent(url -> files.put(
                MAVEN_OPTIONS, ("-Dzookit.repository=" + url.toASCIIString() + "\n").getBytes(StandardCharsets.UTF_8)));
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            Path path = target.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.write(path, file.getValue());
        }
        out.println(target + " has the " + kind + " plugin " + name + ". Next:");
        Optional<Path> shipped = shippedRepository();
        if (repository == null && shipped.isPresent() && !Files.isDirectory(shipped.get())) {
            out.println(
                    "  unpack the companion archive zookit-VERSION-repository, so that " + shipped.get() + " exists");
        }
        out.println("  cd " + target + " && mvn verify");
        out.println("  zkTool.sh plugin install .");
        out.flush();
        return ExitCodes.NORMAL;
    }

    /** Returns the repository for the project, or empty if the tool runs outside a distribution and none is named. */
    private Optional<URI> repositoryUrl() {
        if (repository == null) {
            return shippedRepository().map(Path::toUri);
        }
        try {
            if (repository.matches("(https?|file):.*")) {
                return Optional.of(URI.create(repository));
            }
            Path named = Path.of(repository).toAbsolutePath().normalize();
            if (!Files.isDirectory(named.resolve("io/zookit"))) {
                throw new IllegalArgumentException("expected a URL, or a directory that contains io/zookit");
            }
            return Optional.of(named.toUri());
        } catch (IllegalArgumentException invalid) {
            throw new ParameterException(
                    commandLine(), "--repository " + repository + ": " + invalid.getMessage(), invalid);
        }
    }

    private Optional<Path> shippedRepository() {
        return Console.require(parent)
                .directory()
                .map(plugins -> plugins.toAbsolutePath().normalize().resolveSibling("repository"));
    }
}
