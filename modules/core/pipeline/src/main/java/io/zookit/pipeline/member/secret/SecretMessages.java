package io.zookit.pipeline.member.secret;

import io.zookit.session.EnsembleSecret;
import io.zookit.session.SecretCoordinator.Decision;
import io.zookit.session.SecretCoordinator.Report;
import io.zookit.session.SecretUse;
import io.zookit.spi.consensus.ChannelMessage;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.WireFormatException;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Encodes a {@link Report} as a request on the member channel, and a {@link Decision} as its response. Decoding throws {@link WireFormatException}. */
final class SecretMessages {
    static final int TYPE = 2006;

    /** The attribute with a member's {@link SecretUse}, which a legacy member lacks. */
    static final String USE_ATTRIBUTE = "secret.use";

    /** The attribute that the leader changes to make all members report again. */
    static final String ROUND_ATTRIBUTE = "secret.round";

    private SecretMessages() {}

    static ChannelMessage request(Report report) {
        JuteWriter writer = new JuteWriter(128);
        writer.writeLong(report.serverId());
        writer.writeString(report.use().name());
        writer.writeBoolean(report.joined());
        writer.writeBoolean(report.founder());
        write(report.secret(), writer);
        writer.writeBoolean(report.stored());
        writer.writeBoolean(report.verifies());
        return new ChannelMessage(TYPE, writer.toByteArray());
    }

    static Report report(ChannelMessage request) {
        JuteReader reader = JuteReader.of(request.body());
        return new Report(
                reader.readLong(),
                use(reader.readString()).orElseThrow(() -> new WireFormatException("an unknown use of the secret")),
                reader.readBoolean(),
                reader.readBoolean(),
                readSecret(reader),
                reader.readBoolean(),
                // The report of 2.0.0 ends here.
                reader.remaining() > 0 && reader.readBoolean());
    }

    static ChannelMessage response(Decision decision) {
        JuteWriter writer = new JuteWriter(128);
        write(decision.secret(), writer);
        writer.writeBoolean(decision.fileRequired());
        writer.writeBoolean(decision.pending());
        return new ChannelMessage(TYPE, writer.toByteArray());
    }

    static Decision decision(ChannelMessage response) {
        JuteReader reader = JuteReader.of(response.body());
        return new Decision(readSecret(reader), reader.readBoolean(), reader.readBoolean());
    }

    static Optional<SecretUse> use(@Nullable String name) {
        return Arrays.stream(SecretUse.values())
                .filter(use -> use.name().equals(name))
                .findFirst();
    }

    private static void write(@Nullable EnsembleSecret secret, JuteWriter writer) {
        writer.writeString(secret == null ? null : secret.text());
    }

    private static @Nullable EnsembleSecret readSecret(JuteReader reader) {
        String text = reader.readString();
        EnsembleSecret secret = text == null ? null : EnsembleSecret.parse(text);
        if (text != null && secret == null) {
            throw new WireFormatException("a malformed secret");
        }
        return secret;
    }
}
