package org.calx.acceptance.simulator.venue.rent;

import java.util.List;
import java.util.Objects;
import org.calx.acceptance.simulator.venue.story.JournalFeed;
import org.calx.core.ledger.HouseAccount;
import org.calx.finance.delivery.LeaseContract;
import org.calx.grid.internal.api.ContractApi.ContractPricing;
import org.calx.grid.internal.api.ContractApi.ContractSide;
import org.calx.grid.internal.money.GridEntryType;
import org.calx.grid.internal.state.DamagesTest;
import org.calx.grid.internal.state.FirmContract;
import org.calx.grid.internal.state.IndexRent;
import org.calx.grid.internal.state.Tender;
import org.calx.grid.state.Account;
import org.calx.service.method.ApiJson;

/** What the parties to a firm contract pay each other beside rent and credits. */
record ContractRules(Commit commit, Sales sales, FirmContract before, FirmContract contract) {
    private static final long REPLACEMENT_COST_PERCENT = 2;
    private static final int MIN_RIVALS = 2;

    /** After a default the loser on the unpaid months pays. A defaulter's gain is less the cost of finding a replacement. */
    void expectCloseOut() {
        ContractTerms terms = new ContractTerms(commit, before);
        FirmContract.Month last = before.months.stream()
                .filter(FirmContract.Month::isUnpaid)
                .reduce((_, later) -> later)
                .orElse(null);
        ContractSide defaulter = last == null ? null : contract.months.get(before.months.indexOf(last)).cancelledBy;
        if (before.runOnS != contract.runOnS) {
            expectCloseOut(
                    ContractSide.PROVIDER, terms.riseMicros(month -> month.isUnpaid() && month.resoldUnitS == 0), 0);
        } else if (defaulter != null) {
            long lossMicros =
                    terms.riseMicros(FirmContract.Month::isUnpaid) * (defaulter == ContractSide.BUYER ? -1 : 1);
            expectCloseOut(
                    defaulter,
                    lossMicros,
                    ContractTerms.percent(
                            terms.sum(FirmContract.Month::isUnpaid, terms::rentMicros), REPLACEMENT_COST_PERCENT));
            if (contract.damagesTest != null) {
                commit.requireEqual("grid.close_out", contract, contract.damagesTest.lossMicros, lossMicros);
                commit.requireEqual(
                        "grid.close_out", contract, contract.damagesTest.depositMicros, terms.depositMicros(defaulter));
            }
        }
    }

    private void expectCloseOut(ContractSide defaulter, long lossMicros, long replacementMicros) {
        long micros = lossMicros > 0 ? lossMicros : Math.max(0, -lossMicros - replacementMicros);
        boolean buyerPays = defaulter == (lossMicros > 0 ? ContractSide.BUYER : ContractSide.PROVIDER);
        if (buyerPays) {
            long securedMicros = before.buyer.heldMicros + ContractTerms.guaranteedMicros(before.buyer);
            micros -= sales.investors.expectProceeds(
                    sale(GridEntryType.CLOSE_OUT, micros, commit.nowS),
                    lossMicros > 0 ? Math.min(micros, securedMicros) : micros);
        }
        expectFromBuyer(GridEntryType.CLOSE_OUT, buyerPays ? micros : -micros);
        checkSetOff(
                buyerPays ? contract.accountId : contract.provider.accountId,
                buyerPays ? contract.provider.accountId : contract.accountId,
                micros);
    }

    /** A payment to a declared defaulter first cancels what that owes the payer. */
    private void checkSetOff(int payerId, int payeeId, long dueMicros) {
        long micros = GridStore.sumMicros(
                commit.entries(GridEntryType.CLOSE_OUT, contract), leg -> "set_off".equals(leg.purpose()));
        var estate = commit.store.account(payeeId).closeOut;
        var earlier = Objects.requireNonNullElseGet(commit.store.accounts.before(payeeId), Account::new).closeOut;
        boolean nets = estate != null && (earlier == null || !earlier.isDone);
        commit.requireEqual(
                "grid.close_out",
                contract,
                micros,
                nets ? Math.min(dueMicros, micros + estate.debtsMicros.getOrDefault(payerId, 0L)) : 0);
    }

    /** The best independent answer to a replacement tender corrects the damages. The defaulter's own can only prevent a rise. */
    void expectCorrection() {
        DamagesTest test = contract.damagesTest;
        if (before.damagesTest == null || test.tenderId == 0) {
            return;
        }
        Tender tender = commit.store.tenders.get(test.tenderId);
        if (before.damagesTest.neutralMicros == null && test.neutralMicros != null) {
            long curveMicros = tender.terms.pricing() == ContractPricing.FIXED
                    ? new ContractTerms(commit, contract).meanCurveMicros(tender.terms.startS())
                    : 0;
            commit.requireEqual(
                    "grid.close_out_correction", contract, test.neutralMicros, curveMicros + contract.basisMicros);
        }
        if (before.damagesTest.correctionMicros != null || test.correctionMicros == null) {
            return;
        }
        FirmContract.Party defaulter = contract.party(contract.defaulter);
        List<Tender.Answer> rivals = tender.answers.stream()
                .filter(answer -> answer.providerId() != defaulter.accountId)
                .toList();
        long micros = changeMicros(tender, rivals);
        if (micros < 0) {
            long unpaidMicros = commit.store.account(defaulter.accountId).owedMicros
                    + defaulter.titles.values().stream()
                            .mapToLong(titles -> titles.claimedMicros)
                            .sum();
            micros = Math.min(0, micros + unpaidMicros);
        } else {
            boolean isContested = tender.acceptedAnswerId != 0
                    && rivals.stream().map(this::party).distinct().count() >= MIN_RIVALS;
            micros = isContested ? Math.clamp(changeMicros(tender, tender.answers), 0, test.depositMicros) : 0;
        }
        expectFromBuyer(GridEntryType.CLOSE_OUT_CORRECTION, tender.isSale ? micros : -micros);
    }

    private String party(Tender.Answer answer) {
        String group = commit.store.account(answer.providerId()).group;
        return group.isEmpty() ? "account " + answer.providerId() : group;
    }

    /** By how much the best of some answers would change the damages. */
    private long changeMicros(Tender tender, List<Tender.Answer> answers) {
        DamagesTest test = contract.damagesTest;
        ContractTerms terms = new ContractTerms(commit, contract);
        long hourlyMicros = answers.stream()
                .mapToLong(answer -> (answer.priceMicros() - test.neutralMicros) * (tender.isSale ? -1 : 1))
                .min()
                .orElse(0);
        long micros =
                Hours.costMicros(hourlyMicros, terms.sum(month -> month.startS >= tender.terms.startS(), terms::unitS));
        return Math.max(0, test.lossMicros + micros) - Math.max(0, test.lossMicros);
    }

    /** The provider's deposit pays the arrears that the finance service has set against it, and no more than the rent that was sold. */
    void expectDepositPayout() {
        if (before.financing != FirmContract.Financing.DEPOSIT_WAITS || contract.financing == before.financing) {
            return;
        }
        LeaseContract.Payout payout = commit.world
                .venue()
                .readStore(
                        JournalFeed.FINANCE,
                        sql -> sql.first(
                                "SELECT body FROM document WHERE kind = 'LeaseContract' AND id = ?",
                                row -> ApiJson.MAPPER.readValue(row.getString(1), LeaseContract.class),
                                contract.id))
                .orElseThrow()
                .payout;
        int providerId = contract.provider.accountId;
        long maxMicros = commit.store.accounts.before(providerId).soldRents.values().stream()
                .filter(rent -> rent.leaseId == contract.id && rent.investorId == payout.investorId())
                .mapToLong(rent -> rent.faceMicros - rent.paidMicros)
                .sum();
        commit.expect(
                GridEntryType.DEPOSIT_PAYOUT,
                contract,
                providerId,
                payout.investorId(),
                Math.min(payout.micros(), Math.min(maxMicros, before.provider.heldMicros)));
    }

    /** Delivered hours at the index cost their calendar month's mean plus the basis. Only the buyer's held cash pays tax at once. */
    void expectAdjustments() {
        long countedUnitS = 0;
        for (int index = 0; index < before.indexPeriods.size(); index++) {
            IndexRent.Period period = contract.indexPeriods.get(index);
            countedUnitS += period.deliveredUnitS - before.indexPeriods.get(index).deliveredUnitS;
            if (before.indexPeriods.get(index).priceMicros != null || period.priceMicros == null) {
                continue;
            }
            long micros = new ContractTerms(commit, contract).adjustmentMicros(period, period.deliveredUnitS);
            Sales.Sale sale = sale(GridEntryType.INDEX_ADJUSTMENT, Math.abs(micros), period.startS);
            if (micros > 0) {
                sales.taxes.sell(sale, 0);
                long taxMicros = sales.taxes.take(sale.payeeId(), 0, Math.min(micros, before.buyer.heldMicros));
                sales.expect(sale, Commit.TAX, HouseAccount.FEES, taxMicros);
                sales.expect(sale, Commit.OWN, sale.payeeId(), micros - taxMicros);
            } else {
                sales.expectRefund(sale);
            }
        }
        if (!before.indexPeriods.isEmpty()) {
            long usedUnitS = postedUnitS(GridEntryType.USAGE);
            // Lowered hours of a month that is adjusted already are not counted again.
            commit.requireWithin(
                    "wrong-index-hours",
                    contract,
                    countedUnitS,
                    usedUnitS + postedUnitS(GridEntryType.CORRECTION),
                    usedUnitS);
        }
    }

    private long postedUnitS(GridEntryType type) {
        return commit.store
                .parts(contract.id)
                .flatMap(part -> commit.entries(type, part))
                .mapToLong(entry -> entry.period().quantity())
                .sum();
    }

    private Sales.Sale sale(GridEntryType type, long micros, long suppliedS) {
        return new Sales.Sale(type, contract, contract.accountId, contract.provider.accountId, micros, suppliedS, true);
    }

    /** Expects the buyer to pay the provider, or the opposite for a negative amount. */
    private void expectFromBuyer(GridEntryType type, long micros) {
        commit.expect(type, contract, contract.accountId, contract.provider.accountId, Math.max(0, micros));
        commit.expect(type, contract, contract.provider.accountId, contract.accountId, Math.max(0, -micros));
    }
}
