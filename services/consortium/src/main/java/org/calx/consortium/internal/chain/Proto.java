package org.calx.consortium.internal.chain;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import java.util.List;
import org.calx.api.internal.file.Unchecked;

/**
 * A protobuf message whose fields go by number. The ledger uses a few fields of a few of CometBFT's messages, which is not worth generated code. As
 * in proto3, a zero or an empty text is left out.
 */
public final class Proto {
    private final UnknownFieldSet.Builder fields = UnknownFieldSet.newBuilder();

    /** A message that was received. */
    public record Read(UnknownFieldSet fields) {
        public long number(int field) {
            List<Long> values = fields.getField(field).getVarintList();
            return values.isEmpty() ? 0 : values.getLast();
        }

        public List<ByteString> all(int field) {
            return fields.getField(field).getLengthDelimitedList();
        }

        public ByteString bytes(int field) {
            return all(field).isEmpty() ? ByteString.EMPTY : all(field).getLast();
        }

        public Read message(int field) {
            return read(bytes(field));
        }
    }

    public static Read read(ByteString message) {
        try {
            return new Read(UnknownFieldSet.parseFrom(message));
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("a malformed message of the engine", e);
        }
    }

    public Proto number(int field, long value) {
        return value == 0 ? this : add(field, Field.newBuilder().addVarint(value));
    }

    Proto fixed64(int field, long value) {
        return value == 0 ? this : add(field, Field.newBuilder().addFixed64(value));
    }

    public Proto bytes(int field, byte[] value) {
        return value.length == 0 ? this : all(field, List.of(ByteString.copyFrom(value)));
    }

    public Proto text(int field, String value) {
        return bytes(field, value.getBytes(UTF_8));
    }

    /** A nested message is written even if it is empty. */
    public Proto message(int field, Proto value) {
        return all(field, List.of(value.encoded()));
    }

    public Proto all(int field, List<ByteString> values) {
        Field.Builder repeated = Field.newBuilder();
        values.forEach(repeated::addLengthDelimited);
        return add(field, repeated);
    }

    /** The message after its length. */
    public byte[] delimited() {
        ByteString message = encoded();
        byte[] bytes = new byte[CodedOutputStream.computeBytesSizeNoTag(message)];
        Unchecked.run(() -> CodedOutputStream.newInstance(bytes).writeBytesNoTag(message));
        return bytes;
    }

    public ByteString encoded() {
        return fields.build().toByteString();
    }

    private Proto add(int field, Field.Builder value) {
        fields.addField(field, value.build());
        return this;
    }
}
