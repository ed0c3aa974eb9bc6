package org.calx.model;

import java.util.Arrays;

/** What operators order about members, exercise, close-outs, delivery and the end of a day. */
public sealed interface ClearingOrder extends OperatorCommand.OfClearing {

    /**
     * Has a clearing member stand for an account: one of its own, or a client's.
     *
     * @param memberAccountId the member's settlement account
     * @param dailyFeeMicros the most that the member may take from a client as fees, a day and currency
     */
    record AssignAccount(int accountId, int memberAccountId, Segregation segregation, long dailyFeeMicros)
            implements ClearingOrder {
        @Override
        public Privilege privilege() {
            return Privilege.ASSIGN_ACCOUNT;
        }
    }

    /**
     * Lists an option that is exercised into a month future.
     *
     * @param lastTradingDay before the future's month
     */
    record ListFutureOption(
            int instrumentId,
            int futureId,
            OptionType optionType,
            long strikeMicros,
            ExerciseStyle style,
            int lastTradingDay,
            long referencePriceMicros,
            String symbol)
            implements ClearingOrder {
        @Override
        public Privilege privilege() {
            return Privilege.LIST_INSTRUMENT;
        }
    }

    /** Says at which price an instrument will be settled for its market's date, whatever trades, book and mark say. */
    record SetSettlementPrice(int instrumentId, int businessDay, long priceMicros) implements ClearingOrder {
        @Override
        public Privilege privilege() {
            return Privilege.SET_SETTLEMENT_PRICE;
        }
    }

    /**
     * Has backstop participants take a position of an account that cannot cover its margin.
     *
     * @param discountBps the most by which the price may be worse for the account than the valuation price, ten-thousandths
     */
    record CallBackstops(int accountId, int instrumentId, int discountBps) implements ClearingOrder {
        @Override
        public Privilege privilege() {
            return Privilege.CLOSE_OUT;
        }
    }

    /** Ends a position of an account that cannot cover its margin, and as many lots of those on the other side. */
    record TearUp(int accountId, int instrumentId) implements ClearingOrder {
        @Override
        public Privilege privilege() {
            return Privilege.CLOSE_OUT;
        }
    }

    /**
     * After a close at a daily limit, fills losers' orders at the limit against the positions that have gained most.
     *
     * @param lossBps the least loss since entry with which orders take part, ten-thousandths of the limit price
     */
    record ForceReduction(int instrumentId, int lossBps) implements ClearingOrder {
        @Override
        public Privilege privilege() {
            return Privilege.CLOSE_OUT;
        }
    }

    /**
     * Lists a forward on computing, which is delivered after its last trading day.
     *
     * @param firstDay of delivery, since 1970-01-01
     * @param lastTradingDay before the first
     * @param unitsPerLot whole GPUs in every hour of these days
     * @param bondBps what each side leaves in escrow until the end, ten-thousandths of the value
     * @param penaltyBps what is paid for hours that are not delivered or not taken, ten-thousandths of their value
     * @param cureHours within how many hours a shortfall may be made up, 0 to 72
     * @param paymentDays how many days after an hour's day the seller is paid, 0 to 30
     */
    record ListForward(
            int instrumentId,
            int productId,
            int firstDay,
            int lastDay,
            int lastTradingDay,
            int unitsPerLot,
            long referencePriceMicros,
            int bondBps,
            int penaltyBps,
            int cureHours,
            int paymentDays,
            String symbol)
            implements ClearingOrder {
        @Override
        public Privilege privilege() {
            return Privilege.LIST_INSTRUMENT;
        }
    }

    /** Says how many GPUs of an account stand for its deliveries in place of a bond. */
    record CertifyCapacity(int accountId, int productId, long gpus) implements ClearingOrder {
        @Override
        public Privilege privilege() {
            return Privilege.CERTIFY_CAPACITY;
        }
    }

    /**
     * Says what was delivered in the next hour of a delivery.
     *
     * @param hour from 0, the first of the period in UTC
     * @param gpuHours what is more than the hour's makes up for shortfalls
     */
    record MeterDelivery(long deliveryId, int hour, long gpuHours) implements ClearingOrder {
        @Override
        public Privilege privilege() {
            return Privilege.METER_DELIVERY;
        }
    }

    /**
     * Books the same reading for each of a delivery's next hours, under one signature.
     *
     * @param hours 1 to {@link #MAX_HOURS}
     * @param gpuHours of each hour, and at most the delivery's GPUs: only a single reading can cure a shortfall
     */
    record MeterDeliveryHours(long deliveryId, int firstHour, int hours, long gpuHours) implements ClearingOrder {
        /** Bounds the work and the events of one command. */
        public static final int MAX_HOURS = 24;

        @Override
        public Privilege privilege() {
            return Privilege.METER_DELIVERY;
        }
    }

    /** Ends a delivery before its time, at the cost of the side that the account names. */
    record EndDelivery(long deliveryId, int accountId) implements ClearingOrder {
        @Override
        public Privilege privilege() {
            return Privilege.CLOSE_OUT;
        }
    }

    /** The orders about declared defaults. */
    sealed interface OfDefault extends ClearingOrder permits DefaultOrder {}

    /** Says that a step of a settled market's end of day is done. From the first on, the market keeps its date until the last. */
    record FinishDayStep(int marketId, int businessDay, DayEndStep step) implements ClearingOrder {
        @Override
        public Privilege privilege() {
            return Privilege.FINISH_DAY_STEP;
        }
    }

    /** Lets a settled market's end of day go on after a step that is not done. */
    record WaiveDayStep(int marketId, int businessDay, DayEndStep step) implements ClearingOrder {
        @Override
        public Privilege privilege() {
            return Privilege.WAIVE_DAY_STEP;
        }
    }

    /**
     * Says when what a product's settlements bring from now on can be paid out.
     *
     * @param paymentDays calendar days after the business date, 0 to 30
     */
    record SetPaymentTerm(int productId, int paymentDays) implements ClearingOrder {
        @Override
        public Privilege privilege() {
            return Privilege.SET_PAYMENT_TERM;
        }
    }

    /** Recognises an account as a hedger in a product, whom a forced reduction reaches last; or no longer. */
    record SetHedger(int accountId, int productId, boolean hedger) implements ClearingOrder {
        @Override
        public Privilege privilege() {
            return Privilege.SET_HEDGER;
        }
    }

    /**
     * Lets a month future settle finally although its {@link FixingCoverage} is too low, or its last fixing is missing.
     *
     * @param fixings how many final fixings its period has now: both operators sign what they have seen
     */
    record ApproveFinalSettlement(int instrumentId, int fixings) implements ClearingOrder {
        @Override
        public Privilege privilege() {
            return Privilege.SET_SETTLEMENT_PRICE;
        }
    }

    /** Removes an instrument that expired before the current business date. Its id can then be listed again. */
    record RemoveInstrument(int instrumentId) implements ClearingOrder {
        @Override
        public Privilege privilege() {
            return Privilege.EXPIRE_INSTRUMENT;
        }
    }

    /** Settles an instrument for up to {@value ClearingBounds#ACCOUNTS_PER_STEP} more holders; the last step completes it. */
    record StepSettlement(int instrumentId, int businessDay) implements ClearingOrder {
        @Override
        public Privilege privilege() {
            return Privilege.SETTLE_INSTRUMENT;
        }
    }

    /** Books interest for up to {@value ClearingBounds#ACCOUNTS_PER_STEP} more accounts; the last step completes it. */
    record StepInterest(Currency currency, int businessDay, int untilDay) implements ClearingOrder {
        @Override
        public Privilege privilege() {
            return Privilege.PAY_INTEREST;
        }
    }

    /** Raises the {@link VenueLimits} of the same names. None can be lowered. */
    record RaiseLimits(
            int maxAccounts, int maxInstruments, int maxOrders, int maxOrdersPerAccount, int maxFillsPerCommand)
            implements ClearingOrder {
        @Override
        public Privilege privilege() {
            return Privilege.RAISE_LIMITS;
        }

        /** The limits afterwards: the windows stay as they are. */
        public VenueLimits applyTo(VenueLimits current) {
            return new VenueLimits(
                    maxAccounts,
                    maxInstruments,
                    maxOrders,
                    maxOrdersPerAccount,
                    maxFillsPerCommand,
                    current.commandWindow(),
                    current.clientOrderIdWindow());
        }
    }

    /**
     * Stages the next part of a payoff's module. The last part is rejected unless the whole has this digest and passes admission.
     *
     * @param codeWords the part's bytes, first byte highest, padded with zeros: see {@link PayoffCode#partsOf}
     */
    record StagePayoffCode(Digest module, int lengthBytes, int offsetBytes, long[] codeWords) implements ClearingOrder {
        @Override
        public Privilege privilege() {
            return Privilege.STAGE_PAYOFF_CODE;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof StagePayoffCode that
                    && module.equals(that.module)
                    && lengthBytes == that.lengthBytes
                    && offsetBytes == that.offsetBytes
                    && Arrays.equals(codeWords, that.codeWords);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(codeWords);
        }
    }

    /** Lists an instrument with {@link PayoffTerms}, whose module has been staged. With id 0 the exchange chooses a free one. */
    record ListPayoff(InstrumentSpec instrument) implements ClearingOrder {
        @Override
        public Privilege privilege() {
            return Privilege.LIST_PAYOFF;
        }
    }

    /**
     * Sets the holidays of a market in one month. They lower the fixings that final settlement needs, so they take the same approval as
     * {@link ApproveFinalSettlement}.
     *
     * @param firstDay the first of the month, in days since 1970-01-01
     * @param dayBits bit 0 for the first of the month
     */
    record SetHolidays(int marketId, int firstDay, int dayBits) implements ClearingOrder {
        @Override
        public Privilege privilege() {
            return Privilege.SET_SETTLEMENT_PRICE;
        }
    }

    /** Clears an exchange for physical in a month future at once. The sender vouches that both accounts have agreed to it. */
    record ExchangeForPhysical(
            int buyerAccountId,
            int sellerAccountId,
            int instrumentId,
            long priceTicks,
            long quantityLots,
            long basisMicros)
            implements ClearingOrder {
        @Override
        public Privilege privilege() {
            return Privilege.EXCHANGE_FOR_PHYSICAL;
        }
    }

    /**
     * Sets the price moves that holders of a product must be able to pay for before they add risk or take money out.
     *
     * @param upBps the rise, in ten-thousandths of the price, from 0 to {@value #MAX_BPS}
     * @param downBps the fall, likewise; only power falls below zero
     * @param allowanceMicros the stress loss of each account in this product that the house covers
     */
    record SetStressMargin(int productId, int upBps, int downBps, long allowanceMicros) implements ClearingOrder {
        /** Ten times the price. */
        public static final int MAX_BPS = 100_000;

        /** The scenario that a rejection names when the stress margin is what the order lacks. */
        public static final int SCENARIO = -1;

        /** No stress margin, which is what a product starts with. */
        public static SetStressMargin none(int productId) {
            return new SetStressMargin(productId, 0, 0, 0);
        }

        /** Whether there is a move in either direction. */
        public boolean isOn() {
            return upBps != 0 || downBps != 0;
        }

        @Override
        public Privilege privilege() {
            return Privilege.SET_RISK_RULES;
        }
    }

    /**
     * Sets a product's widths in ten-thousandths of the price: for an option its underlying's, for a spread its first leg's.
     *
     * @param bandBps the price band, up to 10,000; 0 keeps {@link ProductParameters#bandTicks}
     * @param liquidationBps max distance of a liquidation from a curve mark, from 1 to 10,000
     */
    record SetPriceWidths(int productId, int bandBps, int liquidationBps) implements ClearingOrder {
        private static final int DEFAULT_LIQUIDATION_BPS = 500;

        /** A fixed band and a liquidation range of 5 %, which is what a product starts with. */
        public static SetPriceWidths defaults(int productId) {
            return new SetPriceWidths(productId, 0, DEFAULT_LIQUIDATION_BPS);
        }

        /** The band at a price, rounded down. It is at least the floor price, so that a price near zero can still move. */
        public long bandTicks(ProductParameters parameters, InstrumentSpec future, long priceMicros, long tickMicros) {
            if (bandBps == 0) {
                return parameters.bandTicks();
            }
            long widthMicros = Math.abs(priceMicros) * bandBps / RiskRules.UNIT_BPS;
            return Math.max(widthMicros, parameters.floorPriceMicros(future, tickMicros)) / tickMicros;
        }

        @Override
        public Privilege privilege() {
            return Privilege.SET_PRODUCT_PARAMETERS;
        }
    }

    /** Publishes what an index knows between fixings: the micros per unit that a day's prices give, and a position limit; 0 for none. */
    record PublishIndexState(int productId, int day, long indicativeMicros, long limitLots, int tradeWeightBps)
            implements ClearingOrder {
        /** The weight in another administrator's benchmark. */
        public static final int UNKNOWN_WEIGHT = -1;

        /** What a product starts with. */
        public static final PublishIndexState NONE = new PublishIndexState(0, 0, 0, 0, 0);

        /** The position limit in force, in lots. */
        public long positionLimitLots(ProductParameters parameters) {
            return Math.min(parameters.positionLimitLots(), limitLots == 0 ? Long.MAX_VALUE : limitLots);
        }

        @Override
        public Privilege privilege() {
            return Privilege.PUBLISH_FIXING;
        }
    }
}
