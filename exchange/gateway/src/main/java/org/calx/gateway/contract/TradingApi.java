package org.calx.gateway.contract;

import java.util.List;
import org.calx.gateway.contract.BookTypes.TradesByCurrency;
import org.calx.gateway.contract.BookTypes.TradesByInstrument;
import org.calx.gateway.contract.InstrumentTypes.ByCurrencyAndKind;
import org.calx.gateway.contract.InstrumentTypes.ByInstrument;
import org.calx.gateway.contract.OrderEntryTypes.Amendment;
import org.calx.gateway.contract.OrderEntryTypes.AmendmentByLabel;
import org.calx.gateway.contract.OrderEntryTypes.ByClientOrderId;
import org.calx.gateway.contract.OrderEntryTypes.ByOrder;
import org.calx.gateway.contract.OrderEntryTypes.CancelAll;
import org.calx.gateway.contract.OrderEntryTypes.CancelByCurrency;
import org.calx.gateway.contract.OrderEntryTypes.CancelByInstrument;
import org.calx.gateway.contract.OrderEntryTypes.CancelByLabel;
import org.calx.gateway.contract.OrderEntryTypes.ClosingOrder;
import org.calx.gateway.contract.OrderEntryTypes.NewOrder;
import org.calx.gateway.contract.OrderTypes.Changes;
import org.calx.gateway.contract.OrderTypes.ChangesQuery;
import org.calx.gateway.contract.OrderTypes.Order;
import org.calx.gateway.contract.OrderTypes.OrderResult;
import org.calx.gateway.contract.OrderTypes.OrdersByCurrency;
import org.calx.gateway.contract.OrderTypes.OrdersByInstrument;
import org.calx.gateway.contract.OrderTypes.OrdersByLabel;
import org.calx.gateway.contract.OrderTypes.TradesByOrder;
import org.calx.gateway.contract.OrderTypes.UserTrade;
import org.calx.gateway.contract.OrderTypes.UserTradePage;
import org.calx.gateway.rpc.ErrorCode;
import org.calx.service.method.Access;
import org.calx.service.method.MethodSpec;
import org.calx.service.method.RateClass;

/** Declarations of the methods under "Trading". */
final class TradingApi {
    static final List<MethodSpec<?, ?>> METHODS = List.of(
            MethodSpec.command("private/buy", Access.TRADE, "Places a buy order.")
                    .params(NewOrder.class)
                    .returns(OrderResult.class)
                    .errors(Errors.NEW_ORDER),
            MethodSpec.command("private/sell", Access.TRADE, "Places a sell order.")
                    .params(NewOrder.class)
                    .returns(OrderResult.class)
                    .errors(Errors.NEW_ORDER),
            MethodSpec.command(
                            "private/edit",
                            Access.TRADE,
                            "Amends an order's price or size. If the amendment is rejected, the order stays as it was.")
                    .params(Amendment.class)
                    .returns(OrderResult.class)
                    .errors(Errors.AMENDMENT),
            MethodSpec.command("private/edit_by_label", Access.TRADE, "Amends the one open order that has a label.")
                    .params(AmendmentByLabel.class)
                    .returns(OrderResult.class)
                    .errors(Errors.AMENDMENT),
            MethodSpec.command(
                            "private/close_position",
                            Access.TRADE,
                            "Places a reduce-only order for the whole position.")
                    .params(ClosingOrder.class)
                    .returns(OrderResult.class)
                    .errors(Errors.NEW_ORDER),
            MethodSpec.of("private/cancel", Access.TRADE, RateClass.CANCEL, "Cancels one order.")
                    .params(ByOrder.class)
                    .returns(Order.class)
                    .errors(Errors.of(ErrorCode.ORDER_NOT_FOUND, ErrorCode.NOT_OPEN_ORDER)),
            MethodSpec.of(
                            "private/cancel_all",
                            Access.TRADE,
                            RateClass.CANCEL,
                            "Cancels all orders that match every given filter. Returns their number.")
                    .params(CancelAll.class)
                    .returns(Long.class)
                    .errors(Errors.NOT_FOUND),
            MethodSpec.of(
                            "private/cancel_all_by_instrument",
                            Access.TRADE,
                            RateClass.CANCEL,
                            "Cancels the orders in an instrument. Returns their number.")
                    .params(CancelByInstrument.class)
                    .returns(Long.class)
                    .errors(Errors.NOT_FOUND),
            MethodSpec.of(
                            "private/cancel_all_by_currency",
                            Access.TRADE,
                            RateClass.CANCEL,
                            "Cancels the orders in a currency or product. Returns their number.")
                    .params(CancelByCurrency.class)
                    .returns(Long.class)
                    .errors(Errors.NOT_FOUND),
            MethodSpec.of(
                            "private/cancel_by_label",
                            Access.TRADE,
                            RateClass.CANCEL,
                            "Cancels the orders with a label. Returns their number.")
                    .params(CancelByLabel.class)
                    .returns(Long.class)
                    .errors(Errors.NOT_FOUND),
            MethodSpec.query("private/get_open_orders", Access.READ, "Lists open orders, oldest first.")
                    .params(ByCurrencyAndKind.class)
                    .returnsList(Order.class),
            MethodSpec.query("private/get_open_orders_by_currency", Access.READ, "Same as `private/get_open_orders`.")
                    .params(ByCurrencyAndKind.class)
                    .returnsList(Order.class),
            MethodSpec.query(
                            "private/get_open_orders_by_instrument",
                            Access.READ,
                            "Lists open orders in an instrument, oldest first.")
                    .params(ByInstrument.class)
                    .returnsList(Order.class)
                    .errors(Errors.NOT_FOUND),
            MethodSpec.query(
                            "private/get_open_orders_by_label",
                            Access.READ,
                            "Lists open orders with a label, oldest first.")
                    .params(OrdersByLabel.class)
                    .returnsList(Order.class),
            MethodSpec.query(
                            "private/get_order_state_by_label",
                            Access.READ,
                            "Lists open and recently closed orders with a label.")
                    .params(OrdersByLabel.class)
                    .returnsList(Order.class),
            MethodSpec.query("private/get_order_state", Access.READ, "Returns one order.")
                    .params(ByOrder.class)
                    .returns(Order.class)
                    .errors(Errors.of(ErrorCode.ORDER_NOT_FOUND, ErrorCode.HISTORY_UNAVAILABLE)),
            MethodSpec.query(
                            "private/get_order_history_by_currency",
                            Access.READ,
                            "Lists closed orders in a currency or product.")
                    .params(OrdersByCurrency.class)
                    .returnsList(Order.class),
            MethodSpec.query(
                            "private/get_order_history_by_instrument",
                            Access.READ,
                            "Lists closed orders in an instrument.")
                    .params(OrdersByInstrument.class)
                    .returnsList(Order.class)
                    .errors(Errors.NOT_FOUND),
            MethodSpec.query(
                            "private/get_user_trades_by_currency",
                            Access.READ,
                            "Lists the account's trades in a currency or product.")
                    .params(TradesByCurrency.class)
                    .returns(UserTradePage.class),
            MethodSpec.query(
                            "private/get_user_trades_by_currency_and_time",
                            Access.READ,
                            "Same as `private/get_user_trades_by_currency`.")
                    .params(TradesByCurrency.class)
                    .returns(UserTradePage.class),
            MethodSpec.query(
                            "private/get_user_trades_by_instrument",
                            Access.READ,
                            "Lists the account's trades in an instrument.")
                    .params(TradesByInstrument.class)
                    .returns(UserTradePage.class)
                    .errors(Errors.NOT_FOUND),
            MethodSpec.query(
                            "private/get_user_trades_by_instrument_and_time",
                            Access.READ,
                            "Same as `private/get_user_trades_by_instrument`.")
                    .params(TradesByInstrument.class)
                    .returns(UserTradePage.class)
                    .errors(Errors.NOT_FOUND),
            MethodSpec.query("private/get_user_trades_by_order", Access.READ, "Lists up to 1,000 trades of an order.")
                    .params(TradesByOrder.class)
                    .returnsList(UserTrade.class)
                    .errors(Errors.of(ErrorCode.ORDER_NOT_FOUND, ErrorCode.HISTORY_UNAVAILABLE)),
            MethodSpec.command(
                            "private/calx.resolve_order",
                            Access.TRADE,
                            "Finds an order whose answer was lost. The query goes through the log, so it sees every earlier"
                                    + " command.")
                    .params(ByClientOrderId.class)
                    .returns(Order.class)
                    .errors(Errors.of(ErrorCode.ORDER_NOT_FOUND, ErrorCode.HISTORY_UNAVAILABLE)),
            MethodSpec.query(
                            "private/calx.get_changes",
                            Access.READ,
                            "Returns what changed after an event, to resynchronise after a reconnect.")
                    .params(ChangesQuery.class)
                    .returns(Changes.class));

    private TradingApi() {}
}
