package org.calx.core.defaults;

import java.util.function.Consumer;
import org.calx.core.clearing.ClearingTables;
import org.calx.core.reference.AccountRows;
import org.calx.core.reference.ClearingRows;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.ClearingOrder.SetHedger;
import org.calx.model.RejectReason;

/** The accounts that operators have recognised as hedgers in a product: a forced reduction reaches them last. */
public final class Hedgers {
    private final ClearingTables tables;
    private final AccountRows<SetHedger> recognised = new AccountRows<>();
    private final Consumer<SetHedger> teller = this::tell;

    public Hedgers(ClearingTables tables) {
        this.tables = tables;
    }

    /** Recognises an account or takes that back, or says why not. */
    public RejectReason set(SetHedger order) {
        RejectReason reason = tables.checkProduct(order.accountId(), order.productId());
        if (reason == RejectReason.NONE) {
            keep(order);
            tell(order);
        }
        return reason;
    }

    private void keep(SetHedger order) {
        recognised.put(order.accountId(), order.productId(), order.hedger() ? order : null);
    }

    /** Whether the account is one in the product. */
    public boolean includes(int accountId, int productId) {
        return recognised.get(accountId, productId) != null;
    }

    private void tell(SetHedger row) {
        tables.events().hedgerSet(row.accountId(), row.productId(), row.hedger());
    }

    /** Tells the products in which an account is one. @return how many events */
    public int tellOf(int accountId) {
        return recognised.tell(accountId, teller);
    }

    /** Writes who is one. */
    public void writeTo(SnapshotWriter writer) {
        writer.section("hedgers");
        ClearingRows.writeAll(writer, recognised.all());
    }

    /** Reads it; there is nobody yet. */
    public void readFrom(SnapshotReader reader) {
        reader.section("hedgers");
        ClearingRows.readAll(reader, SetHedger.class, this::keep);
    }
}
