package io.zookit.export;

import io.zookit.export.LineReader.Line;
import io.zookit.model.Acl;
import io.zookit.model.AclText;
import io.zookit.model.Escapes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.TokenStreamLocation;

/** One parsed line of JSON: a znode or the closing record. It rejects unknown fields, because a misspelled one would lose its value. */
final class JsonRecord {
    private static final int QUOTED_CHARS_MAX = 100;
    private static final String ONE_OBJECT = "each line must be one complete JSON object, as jq -c prints it";

    private final Line line;

    /** The line is valid UTF-8, so only an escape sequence can produce half of a surrogate pair. */
    private final boolean hasEscapes;

    private final List<Acl> acl = new ArrayList<>();
    private @Nullable String path;
    private byte @Nullable [] data;
    private int dataFields;
    private int counter;
    private boolean closing;
    private String checksum = "";

    /** @throws ExportException if the line is malformed */
    JsonRecord(Line line) {
        this.line = line;
        this.hasEscapes = line.text().contains("\\u");
        if (!isObject(line)) {
            throw invalid("is not a record of an export: " + ONE_OBJECT);
        }
        try (JsonParser json = JsonFormat.JSON.createParser(ObjectReadContext.empty(), line.text())) {
            json.nextToken();
            while (json.nextToken() == JsonToken.PROPERTY_NAME) {
                json.nextToken();
                readField(json);
            }
            if (json.nextToken() != null) {
                throw invalid("continues after its record: " + ONE_OBJECT);
            }
        } catch (JacksonException malformed) {
            throw invalid(describe(malformed));
        }
        if (closing && path != null) {
            throw invalid("has both \"path\" and the closing record's field \"zookit\"");
        }
    }

    /** Returns whether a line starts like a JSON object. */
    static boolean isObject(Line line) {
        return line.text().stripLeading().startsWith("{");
    }

    private String describe(JacksonException malformed) {
        if (line.text().indexOf('}') < 0) {
            return "is cut short: " + ONE_OBJECT;
        }
        TokenStreamLocation location = malformed.getLocation();
        return "is not valid JSON" + (location == null ? "" : " near column " + location.getColumnNr()) + ": "
                + Escapes.mask(malformed.getOriginalMessage(), QUOTED_CHARS_MAX);
    }

    private void readField(JsonParser json) {
        switch (json.currentName()) {
            case JsonFormat.PATH -> path = string(json, "\"path\"");
            case JsonFormat.DATA -> {
                dataFields++;
                data = json.hasToken(JsonToken.VALUE_NULL)
                        ? null
                        : string(json, "\"data\"").getBytes(StandardCharsets.UTF_8);
            }
            case JsonFormat.DATA_BASE64 -> {
                dataFields++;
                data = decodeBase64(string(json, "\"dataBase64\""));
            }
            case JsonFormat.ACL -> readAcl(json);
            case JsonFormat.COUNTER -> counter = json.hasToken(JsonToken.VALUE_NULL) ? 0 : naturalNumber(json);
            case JsonFormat.CLOSING -> {
                // The value is only for people, and a search and replace may have changed it.
                closing = true;
                json.skipChildren();
            }
            case JsonFormat.FORMAT -> {
                if (naturalNumber(json) != JsonFormat.VERSION) {
                    throw invalid("declares format " + json.getString() + ", which this release cannot read");
                }
            }
            case JsonFormat.CHECKSUM -> checksum = string(json, "\"checksum\"");
            default ->
                throw invalid("has the unknown field \"" + Escapes.mask(json.currentName(), QUOTED_CHARS_MAX)
                        + "\"; the fields of a znode are path, data, dataBase64, acl and counter");
        }
    }

    private String string(JsonParser json, String subject) {
        if (!json.hasToken(JsonToken.VALUE_STRING)) {
            throw invalid("needs a string in double quotes for " + subject);
        }
        String text = json.getString();
        if (hasEscapes && !StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
            throw invalid("has half of a surrogate pair in " + subject);
        }
        return text;
    }

    private int naturalNumber(JsonParser json) {
        // Some tools write 2 as 2.0.
        double number = json.currentToken().isNumeric() ? json.getDoubleValue() : -1;
        if (number < 0 || number != (int) number) {
            throw invalid("needs an integer from 0 to " + Integer.MAX_VALUE + " for \"" + json.currentName() + "\"");
        }
        return (int) number;
    }

    private byte[] decodeBase64(String text) {
        try {
            return Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException malformed) {
            throw invalid("has invalid Base64 in \"dataBase64\"; text belongs in \"data\"");
        }
    }

    private void readAcl(JsonParser json) {
        if (!json.hasToken(JsonToken.START_ARRAY)) {
            throw invalid("needs an array for \"acl\", such as [\"world:anyone:cdrwa\"]");
        }
        while (json.nextToken() != JsonToken.END_ARRAY) {
            try {
                acl.add(AclText.parseStored(string(json, "each entry of \"acl\"")));
            } catch (IllegalArgumentException malformed) {
                throw invalid("has an invalid ACL entry: " + malformed.getMessage());
            }
        }
    }

    boolean isClosing() {
        return closing;
    }

    /** Returns the checksum of a closing record, which is empty if the record has none. */
    String checksum() {
        return checksum;
    }

    /** @throws ExportException if a required field is missing */
    SubtreeEntry entry() {
        if (path == null) {
            throw invalid("has neither \"path\" nor the closing record's field \"zookit\"");
        }
        if (dataFields > 1) {
            throw invalid("has both \"data\" and \"dataBase64\"; remove one of them");
        }
        if (dataFields == 0) {
            throw invalid("needs either \"data\" or \"dataBase64\"; a znode without data has \"data\":null");
        }
        return new SubtreeEntry(path, data, acl, counter);
    }

    private ExportException invalid(String problem) {
        return new ExportException(line.number(), problem);
    }
}
