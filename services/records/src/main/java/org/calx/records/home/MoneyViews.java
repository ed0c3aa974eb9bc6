package org.calx.records.home;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.calx.model.Currency;
import org.calx.service.ServiceMethods;
import org.calx.service.account.AccountFact;
import org.calx.service.facts.MoneyFacts.Part;
import org.calx.service.facts.MoneyFacts.PartKind;
import org.calx.service.method.Access;
import org.calx.service.method.ApiError;
import org.calx.service.method.ApiException;
import org.calx.service.method.Field;
import org.calx.service.method.NoParams;
import org.calx.service.store.Transaction;
import org.calx.view.AccountView;
import org.calx.view.VenueMirror;

/** The one view of a customer's money: the ledger's balances, with what each service knows beyond them. */
record MoneyViews(Context context) {

    record MoneyPart(
            @Field("What it is.") PartKind kind,
            @Field("Negative for a debt.") BigDecimal amount) {}

    record MoneyBalance(
            @Field("The currency.") String currency,
            @Field("The sum of the parts.") BigDecimal total,

            @Field("What can go to a bank now, in whole cents.")
            BigDecimal withdrawable,

            @Field("Free cash, and each other part that is not zero.")
            List<MoneyPart> parts) {}

    record MoneyView(
            @Field("One for each currency in which the account has had cash, or has other money.")
            List<MoneyBalance> balances,

            @Field("The services that did not answer. Their card credit, loans, units or debts are missing.")
            List<String> unavailable) {}

    /** What the services have answered. */
    record Answers(List<Part> parts, List<String> unavailable) {
        /** The ledger's side of each currency in which the account has anything. */
        List<Balances> balances(VenueMirror venue, AccountView account) {
            return Stream.of(Currency.values())
                    .filter(currency -> account.has(currency) || in(currency).anyMatch(part -> part.micros() != 0))
                    .map(currency -> new Balances(venue, account, currency))
                    .toList();
        }

        Stream<Part> in(Currency currency) {
            return parts.stream().filter(part -> part.currency().equals(currency.name()));
        }
    }

    void declare(ServiceMethods<Transaction> methods) {
        BigDecimal cash = new BigDecimal("900.00");
        BigDecimal credit = new BigDecimal("50.00");
        List<MoneyPart> parts =
                List.of(new MoneyPart(PartKind.FREE_CASH, cash), new MoneyPart(PartKind.CARD_CREDIT, credit));
        MoneyView example = new MoneyView(List.of(new MoneyBalance("USD", cash.add(credit), cash, parts)), List.of());
        methods.blocking(
                ServiceMethods.query(
                        "get_money",
                        Access.READ,
                        "Returns all of the account's money: cash, card credit, holds, security and debts.",
                        new NoParams(),
                        example),
                (caller, _) -> view(
                        caller.accountId(),
                        () -> ApiError.SERVICE_UNAVAILABLE.because(
                                "the service has yet to see the account; try again")));
        methods.blocking(
                ServiceMethods.query(
                        "get_customer_money",
                        Access.OPERATOR,
                        "Returns all of a customer's money, for an operator.",
                        new Summaries.OfCustomer(1),
                        example),
                (_, customer) -> view(
                        customer.accountId(),
                        () -> ApiException.invalid("account_id", "is not an account of this venue")));
    }

    /** Asks all services at once. The future never fails. */
    CompletableFuture<Answers> ask(int accountId) {
        return context.owners(AccountFact.HOLDINGS).entrySet().stream()
                .map(owner -> owner.getValue()
                        .moneyParts(accountId)
                        .handle((parts, failure) -> failure == null
                                ? new Answers(parts, List.of())
                                : new Answers(List.of(), List.of(owner.getKey()))))
                .reduce(
                        CompletableFuture.completedFuture(new Answers(List.of(), List.of())),
                        (some, more) -> some.thenCombine(more, MoneyViews::join));
    }

    private static Answers join(Answers some, Answers more) {
        return new Answers(
                Stream.concat(some.parts.stream(), more.parts.stream()).toList(),
                Stream.concat(some.unavailable.stream(), more.unavailable.stream())
                        .toList());
    }

    private MoneyView view(int accountId, Supplier<ApiException> ifUnknown) {
        Answers answers = ask(accountId).join();
        return context.transactAndWait(_ -> {
            VenueMirror venue = context.runtime().venue();
            AccountView account = venue.accounts().find(accountId).orElseThrow(ifUnknown);
            return new MoneyView(
                    answers.balances(venue, account).stream()
                            .map(ledger -> balance(ledger, answers))
                            .toList(),
                    answers.unavailable);
        });
    }

    private MoneyBalance balance(Balances ledger, Answers answers) {
        Currency currency = ledger.currency();
        Map<PartKind, Long> micros = ledger.partsMicros(context.settings());
        answers.in(currency).forEach(part -> micros.merge(part.kind(), part.micros(), Math::addExact));
        return new MoneyBalance(
                currency.name(),
                Balances.decimal(micros.values().stream().reduce(0L, Math::addExact)),
                Balances.decimal(ledger.withdrawableMicros()),
                micros.entrySet().stream()
                        .filter(part -> part.getValue() != 0 || part.getKey() == PartKind.FREE_CASH)
                        .map(part -> new MoneyPart(part.getKey(), Balances.decimal(part.getValue())))
                        .toList());
    }
}
