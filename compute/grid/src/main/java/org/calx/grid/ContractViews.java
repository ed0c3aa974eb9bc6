package org.calx.grid;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.calx.grid.internal.Commission;
import org.calx.grid.internal.ConfirmationApi.TermsLanguage;
import org.calx.grid.internal.ContractApi.ContractMonth;
import org.calx.grid.internal.ContractApi.ContractPricing;
import org.calx.grid.internal.ContractApi.ContractSecurity;
import org.calx.grid.internal.ContractApi.ContractSide;
import org.calx.grid.internal.ContractApi.FirmContractView;
import org.calx.grid.internal.ContractApi.TenderAnswer;
import org.calx.grid.internal.ContractApi.TenderView;
import org.calx.grid.internal.ContractValue;
import org.calx.grid.internal.FirmContract;
import org.calx.grid.internal.Tender;
import org.calx.grid.market.FirmContracts;
import org.calx.grid.market.Tenders;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.Grid;

/** What the parties see of tenders and firm contracts. */
record ContractViews(Grid grid, Tenders tenders) {
    private static final long DAY_S = 24 * Amounts.HOUR_S;

    TenderView view(Tender tender, int accountId) {
        boolean isOwn = tender.accountId == accountId;
        List<TenderAnswer> answers = tender.answers.stream()
                .filter(answer -> isOwn || answer.providerId() == accountId)
                .sorted(Comparator.comparingLong(Tender.Answer::priceMicros))
                .flatMap(answer -> tenders.draft(tender, answer).map(draft -> answer(answer.id(), draft)).stream())
                .toList();
        return new TenderView(tender.id, tender.terms, isOwn, tender.isOpen(), tender.expiresS, answers);
    }

    private TenderAnswer answer(long id, FirmContract draft) {
        ContractValue value = new ContractValue(grid, draft);
        Cluster cluster = grid.cluster(draft.clusterId);
        return new TenderAnswer(
                id,
                cluster.name,
                cluster.simulated,
                Amounts.decimal(draft.priceMicros),
                Amounts.decimal(value.rentMicros(_ -> true)),
                Amounts.decimal(value.rentMicros(draft.months.getFirst())),
                Amounts.decimal(FirmContracts.buyerDepositMicros(draft, value)),
                Amounts.decimal(value.depositMicros(ContractSide.PROVIDER)),
                confirmation(draft, value));
    }

    FirmContractView view(FirmContract contract, int accountId) {
        ContractValue value = new ContractValue(grid, contract);
        Cluster cluster = grid.cluster(contract.clusterId);
        return new FirmContractView(
                contract.id,
                contract.state,
                contract.sideOf(accountId),
                contract.model,
                contract.gpus,
                cluster.name,
                cluster.simulated,
                contract.pricing,
                Amounts.decimal(contract.priceMicros),
                contract.months.stream()
                        .map(month -> new ContractMonth(
                                month.startS,
                                month.endS,
                                month.startS - FirmContract.LEAD_S,
                                Amounts.decimal(value.priceMicros(month)),
                                Amounts.decimal(value.rentMicros(month)),
                                unlessZero(month.leaseId)))
                        .toList(),
                security(contract, ContractSide.BUYER, value),
                security(contract, ContractSide.PROVIDER, value),
                unlessZero(contract.paymentDueS),
                unlessZero(contract.cureDueS),
                Optional.ofNullable(contract.defaulter),
                Amounts.decimal(contract.damagesMicros),
                Amounts.decimal(contract.claimedMicros),
                Optional.ofNullable(contract.reason),
                Amounts.decimal(value.allowanceMicros(contract.sideOf(accountId))),
                confirmation(contract, value));
    }

    private static ContractSecurity security(FirmContract contract, ContractSide side, ContractValue value) {
        FirmContract.Party party = contract.party(side);
        return new ContractSecurity(
                Amounts.decimal(party.heldMicros),
                Amounts.decimal(party.guaranteedMicros()),
                Amounts.decimal(value.titlesMicros(side)),
                Amounts.decimal(value.requiredMicros(side)),
                unlessZero(party.callDueS));
    }

    private static Optional<Long> unlessZero(long number) {
        return Optional.of(number).filter(found -> found != 0);
    }

    String confirmation(FirmContract contract, TermsLanguage language) {
        ContractValue value = new ContractValue(grid, contract);
        return language == TermsLanguage.ZH
                ? new ChineseConfirmation(grid, contract, value, commissionPercent(contract)).text()
                : confirmation(contract, value);
    }

    /** Change {@link ChineseConfirmation} with it. */
    private String confirmation(FirmContract contract, ContractValue value) {
        Cluster cluster = grid.cluster(contract.clusterId);
        String currency = grid.settings.currency().name();
        boolean isFixed = contract.pricing == ContractPricing.FIXED;
        String head = String.format(
                Locale.ROOT,
                """
                Machines: %d %s of %s%s in %s, from %s to %s.
                Price: %s%s %s a GPU-hour, %s%,.2f %s in all. Only delivered hours are billed.
                """,
                contract.gpus,
                contract.model,
                cluster.name,
                cluster.simulated ? " (simulated)" : "",
                cluster.region,
                Instant.ofEpochSecond(contract.months.getFirst().startS),
                Instant.ofEpochSecond(contract.months.getLast().endS),
                isFixed ? "" : "the curve's price of each month plus ",
                Amounts.decimal(contract.priceMicros).toPlainString(),
                currency,
                isFixed ? "" : "about ",
                Amounts.decimal(value.rentMicros(_ -> true)),
                currency);
        return head
                + commissionTerms(contract)
                + (contract.isTendered() ? securedTerms(contract) : convertedTerms(contract))
                + defaultTerms(contract, value);
    }

    /** A draft has no number yet, and would be signed at today's rate. */
    private Optional<String> commissionPercent(FirmContract contract) {
        return (contract.id == 0 ? grid.commission : Commission.of(grid.sql(), contract.id))
                .quoted()
                .map(percent -> percent.stripTrailingZeros().toPlainString());
    }

    private String commissionTerms(FirmContract contract) {
        return commissionPercent(contract)
                .map(percent -> "Commission: the provider pays the venue %s %% of the rent for delivered hours.\n"
                        .formatted(percent))
                .orElse("");
    }

    private static String securedTerms(FirmContract contract) {
        return String.format(
                Locale.ROOT,
                """
                Payment: %d monthly instalments, the first at signing and each other %d days ahead. A missed one can be paid for %d days.
                Security: the buyer deposits %d %% of the unpaid rent, and the provider %d %% of the rent to come. \
                Each adds what the other would lose by its default as the curve moves, within %d days of a call.
                """,
                contract.months.size(),
                FirmContract.LEAD_S / DAY_S,
                FirmContract.PAYMENT_CURE_S / DAY_S,
                contract.buyer.depositPercent,
                contract.provider.depositPercent,
                FirmContract.CURE_S / DAY_S);
    }

    private static String convertedTerms(FirmContract contract) {
        return contract.hasSecurity()
                ? String.format(
                        Locale.ROOT,
                        "Security: the provider deposits %d %% of the rent, and adds any rise of the curve within %d days of a call.\n",
                        contract.provider.depositPercent,
                        FirmContract.CURE_S / DAY_S)
                : "";
    }

    private static String defaultTerms(FirmContract contract, ContractValue value) {
        return String.format(
                Locale.ROOT,
                """
                Outages: a lost hour earns the replacement price less the contract price%s. \
                Losing half the GPUs for %d days after notice is a default.
                Default: the defaulter pays the other's loss on the remaining hours at the replacement price, which is %s. \
                What exceeds its security is an unsecured claim. The venue guarantees neither party.""",
                contract.isTendered() ? ", and at least " + FirmContract.MIN_CREDIT_PERCENT + " % of its price" : "",
                FirmContract.CURE_S / DAY_S,
                value.isPriced()
                        ? "the curve plus "
                                + Amounts.decimal(contract.basisMicros).toPlainString()
                        : "unknown without a curve, so the deposit is forfeited instead");
    }
}
