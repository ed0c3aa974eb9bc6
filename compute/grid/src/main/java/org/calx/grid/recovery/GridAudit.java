package org.calx.grid.recovery;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.calx.grid.money.journal.DealHolds;
import org.calx.grid.money.journal.GridDeals;
import org.calx.grid.money.journal.PaymentCause;
import org.calx.grid.money.journal.PaymentCause.Purpose;
import org.calx.grid.state.Table;
import org.calx.grid.state.parts.CardCredit;
import org.calx.service.money.journal.DealId;
import org.calx.service.money.journal.Deals;
import org.calx.service.money.journal.Period;
import org.calx.service.store.Transaction;

/**
 * Gives the audit the compute market's deals, and all its other documents in memory.
 *
 * @param holds what the documents say is held
 * @param tables all kinds of document
 * @param cardCredit knows which leases are paid by card
 */
record GridAudit(DealHolds holds, List<Table<?>> tables, CardCredit cardCredit) implements Deals {
    /** The kinds of deal whose tables have another name. */
    private static final Map<String, String> KINDS =
            Map.of("lease_order", GridDeals.BID, "firm_contract", GridDeals.CONTRACT, "account", GridDeals.BOND);

    @Override
    public List<DealId> open(Transaction sql) {
        List<DealId> open = new ArrayList<>(holds.open());
        tables.forEach(table -> table.open().forEach(document -> open.add(new DealId(kindOf(table), document.id))));
        return open;
    }

    @Override
    public Map<String, Long> heldMicros(Transaction sql, DealId deal) {
        return holds.heldMicros(deal);
    }

    @Override
    public Optional<Runnable> restorer(
            Transaction sql, DealId deal, String pocket, Map<Integer, Long> microsByAccount) {
        return holds.restorer(deal, pocket, microsByAccount);
    }

    @Override
    public boolean matchesStore(Transaction sql, DealId document) {
        return tableOf(document).map(table -> table.audit(document.number())).orElse(true);
    }

    @Override
    public void overwriteStored(Transaction sql, DealId document) {
        tableOf(document).ifPresent(table -> table.overwrite(document.number()));
    }

    /** The parts of a payment would show a buyer the commission, the investors' shares and a reseller's margin. */
    @Override
    public boolean showsPurposes() {
        return false;
    }

    @Override
    public OptionalInt proxyOf(Transaction sql, DealId deal, int accountId) {
        return cardCredit.funding(PaymentCause.describe(Purpose.RENT, deal, Period.NONE)).stream()
                .filter(funding -> funding.accountId() == accountId)
                .mapToInt(CardCredit.Funding::payerId)
                .findFirst();
    }

    private Optional<Table<?>> tableOf(DealId document) {
        return tables.stream()
                .filter(table -> kindOf(table).equals(document.kind()))
                .findFirst();
    }

    private static String kindOf(Table<?> table) {
        return KINDS.getOrDefault(table.name(), table.name());
    }
}
