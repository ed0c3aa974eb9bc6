package org.calx.lab.scenario;

import java.util.Arrays;
import java.util.stream.Collectors;
import org.calx.core.ledger.HouseAccount;
import org.calx.model.Digest;
import org.calx.model.FundPart;
import org.calx.model.LongLabel;
import org.calx.model.OptionTerms;
import org.calx.model.PayoffTerms;
import org.calx.model.PerpetualTerms;
import org.calx.model.PublicKey;
import org.calx.model.QuarterTerms;
import org.calx.model.SpreadTerms;
import org.calx.model.YearTerms;

/** Values of events as text: things by their names, money and prices as decimals, times as dates. */
final class EventWords {
    private static final String NONE = "-";

    private final ScenarioDictionary names;

    EventWords(ScenarioDictionary names) {
        this.names = names;
    }

    String sender(int senderId) {
        return names.senders.name(senderId);
    }

    /** An account, or a ledger account of the house. */
    String account(int accountId) {
        if (accountId == 0) {
            return NONE;
        }
        if (FundPart.is(accountId)) {
            return "FUND:" + names.accounts.name(FundPart.accountId(accountId));
        }
        return accountId > 0 ? names.accounts.name(accountId) : HouseAccount.name(accountId);
    }

    String market(int marketId) {
        return names.markets.name(marketId);
    }

    String product(int productId) {
        return names.products.name(productId);
    }

    String instrument(int instrumentId) {
        return names.instruments.name(instrumentId);
    }

    String order(long orderId) {
        return orderId == 0 ? NONE : names.orders.name(orderId);
    }

    String proposal(long proposalId) {
        return "proposal-" + proposalId;
    }

    /** What a command's result refers to: an order, or below zero a proposal. */
    String reference(long reference) {
        if (reference < 0) {
            return proposal(-reference);
        }
        return reference == 0 ? NONE : order(reference);
    }

    String money(long micros) {
        return ScenarioDictionary.decimal(micros);
    }

    String money(long[] micros) {
        return Arrays.stream(micros).mapToObj(this::money).collect(Collectors.joining(","));
    }

    String price(int instrumentId, long priceTicks) {
        return priceTicks == Long.MIN_VALUE ? NONE : names.price(instrumentId, priceTicks);
    }

    String time(long timestampNs) {
        return ScenarioTime.text(timestampNs);
    }

    String timeOrNone(long timestampNs) {
        return timestampNs == 0 ? NONE : time(timestampNs);
    }

    String duration(long durationNs) {
        return ScenarioTime.duration(durationNs);
    }

    String date(int day) {
        return ScenarioTime.day(day);
    }

    /** Text that is packed into numbers, eight characters each. */
    String text(long... characters) {
        return Arrays.stream(characters).allMatch(packed -> packed == 0) ? NONE : LongLabel.text(characters);
    }

    String text(PublicKey key) {
        return key.equals(PublicKey.NONE) ? NONE : key.hex();
    }

    String text(Digest digest) {
        return digest.hex();
    }

    /** The months of a quarter future, nothing for null. */
    String text(QuarterTerms quarter) {
        return quarter == null ? "" : " months=" + instruments(quarter.monthIds());
    }

    /** The quarters of a year future, nothing for null. */
    String text(YearTerms year) {
        return year == null ? "" : " quarters=" + instruments(year.quarterIds());
    }

    /** The legs of a spread, nothing for null. */
    String text(SpreadTerms spread) {
        if (spread == null) {
            return "";
        }
        String lots = spread.isLotForLot() ? "" : " lots=" + spread.firstLots() + ":" + spread.secondLots();
        return " legs=" + instruments(spread.firstLegId(), spread.secondLegId()) + lots;
    }

    /** The most that a perpetual's funding takes, nothing for null. */
    String text(PerpetualTerms perpetual) {
        return perpetual == null ? "" : " fundingLimit=" + perpetual.fundingLimitBps();
    }

    /** The terms of a programmable payoff, nothing for null. */
    String text(PayoffTerms payoff) {
        return payoff == null
                ? ""
                : " module=" + text(payoff.module()) + " cap=" + money(payoff.capMicros()) + " fallback="
                        + money(payoff.fallbackMicros()) + " fuel=" + payoff.fuel() + " second="
                        + payoff.secondProductId()
                        + " parameters="
                        + payoff.parameters().stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    private String instruments(int... ids) {
        return Arrays.stream(ids).mapToObj(this::instrument).collect(Collectors.joining(","));
    }

    /** What makes an instrument an option, after a space; nothing for a future. */
    String text(OptionTerms option) {
        return option == null
                ? ""
                : " " + option.type() + " strike=" + money(option.strikeMicros()) + " underlying="
                        + instrument(option.underlyingId());
    }
}
