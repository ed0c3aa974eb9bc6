package org.calx.gateway.internal.binary;

import java.util.EnumMap;
import java.util.Map;
import org.calx.api.client.CommandBatch;
import org.calx.api.event.ExchangeEvent;
import org.calx.gateway.rpc.ErrorCode;
import org.calx.gateway.rpc.RejectCode;
import org.calx.model.RejectReason;
import org.calx.sdk.binary.Applied;
import org.calx.sdk.binary.Execution;
import org.calx.sdk.binary.FrameSink;
import org.calx.sdk.binary.Liquidity;
import org.calx.sdk.binary.Message;
import org.calx.sdk.binary.OrderAmended;
import org.calx.sdk.binary.OrderCancelled;
import org.calx.sdk.binary.OrderTriggered;
import org.calx.sdk.binary.QuoteGroup;
import org.calx.sdk.binary.QuoteGroupFrozen;
import org.calx.sdk.binary.QuoteRejected;
import org.calx.sdk.binary.Rejected;
import org.calx.sdk.binary.Side;
import org.calx.sdk.binary.TradeCorrected;
import org.calx.view.AccountView;
import org.calx.view.QuoteGroupView;

/** Turns events into the reports of all accounts. It reads no view, so that the same event gives the same report at every gateway. */
final class Reports {
    private static final int NULL_CODE = 255;
    private static final String EXPIRED_TEXT = "NOT_APPLIED: it did not reach the exchange in time";

    private final Journal journal;
    private final Applied applied = new Applied();
    private final Rejected rejected = new Rejected();
    private final Acknowledgement accepted = new Acknowledgement();
    private final OrderAmended amended = new OrderAmended();
    private final OrderCancelled cancelled = new OrderCancelled();
    private final OrderTriggered triggered = new OrderTriggered();
    private final Execution execution = new Execution();
    private final TradeCorrected corrected = new TradeCorrected();
    private final QuoteRejected quoteRejected = new QuoteRejected();
    private final QuoteGroup group = new QuoteGroup();
    private final QuoteGroupFrozen frozen = new QuoteGroupFrozen();
    private final Map<RejectReason, Integer> codes = new EnumMap<>(RejectReason.class);
    private long sequence;
    private long timestampNs;

    Reports(Journal journal) {
        this.journal = journal;
    }

    /** The sequence after all reports of an event, which has at most two. */
    static long sequenceAfter(long eventSequence) {
        return 2 * eventSequence + 1;
    }

    /** Writes an event's reports. The answer to a request may follow. */
    void onEvent(long eventSequence, long newTimestampNs, ExchangeEvent event) {
        sequence = sequenceAfter(eventSequence - 1);
        timestampNs = newTimestampNs;
        // A pattern switch would search its cases through a method handle, for each of several events an order.
        if (event instanceof ExchangeEvent.OrderAccepted e) {
            releaseAccepted();
            accepted.hold(e, ++sequence, timestampNs);
        } else if (event instanceof ExchangeEvent.Trade e) {
            traded(e);
        } else if (event instanceof ExchangeEvent.OrderCancelled e) {
            add(cancelled, e.accountId())
                    .orderId(e.orderId())
                    .cancelledLots(e.cancelledLots())
                    .instrumentId(e.instrumentId())
                    .putByte(OrderCancelled.REASON_AT, code(e.reason()));
        } else if (event instanceof ExchangeEvent.OrderAmended e) {
            add(amended, e.accountId())
                    .orderId(e.orderId())
                    .priceTicks(e.priceTicks())
                    .quantityLots(e.quantityLots())
                    .remainingLots(e.remainingLots())
                    .instrumentId(e.instrumentId())
                    .priorityKept(e.priorityKept());
        } else {
            if (accepted.isHeld()) {
                accepted.complete(event);
            }
            onRareEvent(event);
        }
    }

    /** Whether an order's first report waits for its terms, so that the journal is not complete up to the event at hand. */
    boolean holdsAccepted() {
        return accepted.isHeld();
    }

    /** An order's terms are complete before the next report, and at the end of its command. */
    void releaseAccepted() {
        accepted.release(journal);
    }

    private void onRareEvent(ExchangeEvent event) {
        if (event instanceof ExchangeEvent.QuoteAnswered e) {
            quoteAnswered(e, Side.BUY, e.bidReason());
            quoteAnswered(e, Side.SELL, e.askReason());
        } else if (event instanceof ExchangeEvent.OrderTriggered e) {
            add(triggered, e.accountId()).orderId(e.orderId());
        } else if (event instanceof ExchangeEvent.SpreadOrderFilled e) {
            fill(e.accountId(), 0, e.instrumentId(), e.priceTicks(), e.quantityLots())
                    .orderId(e.orderId())
                    .remainingLots(e.remainingLots())
                    .liquidity(e.aggressor() ? Liquidity.TAKER : Liquidity.MAKER)
                    .putByte(Execution.SIDE_AT, NULL_CODE);
        } else if (event instanceof ExchangeEvent.BlockTraded e) {
            block(e, e.buyerAccountId()).side(Side.BUY).feeMicros(e.feeMicros());
            block(e, e.sellerAccountId()).side(Side.SELL).feeMicros(e.sellerFeeMicros());
        } else if (event instanceof ExchangeEvent.TradeBusted e) {
            for (Side side : Side.values()) {
                int accountId = side == Side.BUY ? e.buyerAccountId() : e.sellerAccountId();
                correct(accountId, side, e.tradeId(), e.instrumentId(), e.quantityLots())
                        .priceTicks(e.priceTicks())
                        .busted(true);
            }
        } else if (event instanceof ExchangeEvent.TradeAdjusted e) {
            for (Side side : Side.values()) {
                int accountId = side == Side.BUY ? e.buyerAccountId() : e.sellerAccountId();
                correct(accountId, side, e.tradeId(), e.instrumentId(), e.quantityLots())
                        .priceTicks(e.newPriceTicks());
            }
        } else if (event instanceof ExchangeEvent.QuoteGroupSet e) {
            add(group, e.accountId())
                    .quoteGroup(e.quoteGroup())
                    .removed(e.limits().windowNs() == 0)
                    .name(Texts.fitted(e.name(), Texts.SHORT));
        } else if (event instanceof ExchangeEvent.QuoteGroupFrozen e) {
            add(frozen, e.accountId()).quoteGroup(e.quoteGroup()).untilNs(e.untilNs());
        }
    }

    /** Writes the answer to a request, whose result is the event at hand. */
    void answer(int accountId, int session, long request, ExchangeEvent.CommandResult result) {
        RejectReason reason = result.reason();
        if (reason == RejectReason.NONE) {
            add(applied, accountId, session).request(request).orderId(result.reference());
        } else if (reason == CommandBatch.EXPIRED) {
            add(rejected, accountId, session)
                    .request(request)
                    .code(ErrorCode.BUSY.code())
                    .text(EXPIRED_TEXT);
        } else {
            add(rejected, accountId, session)
                    .request(request)
                    .code(errorCode(reason))
                    .text(name(reason));
        }
    }

    /** Writes what a client without history starts from, outside the sequence. */
    void writeState(AccountView account, FrameSink out) {
        for (QuoteGroupView each : account.quoteGroups().values()) {
            group.append(out).quoteGroup(each.number()).name(Texts.fitted(each.name(), Texts.SHORT));
            if (each.isFrozen(timestampNs)) {
                frozen.append(out).quoteGroup(each.number()).untilNs(each.frozenUntilNs());
            }
        }
        account.openOrders().forEach(order -> Acknowledgement.write(order, out));
    }

    private void traded(ExchangeEvent.Trade e) {
        fill(e.restingAccountId(), e.tradeId(), e.instrumentId(), e.priceTicks(), e.quantityLots())
                .orderId(e.restingOrderId())
                .remainingLots(e.restingRemainingLots())
                .feeMicros(e.restingFeeMicros())
                .liquidity(Liquidity.MAKER)
                .putByte(Execution.SIDE_AT, code(e.aggressorSide().opposite()));
        fill(e.aggressorAccountId(), e.tradeId(), e.instrumentId(), e.priceTicks(), e.quantityLots())
                .orderId(e.aggressorOrderId())
                .remainingLots(e.aggressorRemainingLots())
                .feeMicros(e.aggressorFeeMicros())
                .liquidity(Liquidity.TAKER)
                .putByte(Execution.SIDE_AT, code(e.aggressorSide()));
    }

    private Execution block(ExchangeEvent.BlockTraded e, int accountId) {
        return fill(accountId, e.tradeId(), e.instrumentId(), e.priceTicks(), e.quantityLots())
                .liquidity(Liquidity.BLOCK);
    }

    private Execution fill(int accountId, long tradeId, int instrumentId, long priceTicks, long lots) {
        return add(execution, accountId)
                .tradeId(tradeId)
                .instrumentId(instrumentId)
                .priceTicks(priceTicks)
                .quantityLots(lots);
    }

    private TradeCorrected correct(int accountId, Side side, long tradeId, int instrumentId, long lots) {
        return add(corrected, accountId)
                .side(side)
                .tradeId(tradeId)
                .instrumentId(instrumentId)
                .quantityLots(lots);
    }

    private void quoteAnswered(ExchangeEvent.QuoteAnswered event, Side side, RejectReason reason) {
        if (reason != RejectReason.NONE) {
            add(quoteRejected, event.accountId())
                    .quoteGroup(event.quoteGroup())
                    .instrumentId(event.instrumentId())
                    .side(side)
                    .code(errorCode(reason))
                    .text(name(reason));
        }
    }

    private <T extends Message<T>> T add(T report, int accountId) {
        return add(report, accountId, Journal.ALL);
    }

    /** All reports start with the same two fields. */
    private <T extends Message<T>> T add(T report, int accountId, int session) {
        releaseAccepted();
        report.append(journal.entry(++sequence, accountId, session));
        report.putLong(Applied.SEQUENCE_AT, sequence);
        report.putLong(Applied.TIMESTAMP_NS_AT, timestampNs);
        return report;
    }

    /** A newer exchange may have values that this gateway reads as null. */
    static int code(Enum<?> value) {
        return value == null ? NULL_CODE : value.ordinal();
    }

    private int errorCode(RejectReason reason) {
        return reason == null
                ? ErrorCode.UNKNOWN_REFUSAL.code()
                : codes.computeIfAbsent(reason, known -> RejectCode.of(known).code());
    }

    private static String name(RejectReason reason) {
        return reason == null ? "UNKNOWN" : reason.name();
    }
}
