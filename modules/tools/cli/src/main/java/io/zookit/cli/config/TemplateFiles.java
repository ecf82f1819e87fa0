package io.zookit.cli.config;

import java.io.IOException;
import java.io.InputStream;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReader;
import java.lang.module.ModuleReference;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** Reads the plugin project templates, which the build packages into this module. */
final class TemplateFiles {
    /**
     * The resource directory of the templates. Its name is deliberately not a valid package name, so that it is not
     * treated as a package of this module.
     */
    private static final String ROOT = "project-templates/";

    private TemplateFiles() {}

    /** Returns the files of a template, by relative path. */
    static Map<String, byte[]> of(String kind) throws IOException {
        Map<String, byte[]> files = new TreeMap<>();
        String prefix = ROOT + kind + "/";
        try (ModuleReader module = thisModule().open()) {
            for (String name : module.list()
                    .filter(each -> each.startsWith(prefix) && !each.endsWith("/"))
                    .toList()) {
                try (InputStream file = module.open(name).orElseThrow()) {
                    files.put(name.substring(prefix.length()), file.readAllBytes());
                }
            }
        }
        if (files.isEmpty()) {
            throw new IllegalStateException("this build of the tools has no template for " + kind);
        }
        return files;
    }

    private static ModuleReference thisModule() {
        try {
            Path place = Path.of(TemplateFiles.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
            return ModuleFinder.of(place).findAll().iterator().next();
        } catch (URISyntaxException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
