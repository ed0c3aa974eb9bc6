package org.calx.lab.scenario;

import org.calx.core.engine.CommandHeader;
import org.calx.core.engine.Exchange;
import org.calx.model.Currency;
import org.calx.model.DefaultOrder;
import org.calx.model.OperatorCommand;

/** What an operator says about accounts' money: calls, interest, what is held against defaults, and who bears one. */
final class DefaultVerbs {
    private static final int DEFAULT_ASSESSMENT_PERCENT = 100;

    private final ScenarioDictionary names;
    private final SpecWords specs;
    private final CollateralWords collateral;

    DefaultVerbs(ScenarioDictionary names, SpecWords specs) {
        this.names = names;
        this.specs = specs;
        collateral = new CollateralWords(names, specs);
    }

    /** Whether the verb is one of these; if so, its command is given. */
    boolean say(String verb, Words words, Exchange exchange, CommandHeader header) {
        OperatorCommand command =
                switch (verb) {
                    case "contribution" -> {
                        int accountId = names.accounts.id(words.next("an account"));
                        long micros = words.nextMicros("an amount");
                        yield new OperatorCommand.SetFundContribution(accountId, specs.currency(words), micros);
                    }
                    case "capital" -> {
                        long micros = words.nextMicros("an amount");
                        yield new OperatorCommand.SetHouseCapital(specs.currency(words), micros);
                    }
                    case "close-default" -> closeDefault(words);
                    case "declare-default" ->
                        new DefaultOrder.DeclareDefault(
                                names.accounts.id(words.next("an account")), words.take("finish"));
                    case "settle-default" ->
                        new DefaultOrder.SettleDefault(
                                names.accounts.id(words.next("an account")),
                                specs.currency(words),
                                words.nextMicros("the claims"),
                                words.take("end"));
                    case "margin-calls" ->
                        new OperatorCommand.SetMarginCallTime(
                                words.take("off") ? 0 : ScenarioTime.durationNs(words.next("a duration")));
                    case "interest" -> {
                        Currency currency = specs.currency(words);
                        yield new OperatorCommand.SetInterestRate(currency, words.nextInt("millionths"));
                    }
                    case "pay-interest" -> {
                        Currency currency = specs.currency(words);
                        int day = words.nextDay("a business date");
                        words.expect("until");
                        yield new OperatorCommand.PayInterest(currency, day, words.nextDay("the next one"));
                    }
                    case "call" ->
                        new OperatorCommand.CallMargin(
                                words.take("all") ? 0 : names.accounts.id(words.next("an account")));
                    case "auction-portfolio" -> auction(words);
                    default -> collateral.command(verb, words);
                };
        if (command != null) {
            words.expectEnd();
            exchange.operate(header, command);
        }
        return command != null || new ClearingWords(names).order(verb, words, exchange, header);
    }

    /** {@code ACCOUNT reserve AMOUNT CURRENCY for DURATION [open]}, or {@code ACCOUNT off}. */
    private OperatorCommand auction(Words words) {
        int accountId = names.accounts.id(words.next("an account"));
        if (words.take("off")) {
            return new OperatorCommand.CancelPortfolioAuction(accountId);
        }
        words.expect("reserve");
        long reserveMicros = words.nextMicros("an amount");
        Currency currency = specs.currency(words);
        words.expect("for");
        long durationNs = ScenarioTime.durationNs(words.next("a duration"));
        return new OperatorCommand.BeginPortfolioAuction(
                accountId, currency, reserveMicros, durationNs, words.take("open"));
    }

    /** {@code AUCTION AMOUNT}, which an account says. */
    static void bid(Words words, Exchange exchange, CommandHeader header, int accountId) {
        long auctionId = words.nextLong("the number of an auction");
        exchange.accountDesk().bidForPortfolio(header, accountId, auctionId, words.nextMicros("an amount"));
    }

    private OperatorCommand closeDefault(Words words) {
        int accountId = names.accounts.id(words.next("an account"));
        Currency currency = specs.currency(words);
        int percent = words.take("assess") ? words.nextInt("percent") : DEFAULT_ASSESSMENT_PERCENT;
        return new OperatorCommand.CloseDefault(accountId, currency, percent);
    }
}
