package io.zookit.wire;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.model.Stat;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class JuteTest {
    private final JuteWriter writer = new JuteWriter(1);

    private JuteReader written() {
        return JuteReader.of(writer.toByteArray());
    }

    @Test
    void writtenValuesRoundTrip() {
        writer.writeByte(-3);
        writer.writeBoolean(true);
        writer.writeInt(Integer.MIN_VALUE);
        writer.writeLong(Long.MAX_VALUE);
        writer.writeString("/a\u00e9\u20ac");
        writer.writeString(null);
        writer.writeBuffer(new byte[] {1, 2});
        writer.writeBuffer(null);
        writer.writeBuffer(new byte[0]);
        writer.writeStrings(List.of("x", ""));
        writer.writeAcls(List.of(new Acl(31, Id.ANYONE)));
        JuteReader reader = written();
        assertEquals(-3, reader.readByte());
        assertTrue(reader.readBoolean());
        assertEquals(Integer.MIN_VALUE, reader.readInt());
        assertEquals(Long.MAX_VALUE, reader.readLong());
        assertEquals("/a\u00e9\u20ac", reader.readString());
        assertNull(reader.readString());
        assertArrayEquals(new byte[] {1, 2}, reader.readBuffer());
        assertNull(reader.readBuffer());
        assertArrayEquals(new byte[0], reader.readBuffer());
        assertEquals(List.of("x", ""), reader.readStrings());
        assertEquals(Acl.OPEN_UNSAFE, reader.readAcls());
        assertEquals(0, reader.remaining());
    }

    /** A writer that shares long buffers produces the same bytes, whatever is inserted or discarded. */
    @Test
    void sharedBuffersKeepTheirPositionInTheOutput() {
        JuteWriter sharing = new JuteWriter(1, 4);
        byte[] source = {0, 1, 2, 3, 4, 5, 6, 7};
        JuteWriter earlier = new JuteWriter(8);
        earlier.writeLong(-1);
        for (JuteWriter each : List.of(writer, sharing)) {
            for (int i = 0; i < 3; i++) {
                int frame = each.beginFrame();
                each.writeUnchanging(source, 1, 6);
                int kept = each.size();
                each.writeUnchanging(source, 0, 8);
                each.writeUnchanging(source, 0, 3);
                each.truncate(kept);
                each.writeUnchanging(source, 2, 4);
                each.writeInt(i);
                assertEquals(4 + 6 + 4 + 4 + 4, each.endFrame(frame));
                each.insert(frame, earlier);
            }
        }
        assertEquals(writer.size(), sharing.size());
        JuteWriter taken = new JuteWriter(1);
        List<byte[]> shared = new ArrayList<>();
        sharing.takeParts((bytes, offset, length, unchanging) -> {
            taken.writeRaw(bytes, offset, length);
            if (unchanging && bytes == source) {
                shared.add(bytes);
            }
        });
        assertArrayEquals(writer.toByteArray(), taken.toByteArray());
        assertEquals(6, shared.size());
    }

    @Test
    void aLongOutputInPiecesEqualsTheOutputInOneArray() {
        JuteWriter pieces = new JuteWriter(16, 32 << 10);
        byte[] source = new byte[60_000];
        new Random(1).nextBytes(source);
        for (JuteWriter each : List.of(writer, pieces)) {
            Random random = new Random(2);
            for (int frames = 0; frames < 20; frames++) {
                int frame = each.beginFrame();
                int mark = each.size();
                for (int i = random.nextInt(200); i > 0; i--) {
                    int length = random.nextInt(random.nextBoolean() ? 10 : source.length - 1);
                    switch (random.nextInt(10)) {
                        case 0 -> each.truncate(mark);
                        case 1 -> mark = each.size();
                        case 2 -> each.writeUnchanging(source, 1, length);
                        case 3 -> each.writeString("n".repeat(length));
                        default -> each.writeBuffer(source, 0, length);
                    }
                }
                each.endFrame(frame);
                JuteWriter earlier = new JuteWriter(0, 4);
                earlier.writeUnchanging(source, 0, random.nextInt(source.length));
                each.insert(frame, earlier);
            }
        }
        JuteWriter taken = new JuteWriter(1);
        pieces.takeParts((bytes, offset, length, unchanging) -> {
            assertTrue(bytes.length < 512 << 10, "no piece needs a heap region of its own");
            taken.writeRaw(bytes, offset, length);
        });
        assertTrue(taken.size() > 4 << 20);
        assertArrayEquals(writer.toByteArray(), taken.toByteArray());
    }

    @Test
    void integersAreBigEndianAndASupplementaryCharacterHasFourBytes() {
        writer.writeInt(0x01020304);
        writer.writeString("\ud83d\ude00");
        assertEquals("0102030400000004f09f9880", HexFormat.of().formatHex(writer.toByteArray()));
    }

    @Test
    void unicodeStringsRoundTrip() {
        for (String text : List.of("a\ud83d\ude00b", "\ud800\udc00", "\udbff\udfff", "\u07ff\u0800\uffff", "\ufffd")) {
            writer.clear();
            writer.writeString(text);
            assertEquals(text, JuteReader.of(writer.toByteArray()).readString());
        }
    }

    @Test
    void aLoneSurrogateIsReplaced() {
        writer.writeString("a\ud83d" + "b\ude00");
        assertEquals("a\ufffdb\ufffd", JuteReader.of(writer.toByteArray()).readString());
    }

    @Test
    void aStatHasItsFieldsInProtocolOrder() {
        Stat stat = new Stat(1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11);
        writer.writeStat(stat);
        assertEquals(
                "0000000000000001000000000000000200000000000000030000000000000004000000050000000600000007"
                        + "0000000000000008000000090000000a000000000000000b",
                HexFormat.of().formatHex(writer.toByteArray()));
        assertEquals(stat, written().readStat());
    }

    /** The reader recognizes the open ACL by its bytes. An ACL that differs in any byte may restrict access. */
    @Test
    void anAclThatDiffersInOneByteIsNotTheOpenAcl() {
        writer.writeAcls(Acl.OPEN_UNSAFE);
        byte[] open = writer.toByteArray();
        assertSame(Acl.OPEN_UNSAFE, JuteReader.of(open).readAcls());
        for (int at = 0; at < open.length; at++) {
            byte[] other = open.clone();
            other[at] ^= 1;
            assertFalse(isOpen(other), "byte " + at);
        }
    }

    private static boolean isOpen(byte[] list) {
        try {
            return JuteReader.of(list).readAcls().equals(Acl.OPEN_UNSAFE);
        } catch (WireFormatException noList) {
            return false;
        }
    }

    @Test
    void aConnectResponseHasAsManyFieldsAsTheRequest() {
        ConnectResponse response = new ConnectResponse(1, 2, new byte[] {3}, true);
        response.write(writer, 4, true);
        String same = "00000004" + "00000001" + "0000000000000002" + "0000000103";
        assertEquals("00000016" + same + "01", HexFormat.of().formatHex(writer.toByteArray()));
        writer.clear();
        response.write(writer, 4, false);
        assertEquals("00000015" + same, HexFormat.of().formatHex(writer.toByteArray()));
    }

    @Test
    void aFrameHasItsLengthAndEventsAreInsertedBeforeIt() {
        writer.writeByte(9);
        int frame = writer.beginFrame();
        ReplyHeader.write(writer, 7, 8, ErrorCode.NO_NODE);
        writer.endFrame(frame);
        JuteWriter earlier = new JuteWriter(2);
        earlier.writeInt(0x0a0b0c0d);
        writer.insert(frame, earlier);
        assertEquals(
                "090a0b0c0d00000010000000070000000000000008ffffff9b",
                HexFormat.of().formatHex(writer.toByteArray()));
    }

    @Test
    void claimedLengthsAllocateNothing() {
        for (int claimed : new int[] {Integer.MAX_VALUE, -2, 5}) {
            writer.clear();
            writer.writeInt(claimed);
            writer.writeInt(0);
            assertThrows(WireFormatException.class, () -> written().readBuffer());
            assertThrows(WireFormatException.class, () -> written().readString());
        }
        writer.clear();
        writer.writeInt(Integer.MAX_VALUE);
        assertThrows(WireFormatException.class, () -> written().readStrings());
        assertThrows(WireFormatException.class, () -> written().readAcls());
    }

    /** Apache ZooKeeper parses any body as a list of paths. */
    @Test
    void closeSessionWithoutAListHasNoBodyAndNoDigest() {
        TxnHeader header = new TxnHeader(1, 2, 3, 4);
        TxnCodec.write(writer, header, new Txn.CloseSession(null), 5L);
        assertEquals(32, writer.size());
        assertEquals(new LoggedTxn(header, new Txn.CloseSession(null), null), TxnCodec.read(written()));
        writer.clear();
        TxnCodec.write(writer, header, new Txn.CloseSession(List.of()), 5L);
        assertEquals(48, writer.size());
        assertEquals(new Txn.CloseSession(List.of()), TxnCodec.read(written()).txn());
    }

    /** Apache ZooKeeper writes this with closeSessionTxn.enabled=false. */
    @Test
    void closeSessionMayHaveADigestAndNoList() {
        TxnHeader header = new TxnHeader(1, 2, 3, 4);
        TxnCodec.write(writer, header, new Txn.CloseSession(null), null);
        writer.writeInt(2);
        writer.writeLong(5);
        LoggedTxn expected = new LoggedTxn(header, new Txn.CloseSession(null), new LoggedTxn.Digest(2, 5));
        assertEquals(expected, TxnCodec.read(written()));
        writer.clear();
        TxnCodec.write(writer, header, new Txn.CloseSession(List.of("/abc")), null);
        assertEquals(
                new Txn.CloseSession(List.of("/abc")), TxnCodec.read(written()).txn());
    }

    @Test
    void negativeCountsAreNullOrEmpty() {
        writer.writeInt(-1);
        assertEquals(-1, written().readVectorCount(4));
        writer.clear();
        writer.writeInt(-7);
        assertEquals(0, written().readVectorCount(4));
        assertEquals(List.of(), written().readAcls());
    }

    @Test
    void aTruncatedValueIsRefusedAtEveryByte() {
        writer.writeLong(1);
        writer.writeString("abc");
        byte[] whole = writer.toByteArray();
        for (int length = 0; length < whole.length; length++) {
            JuteReader reader = JuteReader.of(Arrays.copyOf(whole, length));
            assertThrows(WireFormatException.class, () -> {
                reader.readLong();
                reader.readString();
            });
        }
    }

    @Test
    void aConnectRequestMayLackItsLastByte() {
        writer.writeInt(0);
        writer.writeLong(5);
        writer.writeInt(10_000);
        writer.writeLong(77);
        writer.writeBuffer(null);
        ConnectRequest old = ConnectRequest.read(written());
        assertEquals(77, old.sessionId());
        assertEquals(0, old.password().length);
        assertTrue(!old.hasReadOnly() && !old.readOnly());
        writer.writeBoolean(true);
        writer.writeInt(99);
        ConnectRequest current = ConnectRequest.read(written());
        assertTrue(current.hasReadOnly() && current.readOnly(), "and bytes after it are ignored");
    }

    @Test
    void anyBytesAreATransactionOrOneTypedError() {
        long seed = 42;
        SplittableRandom random = new SplittableRandom(seed);
        int refused = 0;
        for (int i = 0; i < 100_000; i++) {
            byte[] bytes = new byte[random.nextInt(120)];
            for (int b = 0; b < bytes.length; b++) {
                bytes[b] = (byte) (random.nextInt(4) == 0 ? random.nextInt(256) : random.nextInt(24));
            }
            if (bytes.length > 32) {
                bytes[28] = 0;
                bytes[29] = 0;
                bytes[30] = 0;
            }
            try {
                TxnCodec.read(JuteReader.of(bytes));
            } catch (WireFormatException expected) {
                refused++;
            } catch (RuntimeException | Error escaped) {
                throw new AssertionError("seed " + seed + ", run " + i, escaped);
            }
        }
        assertTrue(refused > 1_000);
    }
}
