package io.zookit.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.wire.ProductVersion;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

/** Rules about the modules of the Maven reactor, as declared in their POMs. */
class ReactorRulesTest {
    private static final List<String> SKIP_PROPERTIES = List.of("maven.install.skip", "maven.deploy.skip");

    /** The project's programs and tests, which are not libraries. */
    private static final Set<String> UNPUBLISHED =
            Set.of("zookit-simulator", "zookit-benchmarks", "zookit-fuzz", "zookit-launchers");

    /**
     * Reason: docs/develop/embedding.md and docs/extend/custom-distributions.md start with {@code mvn install}, which
     * fails on a test-only module without an artifact unless that module skips installation.
     */
    @Test
    void everyModuleHasAnArtifactOrDeclaresThatItHasNone() throws Exception {
        List<String> violations = new ArrayList<>();
        for (Path folder : reactor()) {
            Element pom = pom(folder);
            for (String skip : SKIP_PROPERTIES) {
                boolean skips = text(pom, "properties", skip).equals("true");
                if (!skips && !makesArtifact(folder, pom)) {
                    violations.add(folder
                            + "/pom.xml: nothing below src/main, so Maven has nothing to install and stops with an error. "
                            + "Add <" + skip + ">true</" + skip + "> to its properties.");
                }
                if (skips && makesArtifact(folder, pom)) {
                    violations.add(
                            folder + "/pom.xml: " + skip + " keeps what is made of src/main from those who need it.");
                }
            }
        }
        assertEquals("", String.join("\n", violations));
    }

    /**
     * Reason: a project that imports the bill of materials declares no versions, so it cannot resolve a module that is
     * missing there.
     */
    @Test
    void theBillOfMaterialsHasEveryModuleAndPluginOfItsVersion() throws Exception {
        Element bom = pom(SourceTree.root().resolve("modules/api/bom"));
        Set<String> listed = new TreeSet<>();
        for (Element dependencies :
                children(children(bom, "dependencyManagement").get(0), "dependencies")) {
            children(dependencies, "dependency").forEach(each -> listed.add(text(each, "artifactId")));
        }
        Set<String> published = allArtifactIds();
        published.removeAll(UNPUBLISHED);
        published.add("zookit-embedded");
        assertEquals(published, listed);
        String version = text(pom(SourceTree.root()), "version");
        assertEquals(version, text(bom, "version"));
        assertEquals(version, ProductVersion.get());
        Element pluginParent = pom(SourceTree.root().resolve("modules/api/plugin-parent"));
        assertEquals(version, text(pluginParent, "version"));
        assertEquals(version, text(pluginParent, "properties", "zookit.version"));
    }

    /** Reason: the shipped repository copies the jars of all these modules, so a parallel build must package them first. */
    @Test
    void theRepositoryDependsOnEveryPublishedModule() throws Exception {
        Map<String, Element> poms = new TreeMap<>();
        for (Path folder : reactor()) {
            Element pom = pom(folder);
            poms.put(text(pom, "artifactId"), pom);
        }
        List<String> transitiveDependencies = new ArrayList<>(List.of("zookit-repository"));
        for (int i = 0; i < transitiveDependencies.size(); i++) {
            children(poms.get(transitiveDependencies.get(i)), "dependencies").stream()
                    .flatMap(dependencies -> children(dependencies, "dependency").stream())
                    .map(dependency -> text(dependency, "artifactId"))
                    .filter(name -> poms.containsKey(name) && !transitiveDependencies.contains(name))
                    .forEach(transitiveDependencies::add);
        }
        Set<String> missing = allArtifactIds();
        missing.removeAll(UNPUBLISHED);
        transitiveDependencies.forEach(missing::remove);
        assertEquals(Set.of(), missing, "Add these to the dependencies in assembly/repository/pom.xml");
    }

    /** Reason: these rules read the classes of every module, and a parallel build orders modules only by dependency. */
    @Test
    void theRulesDependOnEveryModule() throws Exception {
        Set<String> missing = allArtifactIds();
        Element rulesPom = pom(SourceTree.root().resolve("modules/testing/architecture-tests"));
        children(children(rulesPom, "dependencies").get(0), "dependency")
                .forEach(each -> missing.remove(text(each, "artifactId")));
        assertEquals(Set.of(), missing, "Add these to the dependencies of architecture-tests");
    }

    /** Reason: Maven resolves test dependencies even if it skips the tests, and no tier builds with {@code -Dserver}. */
    @Test
    void theServerBuildContainsAllItsDependencies() throws Exception {
        List<Path> folders = new ArrayList<>(List.of(SourceTree.root()));
        Set<String> built = new TreeSet<>();
        Set<String> missing = new TreeSet<>();
        for (int i = 0; i < folders.size(); i++) {
            Element pom = pom(folders.get(i));
            addModules(folders.get(i), pom, folders);
            built.add(text(pom, "artifactId"));
            children(pom, "dependencies").stream()
                    .flatMap(dependencies -> children(dependencies, "dependency").stream())
                    .map(dependency -> text(dependency, "artifactId"))
                    .filter(name -> name.startsWith("zookit-"))
                    .forEach(missing::add);
        }
        missing.removeAll(built);
        assertEquals(Set.of(), missing, "Declare test dependencies on these in the profile \"everything\"");
    }

    /** Reason: a renamed test would silently change its tier. */
    @Test
    void theQuickTierNamesExistingTests() throws Exception {
        List<String> sources = new ArrayList<>();
        for (Path folder : reactor()) {
            SourceTree.filesBelow(folder.resolve("src/test/java"), ".java")
                    .forEach(file -> sources.add(file.toString()));
        }
        Element profiles = children(pom(SourceTree.root()), "profiles").get(0);
        Element quick = children(profiles, "profile").stream()
                .filter(profile -> text(profile, "id").equals("quick"))
                .findFirst()
                .orElseThrow();
        String names = text(quick, "properties", "zookit.includedITs");
        for (String name : names.split("\\s*,\\s*", -1)) {
            assertTrue(
                    sources.stream().anyMatch(file -> file.endsWith("/" + name + ".java")),
                    "zookit.includedITs in pom.xml names a test that does not exist: " + name);
        }
    }

    /** Reason: the pre-merge tier runs only the tagged tests of the distribution, so it would miss a new subject. */
    @Test
    void everySubjectHasAPremergeTest() {
        Set<Path> subjects = new TreeSet<>();
        Set<Path> covered = new TreeSet<>();
        for (Path test : SourceTree.filesBelow(SourceTree.root().resolve("assembly/tests/src/test/java"), "IT.java")) {
            subjects.add(test.getParent().getFileName());
            if (SourceTree.textOf(test).contains("@Tag(\"premerge\")")) {
                covered.add(test.getParent().getFileName());
            }
        }
        // Its guests are too slow for that tier.
        subjects.remove(Path.of("host"));
        assertEquals(subjects, covered);
    }

    /** Reason: a rule passes trivially if the scan finds nothing. */
    @Test
    void theScanFindsBothKindsOfModule() throws Exception {
        List<Path> reactor = reactor();
        int withoutArtifact = 0;
        for (Path folder : reactor) {
            withoutArtifact += makesArtifact(folder, pom(folder)) ? 0 : 1;
        }
        assertTrue(reactor.size() > 35 && withoutArtifact >= 4, reactor + ", without an artifact: " + withoutArtifact);
    }

    private static Set<String> allArtifactIds() throws Exception {
        Set<String> ids = new TreeSet<>();
        for (SourceModule part : SourceTree.here().all()) {
            ids.add(text(pom(part.folder()), "artifactId"));
        }
        return ids;
    }

    /** A POM is an artifact itself. A jar needs sources, or dependencies to merge. */
    private static boolean makesArtifact(Path folder, Element pom) {
        return text(pom, "packaging").equals("pom")
                || text(pom, "build").contains("maven-shade-plugin")
                || !SourceTree.filesBelow(folder.resolve("src/main"), "").isEmpty();
    }

    /** The folders of all modules. */
    private static List<Path> reactor() throws Exception {
        List<Path> folders = new ArrayList<>(List.of(SourceTree.root()));
        // Iterate by index, because the loop appends each POM's modules.
        for (int i = 0; i < folders.size(); i++) {
            Element pom = pom(folders.get(i));
            addModules(folders.get(i), pom, folders);
            for (Element profiles : children(pom, "profiles")) {
                for (Element profile : children(profiles, "profile")) {
                    addModules(folders.get(i), profile, folders);
                }
            }
        }
        return folders;
    }

    private static void addModules(Path folder, Element parent, List<Path> folders) {
        for (Element modules : children(parent, "modules")) {
            for (Element module : children(modules, "module")) {
                folders.add(folder.resolve(module.getTextContent().strip()));
            }
        }
    }

    private static Element pom(Path folder) throws Exception {
        return DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(folder.resolve("pom.xml").toFile())
                .getDocumentElement();
    }

    /** Returns the text of a nested element, or an empty string if it is missing. */
    private static String text(Element from, String... names) {
        Element element = from;
        for (String name : names) {
            List<Element> found = children(element, name);
            if (found.isEmpty()) {
                return "";
            }
            element = found.get(0);
        }
        return element.getTextContent().strip();
    }

    private static List<Element> children(Element parent, String name) {
        List<Element> found = new ArrayList<>();
        for (Node child = parent.getFirstChild(); child != null; child = child.getNextSibling()) {
            if (child instanceof Element element && element.getTagName().equals(name)) {
                found.add(element);
            }
        }
        return found;
    }
}
