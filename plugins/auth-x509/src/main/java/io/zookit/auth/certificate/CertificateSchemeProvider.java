package io.zookit.auth.certificate;

import io.zookit.spi.PluginContext;
import io.zookit.spi.Setting;
import io.zookit.spi.Settings;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.auth.AuthSchemeProvider;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Provides the {@code x509} scheme, which identifies clients by their TLS certificate. */
public final class CertificateSchemeProvider implements AuthSchemeProvider {
    private static final String PREFIX = "ssl.x509.";
    private static final String UNSET = "-1";

    private static final Setting ID_TYPE = setting("clientCertIdType");
    private static final Setting MATCH_TYPE =
            setting("clientCertIdSanMatchType").withDefault(UNSET);
    private static final Setting MATCH_REGEX = setting("clientCertIdSanMatchRegex");
    private static final Setting EXTRACT_REGEX = setting("clientCertIdSanExtractRegex");
    private static final Setting EXTRACT_GROUP = setting("clientCertIdSanExtractMatcherGroupIndex");

    @Override
    public String id() {
        return "x509";
    }

    @Override
    public List<Setting> settings() {
        return List.of(ID_TYPE, MATCH_TYPE, MATCH_REGEX, EXTRACT_REGEX, EXTRACT_GROUP);
    }

    @Override
    public AuthScheme create(PluginContext context) {
        Settings settings = context.settings();
        String type = settings.text(ID_TYPE.name()).orElseThrow().strip().toUpperCase(Locale.ROOT);
        return switch (type) {
            case "SDN" -> new CertificateScheme(null);
            case "SAN" -> new CertificateScheme(alternativeName(settings));
            default -> throw settings.invalid(ID_TYPE.name(), "expected SDN or SAN");
        };
    }

    private static AlternativeName alternativeName(Settings settings) {
        // No alternative name can match without a type. The default is out of range, which makes the setting mandatory.
        int kind = (int) settings.number(MATCH_TYPE.name(), 0, AlternativeName.KIND_MAX);
        Pattern match = pattern(settings, MATCH_REGEX);
        Pattern extract = pattern(settings, EXTRACT_REGEX);
        int groups = extract.matcher("").groupCount();
        int group = (int) settings.number(EXTRACT_GROUP.name(), 0, groups);
        return new AlternativeName(kind, match, extract, group);
    }

    private static Pattern pattern(Settings settings, Setting setting) {
        try {
            return Pattern.compile(settings.text(setting.name()).orElseThrow());
        } catch (PatternSyntaxException wrong) {
            throw settings.invalid(setting.name(), "expected a regular expression: " + wrong.getDescription());
        }
    }

    private static Setting setting(String name) {
        return Setting.standard(name, PREFIX + name);
    }
}
