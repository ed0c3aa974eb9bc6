package org.calx.grid.market;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.calx.grid.api.GridErrors;
import org.calx.grid.market.contracts.ContractNotices;
import org.calx.grid.market.contracts.OfferedDamages;
import org.calx.grid.methods.api.ContractApi.ContractPricing;
import org.calx.grid.methods.api.ContractApi.ContractSide;
import org.calx.grid.methods.api.ContractApi.FirmContractState;
import org.calx.grid.methods.api.ContractApi.TenderTerms;
import org.calx.grid.state.Account;
import org.calx.grid.state.FirmContract;
import org.calx.grid.state.Settings;
import org.calx.grid.state.Tender;
import org.calx.grid.state.parts.ContractValue;
import org.calx.grid.state.parts.DamagesTest;
import org.calx.grid.state.parts.ForwardDeals;
import org.calx.grid.state.parts.GridClock;
import org.calx.grid.state.parts.Parties;

/**
 * Tests the damages of a terminated contract by a tender for its remaining months, which belongs to the injured party.
 *
 * <p>The replacement that the injured party signs sets the damages, up to the defaulter's deposit above the curve. Only the best
 * answer can be signed, so a friend of the injured party must beat every rival. A friend of the defaulter needs the injured party's
 * signature. Contracts of release 0.6.0 follow {@link OfferedDamages} instead.
 */
record ReplacementTenders(
        GridClock clock, Settings settings, Parties parties, ForwardDeals forwardDeals, Tenders tenders) {

    /**
     * Posts the tender. A repeat changes nothing.
     *
     * @throws ApiException if the damages cannot be tested
     */
    void open(FirmContract contract) {
        DamagesTest test = contract.damagesTest;
        if (test != null && test.tenderId != 0) {
            return;
        }
        obstacle(contract).ifPresent(reason -> {
            throw GridErrors.WRONG_STATE.because(reason);
        });
        TenderTerms signed = forwardDeals.tenders().find(contract.tenderId).orElseThrow().terms;
        List<FirmContract.Month> months = monthsLeft(contract);
        Tender tender = new Tender();
        tender.replacedId = contract.id;
        tender.isTesting = true;
        tender.isSale = contract.defaulter == ContractSide.BUYER;
        tender.accountId = tender.isSale ? contract.provider.accountId : contract.accountId;
        tender.expiresS = clock.nowS() + DamagesTest.ANSWER_S + DamagesTest.SIGN_S;
        tender.terms = new TenderTerms(
                signed.model(),
                contract.gpus,
                months.getFirst().startS,
                months.size(),
                signed.pricing(),
                signed.grade(),
                signed.region());
        contract.damagesTest.tenderId = forwardDeals.tenders().add(tender).id;
        holdEstate(tender, contract);
        new ContractNotices(settings, parties.notifier()).both(contract, "damages_tested", 0, tender.expiresS);
    }

    /** Why no tender can be asked for now; empty if one can. */
    Optional<String> obstacle(FirmContract contract) {
        if (!contract.isTwoWay) {
            return Optional.of("this contract's confirmation provides for no replacement tender");
        }
        if (contract.damagesTest == null
                || !contract.isTendered()
                || monthsLeft(contract).isEmpty()) {
            return Optional.of(
                    "only a contract that was terminated at a replacement price, with a whole month left, has damages to test");
        }
        long lastS = contract.damagesTest.terminatedS + DamagesTest.REQUEST_S;
        if (clock.nowS() >= lastS) {
            return Optional.of("the damages have been final since " + Instant.ofEpochSecond(lastS));
        }
        int injuredId = contract.defaulter == ContractSide.BUYER ? contract.provider.accountId : contract.accountId;
        return parties.customers().mayTrade(injuredId)
                        && (parties.customers().isActive(defaulter(contract).accountId)
                                || defaulter(contract).closeOut != null)
                ? Optional.empty()
                : Optional.of("a party's account is restricted or closed, so it could not settle a correction");
    }

    private List<FirmContract.Month> monthsLeft(FirmContract contract) {
        long afterS = clock.nowS() + DamagesTest.ANSWER_S + DamagesTest.SIGN_S;
        return contract.months.stream()
                .filter(month -> month.cancelledBy != null && month.startS >= afterS)
                .toList();
    }

    /** Whether the venue posts the tender itself, for the creditors in a declared default. */
    boolean isDue(FirmContract contract) {
        return contract.hasUntestedGain(clock.nowS())
                && defaulter(contract).closeOut != null
                && obstacle(contract).isEmpty();
    }

    private Account defaulter(FirmContract contract) {
        return parties.customers().accounts().get(contract.party(contract.defaulter).accountId);
    }

    /** Keeps a declared default open while the tender may bring its creditors a gain. */
    private void holdEstate(Tender tender, FirmContract contract) {
        Account defaulter = defaulter(contract);
        if (defaulter.closeOut != null && contract.damagesTest.lossMicros < 0) {
            defaulter.closeOut.tenderIds.add(tender.id);
        }
    }

    private FirmContract replaced(Tender tender) {
        return forwardDeals.contracts().find(tender.replacedId).orElseThrow();
    }

    void requireMayAnswer(Tender tender, int accountId) {
        if (clock.nowS() >= tender.answersEndS()) {
            throw GridErrors.WRONG_STATE.because("the answers to tender " + tender.id + " are closed, and bind until "
                    + Instant.ofEpochSecond(tender.expiresS));
        }
        if (!mayAnswer(replaced(tender), accountId)) {
            throw GridErrors.WRONG_STATE.because("tender " + tender.id
                    + " tests damages, so accounts that are related to the contract's parties cannot answer");
        }
    }

    /** The terms of release 0.6.0 also admit the defaulter, unless it has walked away from a replacement. */
    private boolean mayAnswer(FirmContract contract, int accountId) {
        return isIndependent(contract, accountId)
                || !contract.isGainForCreditors
                        && accountId == contract.party(contract.defaulter).accountId
                        && forwardDeals.tenders().find(contract.tenderId).orElseThrow().replacedId == 0;
    }

    private List<Tender.Answer> independentAnswers(Tender tender) {
        FirmContract contract = replaced(tender);
        return tender.answers.stream()
                .filter(answer -> isIndependent(contract, answer.providerId()))
                .toList();
    }

    private boolean isIndependent(FirmContract contract, int accountId) {
        int party = parties.relations().partyOf(accountId);
        return party != parties.relations().partyOf(contract.accountId)
                && party != parties.relations().partyOf(contract.provider.accountId);
    }

    void requireMaySign(Tender tender, Tender.Answer answer) {
        if (clock.nowS() < tender.answersEndS()) {
            throw GridErrors.WRONG_STATE.because("tender " + tender.id + " tests damages, and can be signed from "
                    + Instant.ofEpochSecond(tender.answersEndS()));
        }
        if (independentAnswers(tender).stream()
                .anyMatch(other -> lowestDamagesFirst(tender).compare(other, answer) < 0)) {
            throw GridErrors.WRONG_STATE.because(
                    "tender " + tender.id + " tests damages, so only its best answer can be signed");
        }
    }

    /** Compares net prices, since each answer can include another rate of VAT. */
    Comparator<Tender.Answer> lowestDamagesFirst(Tender tender) {
        return Comparator.comparingLong(answer -> sign(tender)
                * tenders.draft(tender, answer)
                        .map(FirmContract::netPriceMicros)
                        .orElse(answer.priceMicros()));
    }

    /** A price that beats the old replacement price keeps that basis. Otherwise its maker could walk away from it for nothing. */
    void secure(Tender tender, FirmContract draft) {
        Long oldMicros = replaced(tender).basisMicros;
        if (draft.pricing == ContractPricing.FIXED
                && draft.basisMicros != null
                && sign(tender) * (draft.basisMicros - oldMicros) < 0) {
            draft.basisMicros = oldMicros;
            draft.provider.secureUpfront(forwardDeals.values().of(draft).riseMicros(_ -> true));
        }
    }

    /** 1 if a higher price means higher damages. */
    private static int sign(Tender tender) {
        return tender.isSale ? -1 : 1;
    }

    /** Drops the answers that cannot be signed, and ends the tender once it is signed or can no longer be. */
    void advance(Tender tender) {
        FirmContract contract = replaced(tender);
        tenders.free(tender);
        holdEstate(tender, contract);
        noteNeutralPrice(tender, contract);
        if (tender.acceptedAnswerId != 0) {
            FirmContract signed =
                    forwardDeals.contracts().find(tender.contractId).orElseThrow();
            if (signed.state != FirmContractState.PENDING) {
                end(
                        tender,
                        contract,
                        contract.isGainForCreditors
                                ? settle(tender, contract, signed)
                                : settleByOffers(tender, contract));
            }
            return;
        }
        boolean areAnswersClosed = clock.nowS() >= tender.answersEndS();
        if (areAnswersClosed) {
            tender.answers.removeIf(
                    answer -> !mayAnswer(contract, answer.providerId()) || !tenders.canBeSigned(tender, answer));
        }
        if (areAnswersClosed && tender.answers.isEmpty() || !parties.customers().mayTrade(tender.accountId)) {
            end(tender, contract, 0);
        } else if (clock.nowS() >= tender.expiresS) {
            end(tender, contract, contract.isGainForCreditors ? 0 : settleByOffers(tender, contract));
        }
    }

    /** The terms of release 0.6.0 compare answers with the curve when they close, if the injured party still has a day to sign. */
    private void noteNeutralPrice(Tender tender, FirmContract contract) {
        boolean isTime =
                clock.nowS() >= tender.answersEndS() && clock.nowS() <= tender.expiresS - DamagesTest.SIGN_S / 2;
        if (contract.isGainForCreditors || contract.damagesTest.neutralMicros != null || !isTime) {
            return;
        }
        ContractValue value = forwardDeals.values().of(contract);
        if (value.hasCurve()) {
            long curveMicros = tender.terms.pricing() == ContractPricing.FIXED
                    ? value.curveMeanMicros(month -> month.startS >= tender.terms.startS())
                    : 0;
            contract.damagesTest.neutralMicros = curveMicros + contract.basisMicros;
        }
    }

    private long settleByOffers(Tender tender, FirmContract contract) {
        List<Tender.Answer> independent = independentAnswers(tender);
        long rivals = independent.stream()
                .mapToInt(answer -> parties.relations().partyOf(answer.providerId()))
                .distinct()
                .count();
        return correct(tender, contract, new OfferedDamages(contract, tender).changeMicros(independent, rivals));
    }

    private void end(Tender tender, FirmContract contract, long correctionMicros) {
        contract.damagesTest.correctionMicros = correctionMicros;
        tender.isTesting = false;
        tender.isClosed = true;
        if (defaulter(contract).closeOut != null) {
            defaulter(contract).closeOut.tenderIds.remove(tender.id);
        }
        new ContractNotices(settings, parties.notifier()).both(contract, "damages_final", 0, 0);
    }

    /** Values the replaced months at the signed price, and returns what the defaulter pays on top; negative if the other party pays. */
    private long settle(Tender tender, FirmContract contract, FirmContract signed) {
        DamagesTest test = contract.damagesTest;
        ContractValue value = forwardDeals.values().of(contract);
        long riseMicros = ContractValue.valueMicros(
                signed.netPriceMicros() - contract.netPriceMicros(), contract.unitS(tender::covers));
        long replacedMicros = tender.isSale ? -riseMicros : riseMicros;
        // A month that begins too soon to be replaced keeps its value on the curve.
        long unreplacedMicros = contract.months.stream()
                .filter(month -> !tender.covers(month))
                .mapToLong(month -> test.monthLossesMicros.getOrDefault(month.startS, 0L))
                .sum();
        long lossMicros = replacedMicros + unreplacedMicros;
        long changeMicros = correct(
                tender, contract, Math.min(Math.max(0, lossMicros) - Math.max(0, test.lossMicros), test.depositMicros));

        Account defaulter = defaulter(contract);
        if (defaulter.closeOut == null) {
            return changeMicros;
        }
        long unconfirmedMicros = Math.max(0, -unreplacedMicros);
        long confirmedMicros = FirmContract.gainMicros(
                Math.max(lossMicros, test.lossMicros) + unconfirmedMicros, value.rentMicros(tender::covers));
        long gainMicros = defaulter.closeOut.takeGain(confirmedMicros);
        tenders.contracts().damages.payCreditors(contract, gainMicros);
        return changeMicros - gainMicros;
    }

    /** Pays a change of the damages, and returns what the defaulter has paid; negative for a refund. */
    private long correct(Tender tender, FirmContract contract, long changeMicros) {
        long micros =
                changeMicros < 0 ? Math.min(0, changeMicros + unpaidMicros(contract, tender.accountId)) : changeMicros;
        tenders.contracts().damages.correct(contract, tender.isSale ? micros : -micros);
        return micros;
    }

    /** What the defaulter has not paid in cash, which is not refunded. */
    private long unpaidMicros(FirmContract contract, int injuredId) {
        Account defaulter = defaulter(contract);
        long filedMicros = defaulter.closeOut == null ? 0 : defaulter.closeOut.debtsMicros.getOrDefault(injuredId, 0L);
        long byTitlesMicros = contract.party(contract.defaulter).titles.values().stream()
                .mapToLong(titles -> titles.claimedMicros)
                .sum();
        return defaulter.owedMicros + filedMicros + byTitlesMicros;
    }
}
