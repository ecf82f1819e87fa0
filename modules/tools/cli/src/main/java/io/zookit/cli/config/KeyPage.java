package io.zookit.cli.config;

import io.zookit.config.Effect;
import io.zookit.config.Key;
import io.zookit.config.KeyCatalogue;
import io.zookit.config.ValueForm;
import io.zookit.kernel.DeclaredSettings;
import io.zookit.spi.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Generates the configuration reference in Markdown: the server's keys, then the settings of the installed plugins. */
final class KeyPage {
    private static final String INTRODUCTION = """
            # Configuration

            This page lists every key of `zoo.cfg`: the [common settings](#common-settings), all keys by topic, the
            [settings of plugins](#plugin-settings), and the [ignored keys](#appendix-ignored-keys). `zkTool.sh keys` generates it,
            including the settings of any plugins that you install. `zkTool.sh check-config` validates a file.

            The file has Apache ZooKeeper's format, with one `key=value` per line.

            - A key that has a system property can also be set with `-D` in `SERVER_JVMFLAGS`. The file takes precedence over properties
              that start with `zookeeper.`; the other properties take precedence over the file.
            - An unknown key is reported with its line and the closest known name. It fails startup if `config.strict=true`, or if it
              starts with one of Zookit's own prefixes, such as `plugin.`.
            - Use the boolean values that a description lists. Any other value is interpreted as ZooKeeper interprets it, with a warning.
            """;

    /** The keys that most installations set. */
    private static final List<String> COMMON = List.of(
            "dataDir",
            "dataLogDir",
            "clientPort",
            "secureClientPort",
            "tickTime",
            "server.N",
            "initLimit",
            "syncLimit",
            "maxClientCnxns",
            "maxSessionTimeout",
            "autopurge.purgeInterval",
            "autopurge.snapRetainCount",
            "4lw.commands.whitelist",
            "admin.serverAddress",
            "admin.serverPort",
            "metricsProvider.className",
            "reconfigEnabled",
            "plugin.storage");

    private final List<DeclaredSettings> plugins;
    private final Map<String, List<String>> settingsByAlias = new TreeMap<>();
    private final StringBuilder page = new StringBuilder(INTRODUCTION);

    private KeyPage(List<DeclaredSettings> plugins) {
        this.plugins = plugins;
    }

    /**
     * Returns the page.
     *
     * @param plugins the installed plugins, in the order in which they are listed
     */
    static String markdown(List<DeclaredSettings> plugins) {
        KeyPage page = new KeyPage(plugins);
        page.collectAliases();
        page.addCommon();
        KeyCatalogue.groups().forEach(page::addGroup);
        page.addPlugins();
        page.addIgnored();
        return page.page.toString();
    }

    private void collectAliases() {
        for (DeclaredSettings plugin : plugins) {
            for (Setting setting : plugin.settings()) {
                for (String alias : setting.aliases()) {
                    settingsByAlias
                            .computeIfAbsent(alias, absent -> new ArrayList<>())
                            .add(code(name(plugin, setting)));
                }
            }
        }
    }

    private void addCommon() {
        page.append("\n## Common settings\n\nMost installations set only these keys.\n\n");
        KeyCatalogue.groups().forEach((title, keys) -> {
            List<String> common =
                    keys.stream().map(Key::name).filter(COMMON::contains).toList();
            if (!common.isEmpty()) {
                String anchor = title.toLowerCase(Locale.ROOT).replace(' ', '-');
                page.append("- [" + title + "](#" + anchor + "): " + codes(common) + "\n");
            }
        });
    }

    private void addGroup(String title, List<Key> keys) {
        List<Key> used = keys.stream().filter(key -> !isIgnored(key)).toList();
        if (!used.isEmpty()) {
            addHead("## " + title, "Key", "Default", "Description", "System property", "Plugin settings");
        }
        for (Key key : used) {
            addRow(
                    code(key.name()),
                    code(key.defaultValue()),
                    description(key),
                    code(key.propertyName()),
                    String.join(", ", settingsByAlias.getOrDefault(key.name(), List.of())));
        }
    }

    private void addIgnored() {
        page.append("""

                ## Appendix: ignored keys

                These keys are accepted with any value, so that existing files keep working. The server logs a note for each one in the file.
                """);
        KeyCatalogue.groups().forEach((title, keys) -> {
            List<Key> ignored = keys.stream().filter(this::isIgnored).toList();
            if (!ignored.isEmpty()) {
                addHead("### " + title, "Key", "Purpose in ZooKeeper", "Ignored because");
            }
            for (Key key : ignored) {
                addRow(
                        code(key.name()),
                        key.meaning(),
                        key.effect() == Effect.NONE ? key.reason() : "no installed plugin uses it");
            }
        });
    }

    private boolean isIgnored(Key key) {
        return (key.effect() == Effect.NONE || key.effect() == Effect.PLUGIN)
                && !settingsByAlias.containsKey(key.name());
    }

    private static String description(Key key) {
        String refusal = key.effect() == Effect.REFUSED
                ? " Any value but the default fails startup, because " + key.reason() + "."
                : "";
        return key.meaning() + refusal + (key.isOurs() ? " Zookit only." : "") + unit(key.form());
    }

    private void addPlugins() {
        page.append("""

                ## Plugin settings

                A setting has the form `<kind>.<id>.<name>` and applies while its plugin is selected. Most settings are another name for a key
                above, and are listed in its row. The key applies to every plugin, and the setting overrides it for one. These are the others.
                """);
        for (DeclaredSettings plugin : plugins) {
            List<Setting> own = plugin.settings().stream()
                    .filter(setting -> !isListedWithItsKey(setting))
                    .toList();
            if (!own.isEmpty()) {
                addHead(
                        "### " + plugin.kind().word() + " " + plugin.id(),
                        "Setting",
                        "Standard key",
                        "Default",
                        "Description");
            }
            for (Setting setting : own) {
                addRow(
                        code(name(plugin, setting)),
                        codes(setting.aliases()),
                        code(Objects.requireNonNullElse(setting.defaultValue(), "")),
                        setting.description());
            }
        }
        List<String> without = plugins.stream()
                .filter(plugin -> plugin.settings().isEmpty())
                .map(plugin -> plugin.kind().word() + " " + plugin.id())
                .toList();
        if (!without.isEmpty()) {
            page.append("\nThese plugins have no settings: ")
                    .append(String.join(", ", without))
                    .append(".\n");
        }
    }

    private static boolean isListedWithItsKey(Setting setting) {
        return setting.aliases().stream()
                .flatMap(alias -> KeyCatalogue.find(alias).stream())
                .anyMatch(key -> key.meaning().equals(setting.description()));
    }

    private void addHead(String title, String... columns) {
        page.append('\n').append(title).append("\n\n");
        addRow(columns);
        page.append("|").append(" --- |".repeat(columns.length)).append('\n');
    }

    private void addRow(String... cells) {
        page.append('|');
        for (String cell : cells) {
            page.append(' ').append(cell.replace("|", "\\|")).append(cell.isEmpty() ? "|" : " |");
        }
        page.append('\n');
    }

    private static String name(DeclaredSettings plugin, Setting setting) {
        return plugin.kind().word() + "." + plugin.id() + "." + setting.name();
    }

    private static String code(String text) {
        return text.isEmpty() ? "" : "`" + text + "`";
    }

    private static String codes(List<String> texts) {
        return String.join(", ", texts.stream().map(KeyPage::code).toList());
    }

    private static String unit(ValueForm form) {
        if (form.kind() == ValueForm.Kind.SWITCH) {
            return " (" + form.words().both() + ")";
        }
        return form.unit().isEmpty() ? "" : " (" + form.unit() + ")";
    }
}
