package io.zookit.gateway;

import io.zookit.model.OpCode;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Finds the member that can accept a Kerberos login for a per-host principal. The service ticket in the first SASL token names the principal in
 * clear text, with each of its parts as a DER GeneralString.
 *
 * <p>The gateway moves the session to that member first. The login fails if the session cannot move at that moment.
 */
final class KerberosRouting {
    private static final char GENERAL_STRING = 0x1b;
    private static final byte GSS_TOKEN = 0x60;

    /** The offset of the token in a SASL request, after the frame length, the xid, the opcode and the token's length. */
    private static final int TOKEN_OFFSET = 4 * Integer.BYTES;

    /** The principal precedes the encrypted parts of the token. */
    private static final int SEARCHED_BYTES = 512;

    private KerberosRouting() {}

    /** Returns the only member whose host name is in the principal of a login, if the frame starts one. */
    static Optional<MemberTable.Member> target(byte[] frame, List<MemberTable.Member> members) {
        if (frame.length <= TOKEN_OFFSET
                || frame[TOKEN_OFFSET] != GSS_TOKEN
                || ByteBuffer.wrap(frame).getInt(2 * Integer.BYTES) != OpCode.SASL.code()) {
            return Optional.empty();
        }
        int length = Math.min(SEARCHED_BYTES, frame.length - TOKEN_OFFSET);
        String token = new String(frame, TOKEN_OFFSET, length, StandardCharsets.ISO_8859_1);
        List<MemberTable.Member> named = members.stream()
                .filter(member -> {
                    String host = member.report().endpoint().host().toLowerCase(Locale.ROOT);
                    return token.contains("" + GENERAL_STRING + (char) host.length() + host);
                })
                .toList();
        return named.size() == 1 ? Optional.of(named.get(0)) : Optional.empty();
    }
}
