package org.calx.core.reference;

import org.calx.core.contract.NumericBounds;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.FeeTier;
import org.calx.model.ProductParameters;
import org.calx.model.RejectReason;

/** What each tier pays in each product. No rebate of a maker is larger than the least that a taker pays. */
public final class FeeTable {
    private static final int ROWS = FeeTier.MAX_TIER + 1;

    private final Products products;
    private final FeeTier[] tiers = new FeeTier[(Products.CAPACITY + 1) * ROWS];

    public FeeTable(Products products) {
        this.products = products;
    }

    /** Why the fees cannot be set, or {@link RejectReason#NONE}. */
    public RejectReason check(FeeTier wanted) {
        if (!products.exists(wanted.productId())) {
            return RejectReason.UNKNOWN_PRODUCT;
        }
        long most = NumericBounds.MAX_FEE_MICROS;
        boolean isPossible = NumericBounds.isWithin(wanted.tier(), 1, FeeTier.MAX_TIER)
                && NumericBounds.isWithin(wanted.makerFeeMicrosPerLot(), -most, most)
                && NumericBounds.isWithin(wanted.takerFeeMicrosPerLot(), 0, most);
        ProductParameters parameters = products.parameters(wanted.productId());
        return isPossible && parameters != null && isCovered(parameters, wanted)
                ? RejectReason.NONE
                : RejectReason.INVALID_PARAMETER;
    }

    /** Whether the tiers can stay as they are under other parameters of a product. */
    public boolean allows(ProductParameters wanted) {
        return !products.exists(wanted.productId()) || isCovered(wanted, null);
    }

    private boolean isCovered(ProductParameters parameters, FeeTier wanted) {
        long maker = parameters.makerFeeMicrosPerLot();
        long taker = parameters.takerFeeMicrosPerLot();
        for (int tier = 1; tier < ROWS; tier++) {
            boolean isWanted = wanted != null && wanted.tier() == tier;
            FeeTier fees = isWanted ? wanted : find(parameters.productId(), tier);
            if (fees != null) {
                maker = Math.min(maker, fees.makerFeeMicrosPerLot());
                taker = Math.min(taker, fees.takerFeeMicrosPerLot());
            }
        }
        return maker + taker >= 0;
    }

    /** Replaces a tier's fees by checked ones. */
    public void set(FeeTier checked) {
        tiers[checked.productId() * ROWS + checked.tier()] = checked;
    }

    /** What a tier pays in a product, or null if that was never set. */
    public FeeTier find(int productId, int tier) {
        return tiers[productId * ROWS + tier];
    }

    /** Writes all that were set. */
    public void writeTo(SnapshotWriter writer) {
        for (FeeTier fees : tiers) {
            if (fees != null) {
                writer.writeInt(fees.productId());
                write(writer, fees);
            }
        }
        writer.writeInt(0);
    }

    /** Reads them into this empty table. */
    public void readFrom(SnapshotReader reader) {
        for (int id = reader.readInt(); id != 0; id = reader.readInt()) {
            set(read(reader, id));
        }
    }

    /** Writes a tier's fees, all but the id of the product. */
    public static void write(SnapshotWriter writer, FeeTier fees) {
        writer.writeInt(fees.tier());
        writer.writeLong(fees.makerFeeMicrosPerLot());
        writer.writeLong(fees.takerFeeMicrosPerLot());
    }

    /** Reads what {@link #write} wrote. */
    public static FeeTier read(SnapshotReader reader, int productId) {
        return new FeeTier(productId, reader.readInt(), reader.readLong(), reader.readLong());
    }
}
