package org.calx.grid.market;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.calx.grid.api.GridErrors;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.market.contracts.ContractNotices;
import org.calx.grid.market.contracts.Deposits;
import org.calx.grid.market.matching.Match;
import org.calx.grid.market.matching.PledgedHours;
import org.calx.grid.market.matching.Purpose;
import org.calx.grid.market.matching.Want;
import org.calx.grid.methods.api.ContractApi.AcceptAnswer;
import org.calx.grid.methods.api.ContractApi.AnswerTender;
import org.calx.grid.methods.api.ContractApi.ContractPricing;
import org.calx.grid.methods.api.ContractApi.PostTender;
import org.calx.grid.methods.api.ContractApi.TenderTerms;
import org.calx.grid.money.journal.DealRates;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.FirmContract;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Tender;
import org.calx.grid.state.Texts;
import org.calx.grid.state.parts.ContractValue;
import org.calx.grid.state.parts.IndexRent;
import org.calx.service.internal.tax.TaxRate;
import org.calx.service.method.ApiException;

/** Takes buyers' tenders and providers' answers, and makes an accepted answer a contract. */
public record Tenders(Grid grid, Matcher matcher, FirmContracts contracts) {
    private static final long LIFE_S = Duration.ofDays(14).toSeconds();
    private static final int MAX_OPEN_PER_ACCOUNT = 10;
    private static final long MIN_PRICE_MICROS = 10_000;

    /** Posts a tender. A repeated request returns the first one. */
    public Tender post(int accountId, PostTender request) {
        return grid.tenders.ofRequest(accountId, request.requestId()).orElseGet(() -> {
            TenderTerms asked = request.terms();
            if (asked.startS() <= grid.nowS() || asked.startS() > grid.nowS() + Want.MAX_AHEAD_S) {
                throw ApiException.invalid("terms.start_s", "must be within the next 366 days");
            }
            if (grid.tenders.open().stream()
                            .filter(each -> each.accountId == accountId)
                            .count()
                    >= MAX_OPEN_PER_ACCOUNT) {
                throw GridErrors.LIMIT_REACHED.because("an account has at most " + MAX_OPEN_PER_ACCOUNT + " tenders");
            }
            Tender tender = new Tender();
            tender.accountId = accountId;
            tender.requestId = request.requestId();
            tender.expiresS = Math.min(asked.startS(), grid.nowS() + LIFE_S);
            tender.terms = new TenderTerms(
                    matcher.offeredName(Texts.line(asked.model())),
                    asked.gpus(),
                    asked.startS(),
                    asked.months(),
                    asked.pricing(),
                    asked.grade(),
                    asked.region().map(name -> Texts.line(name).toUpperCase(Locale.ROOT)));
            if (asked.pricing() == ContractPricing.INDEX
                    && draft(tender, new Tender.Answer(0, 0, 0, 0)).isEmpty()) {
                throw noCurve(tender);
            }
            return grid.tenders.add(tender);
        });
    }

    private static ApiException noCurve(Tender tender) {
        return GridErrors.WRONG_STATE.because(tender.terms.model() + " has no index or future; ask for a fixed price");
    }

    /** Makes, changes or withdraws a provider's answer. It binds the provider, but books nothing until it is accepted. */
    public Tender answer(int providerId, AnswerTender request) {
        Tender tender = requireOpen(grid.tenders
                .find(request.tenderId())
                .orElseThrow(() -> GridErrors.NOT_FOUND.because("there is no tender " + request.tenderId())));
        if (tender.accountId == providerId) {
            throw GridErrors.WRONG_STATE.because("tender " + tender.id + " is your own");
        }
        if (request.price().isPresent() && request.buys() != tender.isSale) {
            throw ApiException.invalid(
                    "buys",
                    tender.isSale
                            ? "must be true, or --buy given: this tender sells hours, and your answer would rent them"
                            : "must be left out: this tender asks for providers");
        }
        if (tender.isTesting) {
            replacements().requireMayAnswer(tender, providerId);
        }
        Optional<Tender.Answer> answer = request.price().map(price -> {
            long priceMicros = Amounts.micros("price", price);
            if (tender.terms.pricing() == ContractPricing.FIXED && priceMicros < MIN_PRICE_MICROS) {
                throw ApiException.invalid("price", "must be at least 0.01");
            }
            if (!tender.isSale) {
                requireProvider(tender, providerId);
            }
            // Rejects a contract that is worth more than a lease may be.
            Amounts.valueMicros(
                    Math.abs(priceMicros),
                    tender.terms.gpus(),
                    monthStartS(tender, tender.terms.months()) - grid.nowS());
            long clusterId = match(tender, new Tender.Answer(0, providerId, 0, priceMicros), priceMicros)
                    .cluster()
                    .id;
            return new Tender.Answer(grid.sql().numberAfter(tender.lastAnswerId), providerId, clusterId, priceMicros);
        });
        if (answer.isPresent()
                && tender.answers.stream()
                        .anyMatch(old -> old.providerId() == providerId
                                && old.clusterId() == answer.get().clusterId()
                                && old.priceMicros() == answer.get().priceMicros())) {
            return tender;
        }
        tender.answers.removeIf(old -> old.providerId() == providerId);
        answer.ifPresent(made -> {
            tender.lastAnswerId = made.id();
            tender.answers.add(made);
            new ContractNotices(grid.settings, grid.notifier).answered(tender, providerId);
        });
        return tender;
    }

    /** A buyer may name a provider that waits for admission. */
    private void requireProvider(Tender tender, int providerId) {
        grid.providers.requireMaySell(providerId);
        List<Cluster> own = grid.clusters.open().stream()
                .filter(cluster -> cluster.accountId == providerId)
                .toList();
        if (own.stream().noneMatch(cluster -> grid.providers.serves(cluster, tender.accountId))) {
            own.forEach(grid.providers::requireAdmitted);
        }
    }

    private Tender requireOpen(Tender tender) {
        if (tender.isClosed || grid.nowS() >= tender.expiresS) {
            throw GridErrors.WRONG_STATE.because("tender " + tender.id + " has ended");
        }
        return tender;
    }

    private static long monthStartS(Tender tender, int index) {
        return Instant.ofEpochSecond(tender.terms.startS())
                .atOffset(ZoneOffset.UTC)
                .plusMonths(index)
                .toEpochSecond();
    }

    /** Whether the buyer sees an answer. One that cannot be signed at present would hide the next best. */
    public boolean isShown(Tender tender, Tender.Answer answer) {
        return tender.isClosed
                || find(tender, answer, meanPriceMicros(tender, answer)).isPresent();
    }

    /** Orders answers from the best for the tender's owner; a replacement's by net price. Internal: not a supported API. */
    public Comparator<Tender.Answer> bestFirst(Tender tender) {
        return tender.replacedId == 0
                ? Comparator.comparingLong(Tender.Answer::priceMicros)
                : replacements().lowestDamagesFirst(tender);
    }

    /** Whether nothing on the answering side, and no lack of machines, stands in the way of signing. */
    boolean canBeSigned(Tender tender, Tender.Answer answer) {
        Optional<FirmContract> draft = draft(tender, answer);
        if (draft.isEmpty() || !isShown(tender, answer) || !grid.maySell(tender.providerId(answer.providerId()))) {
            return false;
        }
        try {
            if (tender.isSale) {
                ContractValue value = grid.contractValues.of(draft.get());
                contracts.leases.checkLimits(
                        answer.providerId(),
                        value.instalmentMicros(draft.get().months.getFirst())
                                + FirmContracts.buyerDepositMicros(draft.get(), value));
            }
            return true;
        } catch (ApiException _) {
            return false;
        }
    }

    /** Posts a replacement tender for a terminated contract. A repeat changes nothing. */
    public void testDamages(FirmContract contract) {
        replacements().open(contract);
    }

    /** Whether a party can ask for that now. */
    public boolean canTestDamages(FirmContract contract) {
        return replacements().obstacle(contract).isEmpty();
    }

    private ReplacementTenders replacements() {
        return new ReplacementTenders(grid.clock, grid.settings, grid.parties, grid.forwardDeals, this);
    }

    /** Cancels an account's tender. */
    public Tender cancel(int accountId, long tenderId) {
        Tender tender = grid.tenders.owned(accountId, tenderId);
        if (tender.isTesting) {
            throw GridErrors.WRONG_STATE.because("tender " + tenderId + " tests damages, and ends by itself");
        }
        tender.isClosed = true;
        return tender;
    }

    private long meanPriceMicros(Tender tender, Tender.Answer answer) {
        return draft(tender, answer)
                .map(draft -> grid.contractValues.of(draft).unpaidPriceMicros())
                .orElse(0L);
    }

    private Match match(Tender tender, Tender.Answer answer, long priceMicros) {
        Want want = want(tender);
        Optional<Match> nodes = find(tender, answer, meanPriceMicros(tender, answer));
        if (nodes.isEmpty() && find(tender, answer, PledgedHours.ANY_PRICE).isPresent()) {
            throw PledgedHours.rejection();
        }
        return nodes.map(found -> new Match(want, found.cluster(), found.placements(), priceMicros, null))
                .orElseThrow(() -> GridErrors.NO_CAPACITY.because(
                        "the provider has no %d %s free on one interconnect from %s to %s that the buyer may use"
                                .formatted(
                                        want.units(),
                                        want.model(),
                                        Instant.ofEpochSecond(want.fromS()),
                                        Instant.ofEpochSecond(want.toS()))));
    }

    /** The provider's nodes for the whole term at a mean price: of the answer's cluster, or of any if it names none. */
    private Optional<Match> find(Tender tender, Tender.Answer answer, long priceMicros) {
        int providerId = tender.providerId(answer.providerId());
        int buyerId = tender.buyerId(answer.providerId());
        long clusterId = answer.clusterId();
        return matcher.cheapestAt(
                want(tender).with(Purpose.hoursOf(buyerId)),
                priceMicros,
                cluster -> cluster.accountId == providerId
                        && (clusterId == 0 || cluster.id == clusterId)
                        && grid.providers.serves(cluster, buyerId));
    }

    /** Puts the nodes that an earlier release has set aside for a sale back on the market. */
    void free(Tender tender) {
        Optional.ofNullable(grid.leases.get(tender.lotId)).ifPresent(lot -> {
            contracts.leases.free(lot);
            tender.lotId = 0;
        });
    }

    private Want want(Tender tender) {
        TenderTerms terms = tender.terms;
        return new Want(
                matcher.offeredName(terms.model()),
                terms.gpus(),
                terms.startS(),
                monthStartS(tender, terms.months()),
                Tier.STANDARD,
                terms.grade(),
                terms.region().orElse(null),
                Long.MAX_VALUE);
    }

    /** The contract that an answer would make now, not yet stored; empty if it is at the index and there is no curve. */
    public Optional<FirmContract> draft(Tender tender, Tender.Answer answer) {
        FirmContract contract = new FirmContract();
        contract.accountId = tender.buyerId(answer.providerId());
        contract.isTwoWay = true;
        contract.isGainForCreditors = true;

        contract.tenderId = tender.id;
        contract.clusterId = answer.clusterId();
        contract.model = tender.terms.model();
        contract.gpus = tender.terms.gpus();
        Optional<FirmContract> replaced = grid.contracts.find(tender.replacedId);
        contract.productId = replaced.map(old -> old.productId).orElseGet(() -> grid.curves.productId(contract.model));
        contract.decayPpm = replaced.map(old -> old.decayPpm).orElseGet(() -> grid.curves.decayPpm(contract.model));
        contract.pricing = tender.terms.pricing();

        contract.buyer = party(contract.accountId);
        contract.provider = party(tender.providerId(answer.providerId()));
        boolean isFixed = contract.pricing == ContractPricing.FIXED;
        DealRates rates = DealRates.of(grid);
        int providerId = contract.provider.accountId;
        TaxRate rate = rates.agreed(
                providerId,
                contract.accountId,
                tender.terms.startS(),
                want(tender).toS());
        // A price that includes any rate of VAT can be compared only with another such price.
        boolean isNet = replaced.map(old -> old.taxBps != null).orElse(true);
        contract.taxBps = isNet ? rate.bps() : null;
        // A buyer's answer is its limit, so only a provider's is raised to the buyer's rate.
        contract.priceMicros = isNet && isFixed && !tender.isSale
                ? rates.listed(providerId).convertMicros(answer.priceMicros(), rate)
                : answer.priceMicros();
        for (int index = 0; index < tender.terms.months(); index++) {
            FirmContract.Month month = new FirmContract.Month();
            month.startS = monthStartS(tender, index);
            month.endS = monthStartS(tender, index + 1);
            month.priceMicros = isFixed ? contract.priceMicros : null;
            contract.months.add(month);
        }
        ContractValue value = grid.contractValues.of(contract);
        if (!isFixed && !value.hasCurve()) {
            return Optional.empty();
        }
        contract.basisMicros = isFixed ? value.basisMicros().orElse(null) : Long.valueOf(answer.priceMicros());
        contract.months.getFirst().priceMicros = value.grossPriceMicros(contract.months.getFirst());
        if (!isFixed) {
            contract.indexPeriods = new IndexRent(grid.curves, contract).split();
        }
        if (tender.replacedId != 0) {
            replacements().secure(tender, contract);
        }
        // On a falling curve, one price for all months makes the unpaid ones dear.
        contract.buyer.secureUpfront(-value.riseMicros(month -> month != contract.months.getFirst()));
        return Optional.of(contract);
    }

    private FirmContract.Party party(int accountId) {
        FirmContract.Party party = new FirmContract.Party();
        party.accountId = accountId;
        party.depositPercent = new Deposits(grid.runtime, grid.customers, grid.accounts).percent(accountId);
        return party;
    }

    /** Signs the contract of an answer. A repeat returns the same contract. */
    public FirmContract accept(int accountId, AcceptAnswer request) {
        Tender tender = grid.tenders.owned(accountId, request.tenderId());
        if (tender.acceptedAnswerId != 0 && tender.acceptedAnswerId == request.answerId()) {
            return grid.contracts.find(tender.contractId).orElseThrow();
        }
        Tender.Answer answer = requireOpen(tender).answers.stream()
                .filter(each -> each.id() == request.answerId())
                .findFirst()
                .orElseThrow(() -> GridErrors.NOT_FOUND.because("tender " + tender.id + " has no answer "
                        + request.answerId() + "; its provider may have changed or withdrawn it"));
        if (tender.isTesting) {
            replacements().requireMaySign(tender, answer);
        }
        if (!grid.maySell(tender.providerId(answer.providerId()))) {
            throw GridErrors.WRONG_STATE.because("the provider of answer " + answer.id() + " cannot sell at present");
        }
        FirmContract draft = draft(tender, answer).orElseThrow(() -> noCurve(tender));
        free(tender);
        Match match = match(tender, answer, draft.months.getFirst().priceMicros);
        FirmContract contract = contracts.sign(draft, match);
        tender.isClosed = true;
        tender.acceptedAnswerId = answer.id();
        tender.contractId = contract.id;
        return contract;
    }

    /** Moves the contracts on, and ends the tenders whose time is over or whose account is stopped. */
    public void doWork() {
        contracts.doWork();
        for (FirmContract contract :
                grid.contracts.open().stream().filter(replacements()::isDue).toList()) {
            grid.transact(() -> {
                testDamages(contract);
                return null;
            });
        }

        List<Tender> due = grid.tenders.open().stream()
                .filter(tender ->
                        tender.isTesting || tender.expiresS <= grid.nowS() || !grid.mayTrade(tender.accountId))
                .toList();
        if (!due.isEmpty()) {
            grid.transact(() -> {
                for (Tender tender : due) {
                    if (tender.isTesting) {
                        replacements().advance(tender);
                    } else {
                        tender.isClosed = true;
                    }
                }
                return null;
            });
        }
    }
}
