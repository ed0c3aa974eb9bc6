package org.calx.grid.internal.money;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Grid;
import org.calx.model.ProtocolVersion;
import org.calx.service.internal.tax.TaxAccount;
import org.calx.service.internal.tax.TaxLedger;
import org.calx.service.method.Field;
import org.calx.view.MarketView;

/**
 * The tax that a venue as principal keeps back from providers: what it owes on their rent, beyond what they charge it. It goes the way of
 * the commission, to an account that cannot pay, so the tax of a refund is set off against the provider's next payments.
 */
public record ProviderTax(Grid grid) {
    /** Tax that is not set off yet. */
    public record OwedTax(
            @Field("The provider.") int accountId,

            @Field("What the venue owes it; negative for what it owes the venue.")
            BigDecimal amount) {}

    void onSale(int providerId, long commissionMicros, long keptMicros) {
        post(TaxAccount.COMMISSIONS, TaxAccount.UNSETTLED_RENT, commissionMicros);
        post(TaxAccount.PROVIDER_TAX, TaxAccount.UNSETTLED_RENT, keptMicros);
        add(providerId, keptMicros);
    }

    /**
     * Takes what is due from a payment to a provider. The caller pays it to {@code Commission.PAYEE_ID}.
     *
     * @param commissionMicros the most that can be returned, by paying the venue less
     * @param maxMicros the most that can be kept back
     * @return negative for what is returned
     */
    public long take(int providerId, long commissionMicros, long maxMicros) {
        if (grid.runtime.venue().venue().protocolVersion() < ProtocolVersion.THIN_VENUE.number()) {
            // The exchange takes no payments for the venue yet, so the tax waits for the upgrade.
            return 0;
        }
        long dueMicros = grid.sql().number("SELECT micros FROM provider_tax WHERE account = ?", providerId);
        long micros = Math.clamp(dueMicros, -commissionMicros, Math.max(0, maxMicros));
        post(TaxAccount.COMMISSIONS, TaxAccount.PROVIDER_TAX, micros);
        add(providerId, -micros);
        return micros;
    }

    /** The providers with tax that is not set off yet. */
    public List<OwedTax> owed() {
        return grid.sql()
                .query(
                        "SELECT account, micros FROM provider_tax WHERE micros <> 0 ORDER BY account",
                        row -> new OwedTax(row.getInt(1), Amounts.decimal(-row.getLong(2))));
    }

    private void add(int providerId, long micros) {
        if (micros != 0) {
            grid.sql()
                    .update(
                            "INSERT INTO provider_tax VALUES (?, ?) ON CONFLICT (account) DO UPDATE SET micros = provider_tax.micros + excluded.micros",
                            providerId,
                            micros);
        }
    }

    /** On the business date, under which the books have the payment itself. */
    private void post(TaxAccount debit, TaxAccount credit, long micros) {
        if (micros != 0) {
            long day = 0;
            for (MarketView market : grid.runtime.venue().listings().markets()) {
                day = Math.max(day, market.businessDay());
            }
            LocalDate date = day > 0 ? LocalDate.ofEpochDay(day) : grid.taxRules.date(grid.nowS());
            new TaxLedger(grid.sql()).transfer(date, grid.settings.currency(), debit, credit, micros);
        }
    }
}
