package org.calx.core.clearing;

import org.calx.core.reference.CollateralRows;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.Currency;

/** Collateral as it stands in snapshots: the kinds with who has deposited them, then the cash that caps are held against and what was told. */
final class CollateralSnapshot {
    private static final int END = 0;

    private CollateralSnapshot() {}

    static void write(SnapshotWriter writer, CollateralRegister register) {
        writer.section("collateral");
        writer.writeInt(register.kinds.size());
        for (CollateralKind kind : register.kinds.values()) {
            CollateralRows.write(writer, kind.terms);
            writer.writeLong(kind.priceMicros);
            writer.writeLong(kind.pricedNs);
            writer.writeInt(kind.isPriced ? 1 : 0);
            writer.writeInt(kind.excludedProducts.size());
            kind.excludedProducts.forEach(writer::writeInt);
            writer.writeInt(kind.faceMicros.size());
            kind.faceMicros.forEach((accountId, face) -> {
                writer.writeInt(accountId);
                writer.writeLong(face);
            });
        }
        register.forEachAmounts((accountId, currency, cashMicros, toldMicros) -> {
            writer.writeInt(accountId);
            writer.writeInt(currency.ordinal());
            writer.writeLong(cashMicros);
            writer.writeLong(toldMicros);
        });
        writer.writeInt(END);
    }

    static void read(SnapshotReader reader, CollateralRegister register) {
        reader.section("collateral");
        for (int left = reader.readInt(); left > 0; left--) {
            CollateralKind kind = new CollateralKind(CollateralRows.read(reader));
            kind.priceMicros = reader.readLong();
            kind.pricedNs = reader.readLong();
            kind.isPriced = reader.readInt() != 0;
            for (int products = reader.readInt(); products > 0; products--) {
                kind.excludedProducts.add(reader.readInt());
            }
            for (int holders = reader.readInt(); holders > 0; holders--) {
                int accountId = reader.readInt();
                kind.faceMicros.put(accountId, reader.readLong());
            }
            register.kinds.put(kind.terms.kindId(), kind);
        }
        for (int accountId = reader.readInt(); accountId != END; accountId = reader.readInt()) {
            Currency currency = Currency.of(reader.readInt());
            long cashMicros = reader.readLong();
            register.restore(accountId, currency, cashMicros, reader.readLong());
        }
        register.endRestore();
    }
}
