package io.zookit.cli.common;

import picocli.CommandLine.ITypeConverter;

/** Parses a hexadecimal zxid, with or without {@code 0x}. */
public final class HexConverter implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
        try {
            return Long.parseUnsignedLong(text.replaceFirst("^0[xX]", ""), 16);
        } catch (NumberFormatException e) {
            throw new ToolException(text + " is not a hexadecimal number such as 0x1f");
        }
    }
}
