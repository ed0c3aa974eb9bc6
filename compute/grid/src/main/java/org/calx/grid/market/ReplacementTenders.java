package org.calx.grid.market;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.calx.grid.api.GridErrors;
import org.calx.grid.internal.api.ContractApi.ContractPricing;
import org.calx.grid.internal.api.ContractApi.ContractSide;
import org.calx.grid.internal.api.ContractApi.FirmContractState;
import org.calx.grid.internal.api.ContractApi.TenderTerms;
import org.calx.grid.internal.contracts.ContractNotices;
import org.calx.grid.internal.state.ContractValue;
import org.calx.grid.internal.state.DamagesTest;
import org.calx.grid.internal.state.FirmContract;
import org.calx.grid.internal.state.ModelCurve;
import org.calx.grid.internal.state.Tender;
import org.calx.grid.state.Grid;

/**
 * Tests the damages of a terminated contract by a tender for its remaining months, which belongs to the injured party.
 *
 * <p>Either party could have a friend answer. So a price lowers the damages only if the injured party can sign it with the difference
 * secured. It raises them only if it is signed and has had competition, and by no more than the defaulter's deposit. The defaulter
 * may answer too, which can prevent a rise and never brings a refund.
 */
record ReplacementTenders(Grid grid, Tenders tenders) {
    private static final int MIN_RIVALS = 2;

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
        TenderTerms signed = grid.tenders.find(contract.tenderId).orElseThrow().terms;
        List<FirmContract.Month> months = monthsLeft(contract);
        Tender tender = new Tender();
        tender.replacedId = contract.id;
        tender.isTesting = true;
        tender.isSale = contract.defaulter == ContractSide.BUYER;
        tender.accountId = tender.isSale ? contract.provider.accountId : contract.accountId;
        tender.expiresS = grid.nowS() + DamagesTest.ANSWER_S + DamagesTest.SIGN_S;
        tender.terms = new TenderTerms(
                signed.model(),
                contract.gpus,
                months.getFirst().startS,
                months.size(),
                signed.pricing(),
                signed.grade(),
                signed.region());
        grid.changed(contract).damagesTest.tenderId = grid.tenders.add(tender).id;
        tenders.setAside(tender, contract);
        new ContractNotices(grid.settings, grid.notifier).both(contract, "damages_tested", 0, tender.expiresS);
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
        if (grid.nowS() >= lastS) {
            return Optional.of("the damages have been final since " + Instant.ofEpochSecond(lastS));
        }
        return grid.mayTrade(contract.accountId) && grid.mayTrade(contract.provider.accountId)
                ? Optional.empty()
                : Optional.of("a party's account is restricted or closed, so it could not settle a correction");
    }

    private List<FirmContract.Month> monthsLeft(FirmContract contract) {
        long afterS = grid.nowS() + DamagesTest.ANSWER_S + DamagesTest.SIGN_S;
        return contract.months.stream()
                .filter(month -> month.cancelledBy != null && month.startS >= afterS)
                .toList();
    }

    private FirmContract replaced(Tender tender) {
        return grid.contracts.find(tender.replacedId).orElseThrow();
    }

    void requireMayAnswer(Tender tender, int accountId) {
        if (grid.nowS() >= tender.answersEndS()) {
            throw GridErrors.WRONG_STATE.because("the answers to tender " + tender.id + " are closed, and bind until "
                    + Instant.ofEpochSecond(tender.expiresS));
        }
        if (!mayAnswer(replaced(tender), accountId)) {
            throw GridErrors.WRONG_STATE.because("tender " + tender.id
                    + " tests damages, so accounts that are related to the contract's parties cannot answer");
        }
    }

    /** A party that has also walked away from a replacement has shown that its answers are worth nothing. */
    private boolean mayAnswer(FirmContract contract, int accountId) {
        return isIndependent(contract, accountId)
                || accountId == contract.party(contract.defaulter).accountId
                        && grid.tenders.find(contract.tenderId).orElseThrow().replacedId == 0;
    }

    private Stream<Tender.Answer> independentAnswers(Tender tender) {
        FirmContract contract = replaced(tender);
        return tender.answers.stream().filter(answer -> isIndependent(contract, answer.providerId()));
    }

    private boolean isIndependent(FirmContract contract, int accountId) {
        int party = grid.relations.partyOf(accountId);
        return party != grid.relations.partyOf(contract.accountId)
                && party != grid.relations.partyOf(contract.provider.accountId);
    }

    void requireMaySign(Tender tender, Tender.Answer answer) {
        if (replaced(tender).damagesTest.neutralMicros == null) {
            throw GridErrors.WRONG_STATE.because("tender " + tender.id + " tests damages, and can be signed from "
                    + Instant.ofEpochSecond(tender.answersEndS()));
        }
        if (independentAnswers(tender).anyMatch(other -> tender.bestFirst().compare(other, answer) < 0)) {
            throw GridErrors.WRONG_STATE.because(
                    "tender " + tender.id + " tests damages, so only its best answer can be signed");
        }
    }

    /** A price that beats the old replacement price keeps that basis. Otherwise its maker could walk away from it for nothing. */
    void secure(Tender tender, FirmContract draft) {
        Long oldMicros = replaced(tender).basisMicros;
        if (draft.pricing == ContractPricing.FIXED
                && draft.basisMicros != null
                && sign(tender) * (draft.basisMicros - oldMicros) < 0) {
            draft.basisMicros = oldMicros;
            draft.provider.secureUpfront(grid.contractValues.of(draft).riseMicros(_ -> true));
        }
    }

    /** 1 if a higher price means higher damages. */
    private static int sign(Tender tender) {
        return tender.isSale ? -1 : 1;
    }

    /** Closes the answers, drops those that cannot be signed, and decides the test. */
    void advance(Tender tender) {
        FirmContract contract = replaced(tender);
        if (tender.acceptedAnswerId == 0 && grid.nowS() < tender.expiresS) {
            tenders.setAside(tender, contract);
        }
        if (tender.acceptedAnswerId != 0) {
            if (grid.contracts.find(tender.contractId).orElseThrow().state != FirmContractState.PENDING) {
                decide(tender, contract);
            }
        } else if (!grid.mayTrade(tender.accountId)) {
            tender.answers.clear();
            decide(tender, contract);
        } else if (grid.nowS() >= tender.answersEndS()) {
            if (tender.answers.removeIf(
                    answer -> !mayAnswer(contract, answer.providerId()) || !tenders.canBeSigned(tender, answer))) {
                grid.changed(tender);
            }
            if (contract.damagesTest.neutralMicros == null) {
                closeAnswers(tender, contract);
            }
            if (grid.nowS() >= tender.expiresS || tender.answers.isEmpty()) {
                decide(tender, contract);
            }
        }
    }

    /** Answers are compared with the curve of their own time, so that asking for a test is no option on the index. */
    private void closeAnswers(Tender tender, FirmContract contract) {
        ModelCurve curve = grid.curves.of(contract.model);
        // The injured party must not lose its time to sign to an outage of the venue.
        if (curve.isEmpty() || grid.nowS() > tender.expiresS - DamagesTest.SIGN_S / 2) {
            tender.answers.clear();
            return;
        }
        long curveMicros = tender.terms.pricing() == ContractPricing.FIXED
                ? grid.contractValues.of(contract).curveMeanMicros(month -> month.startS >= tender.terms.startS())
                : 0;
        grid.changed(contract).damagesTest.neutralMicros = curveMicros + contract.basisMicros;
    }

    private void decide(Tender tender, FirmContract contract) {
        long micros = correctionMicros(tender, contract, independentAnswers(tender));
        micros = Math.min(micros, Math.max(0, correctionMicros(tender, contract, tender.answers.stream())));
        tenders.free(tender);
        grid.changed(contract).damagesTest.correctionMicros = micros;
        grid.changed(tender).isTesting = false;
        tender.isClosed = true;
        tenders.contracts().damages.correct(contract, tender.isSale ? micros : -micros);
        new ContractNotices(grid.settings, grid.notifier).both(contract, "damages_final", 0, 0);
    }

    private long correctionMicros(Tender tender, FirmContract contract, Stream<Tender.Answer> answers) {
        return answers.min(tender.bestFirst())
                .map(best -> correctionMicros(tender, contract, best))
                .orElse(0L);
    }

    private long correctionMicros(Tender tender, FirmContract contract, Tender.Answer best) {
        DamagesTest test = contract.damagesTest;
        long unitS = contract.gpus * (contract.months.getLast().endS - tender.terms.startS())
                - contract.months.stream()
                        .filter(month -> month.startS >= tender.terms.startS())
                        .mapToLong(month -> month.resoldUnitS)
                        .sum();
        long changeMicros = ContractValue.valueMicros(sign(tender) * (best.priceMicros() - test.neutralMicros), unitS);
        long micros = Math.max(0, test.lossMicros + changeMicros) - Math.max(0, test.lossMicros);
        if (micros < 0) {
            // What the defaulter has not paid in cash is not refunded.
            FirmContract.Party defaulter = contract.party(contract.defaulter);
            long byTitlesMicros = defaulter.titles.values().stream()
                    .mapToLong(titles -> titles.claimedMicros)
                    .sum();
            return Math.min(0, micros + grid.account(defaulter.accountId).owedMicros + byTitlesMicros);
        }
        long rivals = independentAnswers(tender)
                .mapToInt(answer -> grid.relations.partyOf(answer.providerId()))
                .distinct()
                .count();
        return tender.acceptedAnswerId != 0 && rivals >= MIN_RIVALS ? Math.min(micros, test.depositMicros) : 0;
    }
}
