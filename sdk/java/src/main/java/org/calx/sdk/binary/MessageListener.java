// Generated from calx-binary.xml by CodecTest.
package org.calx.sdk.binary;

/** Takes messages. Each is a view of a buffer, and is valid only during the call. */
public interface MessageListener {
    default void onLogon(Logon message) {}

    default void onLogonAccepted(LogonAccepted message) {}

    default void onLogout(Logout message) {}

    default void onHeartbeat(Heartbeat message) {}

    default void onNewOrder(NewOrder message) {}

    default void onAmendOrder(AmendOrder message) {}

    default void onCancelOrder(CancelOrder message) {}

    default void onMassCancel(MassCancel message) {}

    default void onMassQuote(MassQuote message) {}

    default void onApplied(Applied message) {}

    default void onRejected(Rejected message) {}

    default void onOrderAccepted(OrderAccepted message) {}

    default void onOrderAmended(OrderAmended message) {}

    default void onOrderCancelled(OrderCancelled message) {}

    default void onOrderTriggered(OrderTriggered message) {}

    default void onExecution(Execution message) {}

    default void onTradeCorrected(TradeCorrected message) {}

    default void onQuoteRejected(QuoteRejected message) {}

    default void onQuoteGroup(QuoteGroup message) {}

    default void onQuoteGroupFrozen(QuoteGroupFrozen message) {}

    default void onSubscribe(Subscribe message) {}

    default void onUnsubscribe(Unsubscribe message) {}

    default void onSnapshotBegin(SnapshotBegin message) {}

    default void onBookDigest(BookDigest message) {}

    default void onSnapshotEnd(SnapshotEnd message) {}

    default void onInstrument(Instrument message) {}

    default void onOrderUpdate(OrderUpdate message) {}

    default void onTrade(Trade message) {}

    default void onTradeBust(TradeBust message) {}

    default void onTradeAdjustment(TradeAdjustment message) {}
}
