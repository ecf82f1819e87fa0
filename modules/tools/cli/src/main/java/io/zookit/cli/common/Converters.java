package io.zookit.cli.common;

import io.zookit.health.SessionId;
import io.zookit.wire.DurationText;
import java.util.List;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converts the arguments that several commands take, in the forms in which people paste them. */
public final class Converters {
    private Converters() {}

    /** A number of seconds, or a {@link DurationText}. */
    public static final class Seconds implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            try {
                return DurationText.seconds(text);
            } catch (IllegalArgumentException invalid) {
                throw new TypeConversionException(invalid.getMessage());
            }
        }
    }

    /** A {@link SessionId}. A short number is hexadecimal. */
    public static final class Session implements ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            try {
                List<Long> ids = SessionId.candidates(text);
                return ids.getLast();
            } catch (IllegalArgumentException invalid) {
                throw new TypeConversionException(invalid.getMessage());
            }
        }
    }

    /** A znode's path, without any trailing slash. */
    public static final class Znode implements ITypeConverter<String> {
        @Override
        public String convert(String text) {
            return text.length() > 1 && text.endsWith("/") ? text.substring(0, text.length() - 1) : text;
        }
    }
}
