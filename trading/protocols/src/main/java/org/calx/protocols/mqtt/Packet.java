package org.calx.protocols.mqtt;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.stream.Stream;

/** An MQTT control packet. @param header the first byte: type and flags */
record Packet(int header, ByteBuffer body) {
    static final int CONNECT = 0x10;
    static final int CONNACK = 0x20;
    static final int PUBLISH = 0x30;
    static final int SUBSCRIBE = 0x82;
    static final int SUBACK = 0x90;
    static final int UNSUBSCRIBE = 0xa2;
    static final int UNSUBACK = 0xb0;
    static final int PINGREQ = 0xc0;
    static final int PINGRESP = 0xd0;
    static final int DISCONNECT = 0xe0;
    static final int MAX_BYTES = 16 << 10;

    static Packet read(DataInputStream in) throws IOException {
        int header = in.readUnsignedByte();
        byte[] body = new byte[length(in)];
        in.readFully(body);
        return new Packet(header, ByteBuffer.wrap(body));
    }

    /** Reads a variable byte integer. @throws ProtocolException above {@link #MAX_BYTES} */
    static int length(DataInputStream in) throws IOException {
        int length = 0;
        for (int shift = 0; shift < 28 && length <= MAX_BYTES; shift += 7) {
            int next = in.readUnsignedByte();
            length |= (next & 0x7f) << shift;
            if (next < 0x80 && length <= MAX_BYTES) {
                return length;
            }
        }
        throw new ProtocolException("a packet is too long");
    }

    /** The body, for reading; a short one ends in {@link EOFException}. */
    DataInputStream fields() {
        return new DataInputStream(new ByteArrayInputStream(body.array()));
    }

    static String text(DataInputStream in) throws IOException {
        byte[] bytes = new byte[in.readUnsignedShort()];
        in.readFully(bytes);
        return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    }

    /** The bytes of a packet whose body is these parts. */
    static byte[] encode(int header, byte[]... parts) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(header);
        int length = Stream.of(parts).mapToInt(part -> part.length).sum();
        for (; length >= 0x80; length >>>= 7) {
            out.write(length & 0x7f | 0x80);
        }
        out.write(length);
        Stream.of(parts).forEach(out::writeBytes);
        return out.toByteArray();
    }

    static byte[] twoBytes(int value) {
        return new byte[] {(byte) (value >> 8), (byte) value};
    }
}
