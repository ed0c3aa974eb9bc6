package org.calx.grid.methods;

import static org.calx.grid.api.GridErrors.LIMIT_REACHED;
import static org.calx.grid.api.GridErrors.NOT_FOUND;
import static org.calx.grid.api.GridErrors.NO_CAPACITY;
import static org.calx.grid.api.GridErrors.OVER_BUDGET;
import static org.calx.grid.api.GridErrors.WRONG_STATE;
import static org.calx.grid.methods.Examples.NOW_S;
import static org.calx.grid.methods.Examples.PRICE;
import static org.calx.grid.methods.Examples.REQUEST;
import static org.calx.service.ServiceMethods.command;
import static org.calx.service.ServiceMethods.query;
import static org.calx.service.method.Access.OPERATOR;
import static org.calx.service.method.Access.READ;
import static org.calx.service.method.Access.TRADE;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.calx.grid.api.Renting.Paging;
import org.calx.grid.facts.TitleSecurity;
import org.calx.grid.market.Tenders;
import org.calx.grid.market.contracts.Deposits;
import org.calx.grid.methods.api.ConfirmationApi.ContractConfirmation;
import org.calx.grid.methods.api.ConfirmationApi.GetConfirmation;
import org.calx.grid.methods.api.ConfirmationApi.TermsLanguage;
import org.calx.grid.methods.api.ContractApi.AcceptAnswer;
import org.calx.grid.methods.api.ContractApi.AccountRating;
import org.calx.grid.methods.api.ContractApi.AnswerTender;
import org.calx.grid.methods.api.ContractApi.ContractGuarantee;
import org.calx.grid.methods.api.ContractApi.ContractMonth;
import org.calx.grid.methods.api.ContractApi.ContractPricing;
import org.calx.grid.methods.api.ContractApi.ContractSecurity;
import org.calx.grid.methods.api.ContractApi.ContractSide;
import org.calx.grid.methods.api.ContractApi.ContractStatement;
import org.calx.grid.methods.api.ContractApi.FirmContractId;
import org.calx.grid.methods.api.ContractApi.FirmContractPage;
import org.calx.grid.methods.api.ContractApi.FirmContractState;
import org.calx.grid.methods.api.ContractApi.FirmContractView;
import org.calx.grid.methods.api.ContractApi.GuaranteeContract;
import org.calx.grid.methods.api.ContractApi.PostTender;
import org.calx.grid.methods.api.ContractApi.RateAccount;
import org.calx.grid.methods.api.ContractApi.TenderId;
import org.calx.grid.methods.api.ContractApi.TenderList;
import org.calx.grid.methods.api.ContractApi.TenderTerms;
import org.calx.grid.methods.api.ContractApi.TenderView;
import org.calx.grid.methods.views.ContractViews;
import org.calx.grid.protocol.Enrolment.GradeClass;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.FirmContract;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Tender;
import org.calx.grid.state.parts.Customers;
import org.calx.grid.state.parts.ForwardDeals;
import org.calx.model.Rating;
import org.calx.service.ServiceMethods;
import org.calx.service.ServiceRuntime;
import org.calx.service.method.ApiException;
import org.calx.service.method.NoParams;

/** The methods of tenders and firm contracts. They need the scope {@code trade}, because they commit cash for years. */
final class ContractMethods {
    private static final int MAX_LISTED = 200;
    private static final long START_S = NOW_S + FirmContract.LEAD_S;
    private static final BigDecimal RENT = PRICE.multiply(BigDecimal.valueOf(8 * 744));
    private static final TenderTerms TERMS =
            new TenderTerms("H100", 8, START_S, 1, ContractPricing.FIXED, GradeClass.C, Optional.empty());
    private static final TenderView TENDER =
            new TenderView(3, TERMS, true, true, START_S, List.of(), Optional.empty(), Optional.empty());
    private static final FirmContractId ID = new FirmContractId(17);
    private static final ContractSecurity SECURITY =
            new ContractSecurity(BigDecimal.ZERO, BigDecimal.ZERO, BigDecimal.ZERO, BigDecimal.ZERO, Optional.empty());
    private static final FirmContractView CONTRACT = new FirmContractView(
            17,
            FirmContractState.PENDING,
            ContractSide.BUYER,
            "H100",
            8,
            "north",
            false,
            ContractPricing.FIXED,
            PRICE,
            List.of(new ContractMonth(START_S, START_S + 744 * 3_600, NOW_S, PRICE, RENT, Optional.empty())),
            SECURITY,
            SECURITY,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            BigDecimal.ZERO,
            BigDecimal.ZERO,
            Optional.empty(),
            RENT,
            "Machines: 8 H100 of north in DE, ...",
            Optional.empty(),
            Optional.empty());

    private final ForwardDeals forwardDeals;
    private final Tenders tenders;
    private final ContractViews views;
    private final ServiceMethods<Grid> methods;
    private final TitleSecurity titleSecurity;
    private final Deposits deposits;

    ContractMethods(
            ServiceRuntime runtime,
            Customers customers,
            ForwardDeals forwardDeals,
            Tenders tenders,
            ServiceMethods<Grid> methods,
            ContractViews views) {
        this.tenders = tenders;
        this.methods = methods;
        this.forwardDeals = forwardDeals;
        this.views = views;
        titleSecurity = new TitleSecurity(runtime, forwardDeals.contracts());
        deposits = new Deposits(runtime, customers, customers.accounts());
    }

    void declare() {
        declareTenders();
        declareContracts();
        declareConfirmation();
        declareRemedies();
        declareSecurity();
    }

    private void declareTenders() {
        methods.stored(
                command(
                                "post_tender",
                                TRADE,
                                "Asks providers for a firm contract of up to 36 months. It does not bind, and lapses after 14 days.",
                                new PostTender(REQUEST, TERMS),
                                TENDER)
                        .errors(WRONG_STATE, LIMIT_REACHED),
                (caller, request) -> views.view(tenders.post(caller.accountId(), request), caller.accountId()));
        methods.stored(
                command("cancel_tender", TRADE, "Cancels a tender.", new TenderId(3), TENDER)
                        .errors(NOT_FOUND, WRONG_STATE),
                (caller, id) -> views.view(tenders.cancel(caller.accountId(), id.tenderId()), caller.accountId()));
        methods.stored(
                command(
                                "test_damages",
                                TRADE,
                                "Posts a replacement tender within three days of a termination. A signed replacement sets the damages.",
                                ID,
                                CONTRACT)
                        .errors(NOT_FOUND, WRONG_STATE),
                (caller, id) -> {
                    FirmContract contract = ofParty(caller.accountId(), id);
                    tenders.testDamages(contract);
                    return views.view(contract, caller.accountId());
                });
        methods.stored(
                command(
                                "answer_tender",
                                TRADE,
                                "Answers a tender with a price that binds until it is withdrawn. Allow the service to hold the deposit.",
                                new AnswerTender(3, Optional.of(PRICE)),
                                TENDER)
                        .errors(NOT_FOUND, WRONG_STATE, NO_CAPACITY, LIMIT_REACHED),
                (caller, request) -> views.view(tenders.answer(caller.accountId(), request), caller.accountId()));
        methods.stored(
                query(
                        "get_tenders",
                        READ,
                        "Lists 200 open tenders: the account's own, those that it has answered, and then the newest.",
                        new NoParams(),
                        new TenderList(List.of(TENDER))),
                (caller, _) -> list(caller.accountId()));
    }

    private TenderList list(int accountId) {
        return new TenderList(forwardDeals.tenders().open().stream()
                .sorted(Comparator.comparing((Tender tender) -> tender.accountId != accountId)
                        .thenComparing(
                                tender -> tender.answers.stream().noneMatch(answer -> answer.providerId() == accountId))
                        .thenComparingLong(tender -> -tender.id))
                .limit(MAX_LISTED)
                .map(tender -> views.view(tender, accountId))
                .toList());
    }

    private void declareContracts() {
        methods.stored(
                command(
                                "accept_answer",
                                TRADE,
                                "Signs a firm contract. It is pending until the deposits and the first instalment are held.",
                                new AcceptAnswer(3, 1),
                                CONTRACT)
                        .errors(NOT_FOUND, WRONG_STATE, NO_CAPACITY, OVER_BUDGET, LIMIT_REACHED),
                (caller, request) -> views.view(tenders.accept(caller.accountId(), request), caller.accountId()));
        methods.stored(
                query("get_contract", READ, "Returns a firm contract with its confirmation.", ID, CONTRACT)
                        .errors(NOT_FOUND),
                (caller, id) -> views.view(ofParty(caller.accountId(), id), caller.accountId()));
        methods.stored(
                query(
                        "get_contracts",
                        READ,
                        "Lists the firm contracts in which the account buys or provides.",
                        new Paging(100, Optional.empty()),
                        new FirmContractPage(List.of(CONTRACT), Optional.empty())),
                (caller, paging) -> {
                    List<FirmContract> found = forwardDeals.contracts().ofParty(caller.accountId(), paging);
                    return new FirmContractPage(
                            found.stream()
                                    .map(contract -> views.view(contract, caller.accountId()))
                                    .toList(),
                            paging.after(found, contract -> contract.id));
                });
    }

    private void declareConfirmation() {
        methods.stored(
                query(
                                "get_confirmation",
                                READ,
                                "Returns the terms of a firm contract, or of an answer to a tender, in English or Chinese.",
                                new GetConfirmation(Optional.of(ID.contractId()), Optional.empty(), TermsLanguage.EN),
                                new ContractConfirmation(CONTRACT.confirmation()))
                        .errors(NOT_FOUND),
                (caller, request) -> {
                    if (request.contractId().isPresent() == request.answer().isPresent()) {
                        throw ApiException.invalid("contract_id", "give either it or answer");
                    }
                    FirmContract contract = request.answer()
                            .map(answer -> draft(caller.accountId(), answer))
                            .orElseGet(() -> ofParty(
                                    caller.accountId(),
                                    new FirmContractId(request.contractId().orElseThrow())));
                    return new ContractConfirmation(views.confirmation(contract, request.language()));
                });
    }

    private FirmContract draft(int accountId, AcceptAnswer id) {
        return forwardDeals
                .tenders()
                .find(id.tenderId())
                .filter(Tender::isOpen)
                .flatMap(tender -> tender.answers.stream()
                        .filter(answer -> answer.id() == id.answerId())
                        .filter(answer -> tender.accountId == accountId || answer.providerId() == accountId)
                        .findFirst()
                        .flatMap(answer -> tenders.draft(tender, answer)))
                .orElseThrow(() -> NOT_FOUND.because("you have no such answer to an open tender"));
    }

    private void declareRemedies() {
        methods.stored(
                command(
                                "pay_contract",
                                TRADE,
                                "Tries a missed instalment or call for security now, instead of within the hour.",
                                ID,
                                CONTRACT)
                        .errors(NOT_FOUND),
                (caller, id) -> {
                    FirmContract contract = ofParty(caller.accountId(), id);
                    tenders.contracts().retry(contract, caller.accountId());
                    return views.view(contract, caller.accountId());
                });
        methods.stored(
                command(
                                "terminate_contract",
                                TRADE,
                                "Ends a firm contract at the cost of the other party, whose call for security is overdue.",
                                ID,
                                CONTRACT)
                        .errors(NOT_FOUND, WRONG_STATE),
                (caller, id) -> {
                    FirmContract contract = ofParty(caller.accountId(), id);
                    tenders.contracts().terminateForCall(contract, caller.accountId());
                    return views.view(contract, caller.accountId());
                });
        methods.stored(
                command(
                                "guarantee_contract",
                                TRADE,
                                "Backs one party to a firm contract with the caller's cash until it ends.",
                                new GuaranteeContract(17, ContractSide.BUYER, RENT),
                                new ContractGuarantee(BigDecimal.ZERO, RENT))
                        .errors(NOT_FOUND, WRONG_STATE, LIMIT_REACHED),
                (caller, request) -> tenders.contracts().guarantee(caller.accountId(), request));
        methods.stored(
                query(
                        "get_guarantee",
                        READ,
                        "Returns what the caller guarantees of a firm contract.",
                        ID,
                        new ContractGuarantee(RENT, BigDecimal.ZERO)),
                (caller, id) -> guarantee(caller.accountId(), id));
    }

    private void declareSecurity() {
        methods.stored(
                query(
                                "get_contract_statement",
                                TRADE,
                                "Returns a signed statement of a firm contract's parties, with which titles are pledged for it.",
                                ID,
                                new ContractStatement("{}", "c2ln"))
                        .errors(NOT_FOUND, WRONG_STATE),
                (caller, id) -> titleSecurity.statement(ofParty(caller.accountId(), id), caller.accountId()));
        methods.stored(
                command(
                                "rate_account",
                                OPERATOR,
                                "Rates an account, which sets its deposits under new firm contracts.",
                                new RateAccount(12, Rating.A),
                                new AccountRating(12, Rating.A, 10))
                        .errors(NOT_FOUND),
                (_, request) -> deposits.rate(request));
    }

    private ContractGuarantee guarantee(int accountId, FirmContractId id) {
        return Stream.ofNullable(forwardDeals.contracts().get(id.contractId()))
                .flatMap(contract -> Stream.of(contract.buyer, contract.provider))
                .filter(party -> party.involves(accountId))
                .findFirst()
                .map(party -> new ContractGuarantee(
                        Amounts.decimal(party.guaranteesMicros.getOrDefault(accountId, 0L)),
                        Amounts.decimal(party.pendingGuaranteesMicros.getOrDefault(accountId, 0L))))
                .orElse(new ContractGuarantee(BigDecimal.ZERO, BigDecimal.ZERO));
    }

    private FirmContract ofParty(int accountId, FirmContractId id) {
        return forwardDeals
                .contracts()
                .find(id.contractId())
                .filter(contract -> contract.accountId == accountId || contract.counterparty() == accountId)
                .orElseThrow(() -> NOT_FOUND.because("you have no contract " + id.contractId()));
    }
}
