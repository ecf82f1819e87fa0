package io.zookit.cli.config;

import io.zookit.config.keys.Effect;
import io.zookit.config.keys.Key;
import io.zookit.config.keys.KeyCatalogue;
import io.zookit.config.keys.KeyProperty;
import io.zookit.config.keys.ValueForm;
import io.zookit.kernel.DeclaredSettings;
import io.zookit.spi.Setting;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Generates the configuration reference in Markdown: the server's keys, then the settings of the installed plugins. */
final class KeyPage {
    private static final String INTRODUCTION = """
            # Configuration

            This page lists every key of `zoo.cfg`: the [common settings](#common-settings), all keys by topic, the
            [settings of plugins](#plugin-settings), and the [ignored keys](#appendix-ignored-keys). `zkTool.sh keys` generates it,
            including the settings of any plugins that you install. `zkTool.sh check-config` validates a file.

            The file has Apache ZooKeeper's format, with one `key=value` per line.

            - A key can also be set as `-Dzookeeper.KEY` in `SERVER_JVMFLAGS`, unless it is marked *File only*. The file takes precedence.
              A key that is marked *No prefix* is set as `-DKEY`, which takes precedence over the file.
            - An unknown key is reported with its line and the closest known name. It fails startup if `config.strict=true`, or if it
              starts with one of Zookit's own prefixes, such as `plugin.`.
            - Write a boolean like its default: `true` or `false`, or else `yes` or `no`. Any other value is interpreted as ZooKeeper
              interprets it, with a warning.
            """;

    private final List<DeclaredSettings> plugins;
    private final Set<String> aliases = new HashSet<>();

    /** The keys of the client port's TLS, by their default and description. The other ports repeat them. */
    private final Map<List<String>, String> tlsKeys = new HashMap<>();

    /** The keys of the current table that repeat one of {@link #tlsKeys}, by their remarks. */
    private final Map<String, List<String>> repeated = new LinkedHashMap<>();

    private final StringBuilder page = new StringBuilder(INTRODUCTION);

    private KeyPage(List<DeclaredSettings> plugins) {
        this.plugins = plugins;
        plugins.forEach(plugin -> plugin.settings().forEach(setting -> aliases.addAll(setting.aliases())));
    }

    /**
     * Returns the page.
     *
     * @param plugins the installed plugins, in the order in which they are listed
     */
    static String markdown(List<DeclaredSettings> plugins) {
        KeyPage page = new KeyPage(plugins);
        page.addCommon();
        KeyCatalogue.groups().forEach(page::addGroup);
        page.addPlugins();
        page.addIgnored();
        return page.page.toString();
    }

    private void addCommon() {
        page.append("\n## Common settings\n\nMost installations set only these keys.\n\n");
        KeyCatalogue.groups().forEach((title, keys) -> {
            List<String> common = keys.stream()
                    .filter(each -> each.has(KeyProperty.COMMON))
                    .map(Key::name)
                    .toList();
            if (!common.isEmpty()) {
                String anchor = title.toLowerCase(Locale.ROOT).replace(' ', '-');
                page.append("- [" + title + "](#" + anchor + "): " + codes(common) + "\n");
            }
        });
    }

    private void addGroup(String title, List<Key> keys) {
        List<Key> used = keys.stream().filter(key -> !isIgnored(key)).toList();
        if (!used.isEmpty()) {
            page.append("\n## " + title + "\n");
            addHead("Key");
        }
        for (Key key : used) {
            addKey(key.name(), key.defaultValue(), key.meaning(), unit(key), remarks(key));
        }
        addRepeated();
    }

    private void addIgnored() {
        page.append("""

                ## Appendix: ignored keys

                These keys are accepted with any value, so that existing files keep working. For each one in the file, the server's log and
                `zkTool.sh check-config` explain why it has no effect.

                """);
        addRow("Keys", "Topic");
        addRow("---", "---");
        KeyCatalogue.groups().forEach((title, keys) -> {
            List<String> ignored =
                    keys.stream().filter(this::isIgnored).map(Key::name).toList();
            if (!ignored.isEmpty()) {
                addRow(codes(ignored), title);
            }
        });
    }

    private boolean isIgnored(Key key) {
        return (key.effect() == Effect.NONE || key.effect() == Effect.PLUGIN) && !aliases.contains(key.name());
    }

    private static String remarks(Key key) {
        String refusal = key.effect() == Effect.REFUSED
                ? " Any value but the default fails startup, because " + key.reason() + "."
                : "";
        String property = key.propertyName();
        String spelling = property.equals(key.name())
                ? " No prefix."
                : property.isEmpty() && !KeyCatalogue.isOwn(key.name()) ? " File only." : "";
        return refusal + (key.isOurs() ? " Zookit only." : "") + spelling;
    }

    /** Adds the row of a key, or leaves the key to {@link #addRepeated}. */
    private void addKey(String name, String defaultValue, String description, String unit, String remarks) {
        String original = tlsKeys.get(List.of(defaultValue, description));
        if (original != null && name.endsWith(original.substring("ssl".length()))) {
            String shared = remarks.replace(original.substring("ssl.".length()) + "`", "*`");
            repeated.computeIfAbsent(shared, _ -> new ArrayList<>()).add(name);
            return;
        }
        if (name.startsWith("ssl.")) {
            tlsKeys.putIfAbsent(List.of(defaultValue, description), name);
        }
        addRow(code(name), code(defaultValue), description + unit + remarks);
    }

    private void addRepeated() {
        repeated.forEach((remarks, names) -> addRow(
                codes(names), "", "Like the `ssl.*` keys with these endings, and with their defaults." + remarks));
        repeated.clear();
    }

    private void addPlugins() {
        page.append("""

                ## Plugin settings

                A setting has the form `<kind>.<id>.<name>` and applies while its plugin is selected. Plugins also use the keys above.
                """);
        for (DeclaredSettings plugin : plugins) {
            List<Setting> own = plugin.settings().stream()
                    .filter(setting -> !setting.isStandard())
                    .toList();
            if (!own.isEmpty()) {
                page.append("\n### " + plugin.kind().word() + " " + plugin.id() + "\n");
                addHead("Setting");
            }
            for (Setting setting : own) {
                String name = plugin.kind().word() + "." + plugin.id() + "." + setting.name();
                String also = setting.aliases().isEmpty() ? "" : " Also set by " + codes(setting.aliases()) + ".";
                addKey(name, Objects.requireNonNullElse(setting.defaultValue(), ""), setting.description(), "", also);
            }
            addRepeated();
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

    private void addHead(String firstColumn) {
        page.append('\n');
        addRow(firstColumn, "Default", "Description");
        addRow("---", "---", "---");
    }

    private void addRow(String... cells) {
        page.append('|');
        for (String cell : cells) {
            page.append(' ').append(cell.replace("|", "\\|")).append(cell.isEmpty() ? "|" : " |");
        }
        page.append('\n');
    }

    private static String code(String text) {
        return text.isEmpty() ? "" : "`" + text + "`";
    }

    private static String codes(List<String> texts) {
        return String.join(", ", texts.stream().map(KeyPage::code).toList());
    }

    private static String unit(Key key) {
        ValueForm form = key.form();
        if (form.kind() == ValueForm.Kind.SWITCH) {
            return key.defaultValue().isEmpty() ? " (" + form.words().both() + ")" : "";
        }
        return form.unit().isEmpty() ? "" : " (" + form.unit() + ")";
    }
}
