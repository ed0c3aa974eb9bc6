package org.calx.operations.day;

import java.time.Instant;
import java.time.LocalDate;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.ExchangeClient;
import org.calx.model.InstrumentSpec;
import org.calx.model.MarketSpec;
import org.calx.view.MarketView;

/**
 * One step of a market's day. Market, date, kind and subject name it: the venue takes it once, however often it is sent.
 *
 * @param businessDay the date that it belongs to, days since 1970-01-01
 * @param subject what it is done to, such as an instrument's symbol; empty for the market
 * @param due venue time from which it is to be done
 * @param command sends it
 */
public record DayStep(Kind kind, MarketSpec market, int businessDay, String subject, Instant due, Command command) {

    /** Returns the step that lists an instrument on the market's present date. */
    static DayStep listing(MarketView market, InstrumentSpec instrument, Instant due) {
        return listing(market, instrument.symbol(), due, client -> client.listInstrument(instrument));
    }

    /** Returns a step of the market's present date that lists its subject by a command of its own. */
    static DayStep listing(MarketView market, String subject, Instant due, Command command) {
        return new DayStep(Kind.LIST, market.spec, market.businessDay(), subject, due, command);
    }

    /** What is done, in the order of a day. */
    public enum Kind {
        /** The market takes the next business date. */
        NEXT_DATE("next date"),
        /** A new month is listed. */
        LIST("list"),
        /** What the venue publishes itself, such as marks. */
        PUBLISH("publish"),
        /** Orders are collected for the opening auction, or for the closing one. */
        CALL("call"),
        /** Trading begins. */
        OPEN("open"),
        /** Accounts that lack margin are called. */
        MARGIN_CALL("call margin"),
        /** The settlement window begins. */
        SETTLEMENT_WINDOW("settlement window"),
        /** Trading ends. */
        CLOSE("close"),
        /** A market maker gets the tier of fees that he has earned. */
        FEE_TIER("fee tier of"),
        /** An instrument is settled for the date. */
        SETTLE("settle"),
        /** A perpetual's holders pay each other the date's funding. */
        FUND("fund"),
        /** An instrument is settled finally. */
        EXPIRE("expire"),
        /** Interest on cash is booked. */
        INTEREST("pay interest in"),
        /** A step of the {@link DayEnd} is through. */
        DAY_END("day's end:"),
        /** An instrument that expired some days ago frees its id. It is the first step of a date. */
        REMOVE("remove");

        private final String words;

        Kind(String words) {
            this.words = words;
        }

        /** As people read it. */
        public String words() {
            return words;
        }
    }

    /** The command of a step. */
    @FunctionalInterface
    public interface Command {
        CompletableFuture<CommandOutcome> send(ExchangeClient client);
    }

    /** A command that is sent only once its gate is passed. */
    public record Gated(Gate gate, Command command) implements Command {
        @Override
        public CompletableFuture<CommandOutcome> send(ExchangeClient client) {
            return command.send(client);
        }
    }

    /**
     * A command that is sent again and again, so that orders get their turn in between.
     *
     * @param holders of the instrument that it settles, else 0
     * @param isComplete whether the venue shows the whole step as done
     */
    record Repeated(int holders, BooleanSupplier isComplete, Command command) implements Command {
        @Override
        public CompletableFuture<CommandOutcome> send(ExchangeClient client) {
            return command.send(client);
        }
    }

    /** What must be done and be right before a step is through. It may be tried any number of times, and does nothing twice. */
    @FunctionalInterface
    public interface Gate {
        /**
         * Begins a try, on the thread that polls the client.
         *
         * @return completes, on any thread, when the gate is passed; it or this call fails with a message for operators if it is not
         */
        CompletableFuture<?> pass(MarketView market, ExchangeClient client);
    }

    /** Such as {@code COMPUTE 2026-12-31 expire H100-31DEC26}. */
    public String name() {
        String what = market.code() + " " + LocalDate.ofEpochDay(businessDay) + " " + kind.words();
        return subject.isEmpty() ? what : what + " " + subject;
    }
}
