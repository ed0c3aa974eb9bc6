package org.calx.core.contract;

import java.util.Arrays;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.ClearingOrder.StagePayoffCode;
import org.calx.model.Digest;
import org.calx.model.PayoffTerms;

/** The terms and code of programmable payoffs in a snapshot. */
public final class PayoffRows {
    private PayoffRows() {}

    static void write(SnapshotWriter writer, PayoffTerms terms) {
        write(writer, terms.module());
        writer.writeLong(terms.capMicros());
        writer.writeLong(terms.fallbackMicros());
        writer.writeInt(terms.fuel());
        writer.writeInt(terms.secondProductId());
        terms.parameters().forEach(writer::writeLong);
    }

    static PayoffTerms readTerms(SnapshotReader reader) {
        return new PayoffTerms(
                readDigest(reader),
                reader.readLong(),
                reader.readLong(),
                reader.readInt(),
                reader.readInt(),
                Arrays.stream(readLongs(reader, PayoffTerms.PARAMETERS)).boxed().toList());
    }

    /** Writes a part of a module. */
    public static void write(SnapshotWriter writer, StagePayoffCode part) {
        write(writer, part.module());
        writer.writeInt(part.lengthBytes());
        writer.writeInt(part.offsetBytes());
        writer.writeInt(part.codeWords().length);
        for (long word : part.codeWords()) {
            writer.writeLong(word);
        }
    }

    /** Reads a part of a module. */
    public static StagePayoffCode readPart(SnapshotReader reader) {
        return new StagePayoffCode(
                readDigest(reader), reader.readInt(), reader.readInt(), readLongs(reader, reader.readInt()));
    }

    private static void write(SnapshotWriter writer, Digest digest) {
        writer.writeLong(digest.first());
        writer.writeLong(digest.second());
        writer.writeLong(digest.third());
        writer.writeLong(digest.fourth());
    }

    private static Digest readDigest(SnapshotReader reader) {
        return new Digest(reader.readLong(), reader.readLong(), reader.readLong(), reader.readLong());
    }

    private static long[] readLongs(SnapshotReader reader, int count) {
        long[] values = new long[count];
        Arrays.setAll(values, unused -> reader.readLong());
        return values;
    }
}
