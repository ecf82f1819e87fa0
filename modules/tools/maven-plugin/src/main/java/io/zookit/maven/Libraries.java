package io.zookit.maven;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.eclipse.aether.RepositorySystem;
import org.eclipse.aether.RepositorySystemSession;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.artifact.DefaultArtifact;
import org.eclipse.aether.collection.CollectRequest;
import org.eclipse.aether.graph.Dependency;
import org.eclipse.aether.repository.RemoteRepository;
import org.eclipse.aether.resolution.ArtifactRequest;
import org.eclipse.aether.resolution.ArtifactResolutionException;
import org.eclipse.aether.resolution.ArtifactResult;
import org.eclipse.aether.resolution.DependencyRequest;
import org.eclipse.aether.resolution.DependencyResolutionException;

/**
 * Resolves jars and archives from the build's repositories.
 *
 * @param repositories the remote repositories to search in addition to the local one
 */
record Libraries(RepositorySystem system, RepositorySystemSession session, List<RemoteRepository> repositories) {
    /** Resolves one artifact and returns its file. */
    Path archive(String group, String artifact, String type, String version) throws ArtifactResolutionException {
        Artifact wanted = new DefaultArtifact(group, artifact, type, version);
        return system.resolveArtifact(session, new ArtifactRequest(wanted, repositories, "zookit"))
                .getArtifact()
                .getPath();
    }

    /**
     * Copies a plugin's jar and its compile and runtime dependencies into a directory. The server supplies the
     * dependencies with scope provided.
     *
     * @param directory created if it does not exist
     */
    void copyPlugin(ListedArtifact plugin, Path directory) throws DependencyResolutionException, IOException {
        Artifact jar = new DefaultArtifact(plugin.coordinates());
        CollectRequest wanted = new CollectRequest(new Dependency(jar, "runtime"), repositories);
        Files.createDirectories(directory);
        for (ArtifactResult result : system.resolveDependencies(session, new DependencyRequest(wanted, null))
                .getArtifactResults()) {
            Path file = result.getArtifact().getPath();
            Path copy = directory.resolve(file.getFileName());
            // Artifacts of different groups may have the same file name.
            Files.copy(
                    file,
                    Files.exists(copy)
                            ? directory.resolve(result.getArtifact().getGroupId() + "." + file.getFileName())
                            : copy);
        }
    }
}
