package org.calx.core.clearing;

import org.calx.core.event.ExchangeEvents;
import org.calx.core.reference.Accounts;
import org.calx.core.reference.FeeTable;
import org.calx.core.reference.Instruments;
import org.calx.core.reference.Products;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.FeeTier;
import org.calx.model.ProductParameters;
import org.calx.model.RejectReason;

/** What fills cost: by the account's tier, and never more than the product's parameters say, by which orders reserve. */
public final class Fees {
    private final Products products;
    private final Instruments instruments;
    private final Accounts accounts;
    private final ExchangeEvents events;
    private final FeeTable table;
    private final int maxAccounts;

    /** By product and account; nothing for a product in which nobody has ever had a tier. */
    private final byte[][] tiers = new byte[Products.CAPACITY + 1][];

    Fees(int maxAccounts, Products products, Instruments instruments, Accounts accounts, ExchangeEvents events) {
        this.products = products;
        this.instruments = instruments;
        this.accounts = accounts;
        this.events = events;
        table = new FeeTable(products);
        this.maxAccounts = maxAccounts;
    }

    /** What the account pays as the aggressor of these lots, micros. */
    public long takerMicros(int accountId, int instrumentId, long lots) {
        ProductParameters parameters = instruments.row(instrumentId).product().parameters();
        long fee = parameters.takerFeeMicrosPerLot();
        FeeTier own = find(accountId, parameters.productId());
        return lots * (own == null ? fee : Math.min(fee, own.takerFeeMicrosPerLot()));
    }

    /** What it pays as the resting side of these lots, micros; negative for a rebate. */
    public long makerMicros(int accountId, int instrumentId, long lots) {
        ProductParameters parameters = instruments.row(instrumentId).product().parameters();
        long fee = parameters.makerFeeMicrosPerLot();
        FeeTier own = find(accountId, parameters.productId());
        return lots * (own == null ? fee : Math.min(fee, own.makerFeeMicrosPerLot()));
    }

    private FeeTier find(int accountId, int productId) {
        byte[] ofProduct = tiers[productId];
        return ofProduct == null || ofProduct[accountId] == 0 ? null : table.find(productId, ofProduct[accountId]);
    }

    /** Sets the fees of a tier. Emits {@code feeTierSet}. */
    public RejectReason set(FeeTier fees) {
        RejectReason reason = table.check(fees);
        if (reason == RejectReason.NONE) {
            table.set(fees);
            events.feeTierSet(fees);
        }
        return reason;
    }

    /** Whether the tiers can stay as they are under other parameters of a product. */
    public boolean allow(ProductParameters wanted) {
        return table.allows(wanted);
    }

    /** Puts an account into a tier in a product, 0 for none. Emits {@code accountFeeTierSet}. */
    public RejectReason setTier(int accountId, int productId, int tier) {
        if (!accounts.exists(accountId)) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (!products.exists(productId)) {
            return RejectReason.UNKNOWN_PRODUCT;
        }
        if (tier < 0 || tier > FeeTier.MAX_TIER) {
            return RejectReason.INVALID_PARAMETER;
        }
        put(accountId, productId, tier);
        events.accountFeeTierSet(accountId, productId, tier);
        return RejectReason.NONE;
    }

    private void put(int accountId, int productId, int tier) {
        if (tiers[productId] == null) {
            tiers[productId] = new byte[maxAccounts + 1];
        }
        tiers[productId][accountId] = (byte) tier;
    }

    /** Tells a product's tiers. @return how many rows */
    public int tellOfProduct(int productId) {
        int rows = 0;
        for (int tier = 1; tier <= FeeTier.MAX_TIER; tier++) {
            if (table.find(productId, tier) != null) {
                events.feeTierSet(table.find(productId, tier));
                rows++;
            }
        }
        return rows;
    }

    /** Tells an account's tiers. @return how many rows */
    public int tellOfAccount(int accountId) {
        int rows = 0;
        for (int id = 1; id <= Products.CAPACITY; id++) {
            if (tiers[id] != null && tiers[id][accountId] != 0) {
                events.accountFeeTierSet(accountId, id, tiers[id][accountId]);
                rows++;
            }
        }
        return rows;
    }

    /** Writes the tiers, then who is in one. */
    public void writeTo(SnapshotWriter writer) {
        writer.section("fees");
        table.writeTo(writer);
        for (int id = 1; id <= Products.CAPACITY; id++) {
            for (int account = 1; tiers[id] != null && account <= accounts.highestId(); account++) {
                if (tiers[id][account] != 0) {
                    writer.writeInt(id);
                    writer.writeInt(account);
                    writer.writeInt(tiers[id][account]);
                }
            }
        }
        writer.writeInt(0);
    }

    /** Reads them into this empty table. */
    public void readFrom(SnapshotReader reader) {
        reader.section("fees");
        table.readFrom(reader);
        for (int id = reader.readInt(); id != 0; id = reader.readInt()) {
            put(reader.readInt(), id, reader.readInt());
        }
    }
}
