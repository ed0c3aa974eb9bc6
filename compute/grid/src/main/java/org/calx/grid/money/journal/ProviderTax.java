package org.calx.grid.money.journal;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import org.calx.grid.state.Account;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.parts.Customers;
import org.calx.grid.state.parts.GridClock;
import org.calx.grid.state.parts.MarketPolicy;
import org.calx.grid.state.parts.Transactions;
import org.calx.model.ProtocolVersion;
import org.calx.service.ServiceRuntime;
import org.calx.service.internal.tax.TaxAccount;
import org.calx.service.internal.tax.TaxLedger;
import org.calx.service.method.ApiException;
import org.calx.service.method.Field;
import org.calx.view.MarketView;

/**
 * The tax that a venue as principal keeps back from providers: what it owes on their rent, beyond what they charge it. It goes the way of
 * the commission, to an account that cannot pay, so tax that was kept back from refunded rent is set off against the provider's next
 * payments. Tax that no buyer has paid is never set off: the operator checks it, and pays it by bank.
 */
public record ProviderTax(
        Transactions transactions, GridClock clock, ServiceRuntime runtime, MarketPolicy policy, Customers customers) {
    /** Tax that is not set off yet. */
    public record OwedTax(
            @Field("The provider.") int accountId,

            @Field("What the venue owes it; negative for what it owes the venue.")
            BigDecimal amount) {}

    /** A bank transfer of tax from the venue to a provider. */
    public record TaxTransfer(
            @Field(value = "The provider.", min = 1) int accountId,

            @Field(value = "At most what the venue owes it.", min = 0, max = 1_000_000_000)
            BigDecimal amount,

            @Field(value = "The transfer's reference. A repeat changes nothing.", min = 1, max = 140)
            String reference) {}

    /**
     * Stops setting off tax that the operator pays by bank, and returns what is left. The books take the payment from the bank's statement.
     *
     * @throws ApiException if the venue does not owe that much, or the reference was used for another amount
     */
    public OwedTax record(TaxTransfer transfer) {
        int providerId = transfer.accountId();
        Account provider = customers.accounts().get(providerId);
        long micros = Amounts.micros("amount", transfer.amount());
        Long recordedMicros = provider == null ? null : provider.taxTransfersMicros.get(transfer.reference());
        if (recordedMicros == null) {
            long owedMicros = Math.max(0, -dueMicros(providerId));
            if (micros == 0) {
                throw ApiException.invalid("amount", "must be above 0");
            }
            if (micros > owedMicros) {
                throw ApiException.invalid("amount", "must be at most " + Amounts.decimal(owedMicros));
            }
            customers.account(providerId).taxTransfersMicros.put(transfer.reference(), micros);
            add(providerId, micros);
            addUnfunded(providerId, -micros);
        } else if (recordedMicros != micros) {
            throw ApiException.invalid("reference", "was already used with other parameters");
        }
        return new OwedTax(providerId, Amounts.decimal(-dueMicros(providerId)));
    }

    private long dueMicros(int providerId) {
        return transactions.sql().number("SELECT micros FROM provider_tax WHERE account = ?", providerId);
    }

    void onSale(int providerId, long commissionMicros, long keptMicros) {
        post(TaxAccount.COMMISSIONS, TaxAccount.UNSETTLED_RENT, commissionMicros);
        post(TaxAccount.PROVIDER_TAX, TaxAccount.UNSETTLED_RENT, keptMicros);
        add(providerId, keptMicros);
    }

    /** Changes the part of the venue's debt that no buyer has paid. What is refunded beyond that part is kept back like any due tax. */
    void addUnfunded(int providerId, long micros) {
        Account provider = customers.account(providerId);
        provider.unfundedTaxMicros = Math.max(0, provider.unfundedTaxMicros + micros);
    }

    /**
     * Takes what is due from a payment to a provider. The caller pays it to {@code Commission.PAYEE_ID}.
     *
     * @param commissionMicros the most that can be returned, by paying the venue less
     * @param maxMicros the most that can be kept back
     * @return negative for what is returned
     */
    public long take(int providerId, long commissionMicros, long maxMicros) {
        if (runtime.venue().venue().protocolVersion() < ProtocolVersion.THIN_VENUE.number()) {
            // The exchange takes no payments for the venue yet, so the tax waits for the upgrade.
            return 0;
        }
        Account provider = customers.accounts().get(providerId);
        long dueMicros = dueMicros(providerId) + (provider == null ? 0 : provider.unfundedTaxMicros);
        long micros = Math.clamp(dueMicros, -commissionMicros, Math.max(0, maxMicros));
        post(TaxAccount.COMMISSIONS, TaxAccount.PROVIDER_TAX, micros);
        add(providerId, -micros);
        return micros;
    }

    /** The providers with tax that is not set off yet. */
    public List<OwedTax> owed() {
        return transactions
                .sql()
                .query(
                        "SELECT account, micros FROM provider_tax WHERE micros <> 0 ORDER BY account",
                        row -> new OwedTax(row.getInt(1), Amounts.decimal(-row.getLong(2))));
    }

    private void add(int providerId, long micros) {
        if (micros != 0) {
            transactions
                    .sql()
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
            for (MarketView market : runtime.venue().listings().markets()) {
                day = Math.max(day, market.businessDay());
            }
            LocalDate date =
                    day > 0 ? LocalDate.ofEpochDay(day) : policy.taxRules().date(clock.nowS());
            new TaxLedger(transactions.sql()).transfer(date, policy.settings().currency(), debit, credit, micros);
        }
    }
}
