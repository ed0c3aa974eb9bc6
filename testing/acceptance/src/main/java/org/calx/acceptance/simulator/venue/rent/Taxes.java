package org.calx.acceptance.simulator.venue.rent;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.calx.acceptance.simulator.venue.money.TaxArea;
import org.calx.acceptance.simulator.venue.story.Setup;
import org.calx.grid.money.journal.GridEntryType;
import org.calx.grid.state.Account;
import org.calx.service.internal.tax.BillingRegister;

/** The VAT of a commit's sales: what the bills state, and what a venue as principal keeps back from sellers. */
final class Taxes {
    /** The rate that the buyer pays, and the rate that the seller charges a venue that is the principal. */
    record Rates(long saleBps, long purchaseBps) {}

    private record Status(String country, boolean isBusiness) {}

    private final Commit commit;
    private final Setup setup;
    private final Map<Integer, Long> dueMicros = new TreeMap<>();
    private final Map<Integer, Long> unfundedMicros = new TreeMap<>();
    private long billedMicros;
    private int sales;

    Taxes(Commit commit) {
        this.commit = commit;
        setup = commit.world.setup();
    }

    /** Books a sale at the rates of the time of its supply, and returns what its payer is charged. */
    long sell(Sales.Sale sale, long commissionMicros) {
        long micros = chargeMicros(sale);
        book(sale, new Rates(saleBps(sale), purchaseBps(sale.payeeId(), sale.suppliedS())), micros, commissionMicros);
        return micros;
    }

    /** Books what the venue sells itself now, and returns what its payer is charged. */
    long sellOwn(int payerId, long micros, long includedBps) {
        long bps = rateBps(venue(), status(payerId), commit.nowS);
        long chargedMicros = Vat.convertMicros(micros, includedBps, bps);
        sales++;
        billedMicros += chargedMicros * bps / (ShownTerms.WHOLE_BPS + bps);
        return chargedMicros;
    }

    /** The net amount with the payer's tax. The price of a certificate includes any rate. */
    long chargeMicros(Sales.Sale sale) {
        boolean isFinal = sale.type() == GridEntryType.GREEN_PURCHASE || sale.payerId() == sale.payeeId();
        return isFinal ? sale.micros() : Vat.convertMicros(sale.micros(), Vat.includedBps(sale.deal()), saleBps(sale));
    }

    /** The part of a sale that some held cash pays for. */
    long coveredMicros(Sales.Sale sale, long heldMicros) {
        return Math.min(sale.micros(), chargeMicros(sale)) <= heldMicros
                ? sale.micros()
                : chargeMicros(sale) < sale.micros()
                        ? Vat.convertMicros(heldMicros, saleBps(sale), Vat.includedBps(sale.deal()))
                        : heldMicros;
    }

    /** An agent sells its service to the provider, so the commission has the provider's rate. */
    long commissionBaseMicros(Sales.Sale sale) {
        long bps = isPrincipal() ? saleBps(sale) : rateBps(venue(), status(sale.payeeId()), sale.suppliedS());
        return Vat.convertMicros(sale.micros(), Vat.includedBps(sale.deal()), bps);
    }

    /** The rate that a provider charges the venue. */
    long purchaseBps(int providerId, long timeS) {
        // The preset for China states no tax number, so sellers abroad charge that venue as they do a consumer.
        return rateBps(status(providerId), new Status(venue().country, !setup.isChina()), timeS);
    }

    /** The rate in a provider's listed prices. */
    long listedBps(int providerId) {
        return rentBps(providerId, 0, commit.nowS);
    }

    /** The rate of a new deal. Rates only rise, so its buyer pays the highest in its last second. */
    long agreedBps(int providerId, int buyerId, long endS) {
        return Math.max(listedBps(providerId), rentBps(providerId, buyerId, endS - 1));
    }

    private long saleBps(Sales.Sale sale) {
        return rentBps(sale.payeeId(), sale.payerId(), sale.suppliedS());
    }

    long rentBps(int sellerId, int buyerId, long timeS) {
        return rateBps(isPrincipal() ? venue() : status(sellerId), status(buyerId), timeS);
    }

    private Status venue() {
        return new Status(TaxArea.country(setup), true);
    }

    /** Books and returns a refund at the rates of what it refunds: the sales of that time first, then later ones, then earlier ones. */
    long refund(Sales.Sale sale) {
        List<GridStore.Taxed> sold = commit.store
                .taxed
                .allBefore()
                .filter(each -> each.contractId() == sale.contractId()
                        && each.payerId() == sale.payerId()
                        && each.payeeId() == sale.payeeId())
                .toList();
        long firstS = sold.stream()
                .mapToLong(GridStore.Taxed::fromS)
                .filter(fromS -> fromS <= sale.suppliedS())
                .reduce(0, Math::max);
        Comparator<GridStore.Taxed> earlierLast = Comparator.comparing(each -> each.fromS() < firstS);
        long includedBps = Vat.includedBps(sale.deal());
        long leftMicros = sale.micros();
        long refundMicros = 0;
        for (GridStore.Taxed part : sold.stream()
                .sorted(earlierLast.thenComparing(GridStore.Taxed::fromS))
                .toList()) {
            long dueMicros = Vat.convertMicros(leftMicros, includedBps, part.rates().saleBps);
            long micros = Math.clamp(part.micros(), 0, dueMicros);
            book(sale, part.rates(), -micros, 0);
            refundMicros += micros;
            leftMicros = Vat.convertMicros(dueMicros - micros, part.rates().saleBps, includedBps);
        }
        // The rest was never sold to this buyer, as with a contract's resold hours, and has the venue's own rate.
        long ownBps = TaxArea.rateBps(setup, TaxArea.country(setup), sale.suppliedS());
        long restMicros = Vat.convertMicros(leftMicros, includedBps, ownBps);
        book(sale, new Rates(ownBps, ownBps), -restMicros, 0);
        return refundMicros + restMicros;
    }

    private void book(Sales.Sale sale, Rates rates, long micros, long commissionMicros) {
        long grossBps = ShownTerms.WHOLE_BPS + rates.saleBps;
        boolean isIncluded = sale.type() == GridEntryType.GREEN_PURCHASE && rates.saleBps < rates.purchaseBps;
        long keptBps = isPrincipal() && !isIncluded ? rates.saleBps - rates.purchaseBps : 0;
        sales++;
        billedMicros += sale.isBilled() ? micros * rates.saleBps / grossBps : 0;
        // A seller's due tax is carried from sale to sale, so fractions that were dropped here would add up in one leg.
        long keptMicros = Vat.nearest((micros - commissionMicros) * keptBps, grossBps);
        dueMicros.put(sale.payeeId(), dueMicros(sale.payeeId()) + keptMicros);
        if (keptBps < 0) {
            unfundedMicros.put(sale.payeeId(), Math.max(0, unfundedMicros(sale.payeeId()) - keptMicros));
        }
    }

    /** Takes a seller's due tax within bounds. It is negative if the venue has kept back too much. */
    long take(int sellerId, long minMicros, long maxMicros) {
        long micros = Math.clamp(dueMicros(sellerId) + unfundedMicros(sellerId), minMicros, maxMicros);
        dueMicros.put(sellerId, dueMicros(sellerId) - micros);
        return micros;
    }

    /** Compares the tax on the bills, and the tax that is carried to later commits. */
    void finish() {
        compare(
                "the bills",
                commit.store.billedTaxMicros.changes().stream()
                        .mapToLong(Mirror.Change::after)
                        .sum(),
                billedMicros);
        unfundedMicros.forEach((sellerId, micros) -> compare(
                "the bank transfer to account " + sellerId, commit.store.account(sellerId).unfundedTaxMicros, micros));
        dueMicros.forEach((sellerId, micros) -> compare(
                "account " + sellerId,
                Objects.requireNonNullElse(commit.store.dueTaxMicros.get(sellerId), 0L),
                micros));
    }

    private void compare(String subject, long storedMicros, long micros) {
        if (Math.abs(storedMicros - micros) > sales * Commit.ROUNDING_MICROS) {
            commit.report("wrong-tax", "the tax of " + subject, "is " + storedMicros + " micros instead of " + micros);
        }
    }

    private long dueMicros(int sellerId) {
        return dueMicros.getOrDefault(
                sellerId, Objects.requireNonNullElse(commit.store.dueTaxMicros.before(sellerId), 0L));
    }

    /** The tax that a seller has charged the venue and that no buyer has paid. It waits for the operator. */
    private long unfundedMicros(int sellerId) {
        Account before = commit.store.accounts.before(sellerId);
        return unfundedMicros.getOrDefault(sellerId, before == null ? 0 : before.unfundedTaxMicros);
    }

    private boolean isPrincipal() {
        return "principal".equals(TaxArea.role(setup));
    }

    /** An account without details is a consumer in the venue's country. */
    private Status status(int accountId) {
        return new BillingRegister(commit.sql)
                .of(accountId)
                .map(details -> new Status(details.country(), details.taxId().isPresent()))
                .orElse(new Status(TaxArea.country(setup), false));
    }

    /** A business charges the rate of its buyer's country, except to a business abroad. */
    private long rateBps(Status seller, Status buyer, long timeS) {
        boolean isTaxed = seller.isBusiness && (!buyer.isBusiness || buyer.country.equals(seller.country));
        return isTaxed ? TaxArea.rateBps(setup, buyer.country, timeS) : 0;
    }
}
