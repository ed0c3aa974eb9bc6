package org.calx.gateway.contract;

import java.util.List;
import org.calx.gateway.contract.AccountTypes.AccountSummaries;
import org.calx.gateway.contract.AccountTypes.Balances;
import org.calx.gateway.contract.AccountTypes.ExtendedSummary;
import org.calx.gateway.contract.AccountTypes.OrderToTradeRatio;
import org.calx.gateway.contract.AccountTypes.Position;
import org.calx.gateway.contract.AccountTypes.PositionMode;
import org.calx.gateway.contract.AccountTypes.SummaryQuery;
import org.calx.gateway.contract.FundsTypes.ByWithdrawal;
import org.calx.gateway.contract.FundsTypes.DepositAddress;
import org.calx.gateway.contract.FundsTypes.DepositPage;
import org.calx.gateway.contract.FundsTypes.PaymentQuery;
import org.calx.gateway.contract.FundsTypes.SettlementCurrency;
import org.calx.gateway.contract.FundsTypes.SettlementPage;
import org.calx.gateway.contract.FundsTypes.SettlementsByCurrency;
import org.calx.gateway.contract.FundsTypes.SettlementsByInstrument;
import org.calx.gateway.contract.FundsTypes.TransactionPage;
import org.calx.gateway.contract.FundsTypes.TransactionQuery;
import org.calx.gateway.contract.FundsTypes.Withdrawal;
import org.calx.gateway.contract.FundsTypes.WithdrawalPage;
import org.calx.gateway.contract.FundsTypes.WithdrawalRequest;
import org.calx.gateway.contract.InstrumentTypes.ByCurrencyAndKind;
import org.calx.gateway.contract.InstrumentTypes.ByInstrument;
import org.calx.gateway.contract.MarginTypes.MarginQuery;
import org.calx.gateway.contract.MarginTypes.OrderMargin;
import org.calx.gateway.contract.MarginTypes.PortfolioQuery;
import org.calx.gateway.contract.MarginTypes.WhatIf;
import org.calx.gateway.contract.MarginTypes.WhatIfQuery;
import org.calx.gateway.rpc.ErrorCode;
import org.calx.model.RejectReason;
import org.calx.service.method.Access;
import org.calx.service.method.MethodSpec;

/** Declarations of the methods under "Account". */
final class AccountApi {
    static final List<MethodSpec<?, ?>> METHODS = List.of(
            MethodSpec.query("private/get_positions", Access.READ, "Lists open positions.")
                    .params(ByCurrencyAndKind.class)
                    .returnsList(Position.class),
            MethodSpec.query("private/get_position", Access.READ, "Returns the position in one instrument.")
                    .params(ByInstrument.class)
                    .returns(Position.class)
                    .errors(Errors.NOT_FOUND),
            MethodSpec.query("private/get_position_mode", Access.READ, "Returns the account's position mode.")
                    .returns(PositionMode.class),
            MethodSpec.command(
                            "private/set_position_mode",
                            Access.TRADE,
                            "Sets whether the account keeps long and short lots apart.")
                    .params(PositionMode.class)
                    .returns(PositionMode.class)
                    .errors(Errors.of(ErrorCode.NOT_IMPLEMENTED, RejectReason.POSITION_MODE_LOCKED)),
            MethodSpec.query("private/get_account_summary", Access.READ, "Returns balances and margin in one currency.")
                    .params(SummaryQuery.class)
                    .returns(ExtendedSummary.class),
            MethodSpec.query(
                            "private/get_account_summaries",
                            Access.READ,
                            "Returns balances and margin in every currency in use.")
                    .returns(AccountSummaries.class),
            MethodSpec.query("private/get_margins", Access.READ, "Returns the margin that one order would add.")
                    .params(MarginQuery.class)
                    .returns(OrderMargin.class)
                    .errors(Errors.of(ErrorCode.NOT_FOUND, ErrorCode.WRONG_TICK, ErrorCode.AMOUNT_NOT_WHOLE)),
            MethodSpec.query(
                            "private/simulate_portfolio",
                            Access.READ,
                            "Returns balances and margin with hypothetical positions.")
                    .params(PortfolioQuery.class)
                    .returns(Balances.class)
                    .errors(Errors.NOT_FOUND),
            MethodSpec.query(
                            "private/calx.what_if",
                            Access.READ,
                            "Breaks down margin with hypothetical orders and positions.")
                    .params(WhatIfQuery.class)
                    .returns(WhatIf.class)
                    .errors(Errors.of(
                            ErrorCode.NOT_FOUND,
                            ErrorCode.WRONG_TICK,
                            ErrorCode.AMOUNT_NOT_WHOLE,
                            RejectReason.NO_OPPOSITE_ORDERS)),
            MethodSpec.query(
                            "private/calx.get_order_to_trade",
                            Access.READ,
                            "Lists today's order-to-trade ratios by instrument.")
                    .returnsList(OrderToTradeRatio.class),
            MethodSpec.query(
                            "private/get_transaction_log",
                            Access.READ,
                            "Lists everything that changed the account's cash or positions.")
                    .params(TransactionQuery.class)
                    .returns(TransactionPage.class),
            MethodSpec.query(
                            "private/get_settlement_history_by_currency",
                            Access.READ,
                            "Lists the account's settlements and expiries in a currency or product.")
                    .params(SettlementsByCurrency.class)
                    .returns(SettlementPage.class),
            MethodSpec.query(
                            "private/get_settlement_history_by_instrument",
                            Access.READ,
                            "Lists the account's settlements and expiry in an instrument.")
                    .params(SettlementsByInstrument.class)
                    .returns(SettlementPage.class)
                    .errors(Errors.NOT_FOUND),
            MethodSpec.query(
                            "private/withdraw",
                            Access.WITHDRAW,
                            "Requests a withdrawal. The amount is debited immediately.")
                    .params(WithdrawalRequest.class)
                    .returns(Withdrawal.class)
                    .errors(Errors.of(
                            ErrorCode.INVALID_AMOUNT,
                            RejectReason.INSUFFICIENT_CASH,
                            RejectReason.TOO_MANY_WITHDRAWALS)),
            MethodSpec.query("private/cancel_withdrawal", Access.WITHDRAW, "Cancels a withdrawal that is not yet paid.")
                    .params(ByWithdrawal.class)
                    .returns(Withdrawal.class)
                    .errors(Errors.of(RejectReason.UNKNOWN_WITHDRAWAL)),
            MethodSpec.query("private/get_withdrawals", Access.READ, "Lists withdrawals.")
                    .params(PaymentQuery.class)
                    .returns(WithdrawalPage.class),
            MethodSpec.query("private/get_deposits", Access.READ, "Lists deposits.")
                    .params(PaymentQuery.class)
                    .returns(DepositPage.class),
            MethodSpec.query(
                            "private/get_current_deposit_address",
                            Access.READ,
                            "Returns the reference that a bank transfer to the venue must carry.")
                    .params(SettlementCurrency.class)
                    .returns(DepositAddress.class));

    private AccountApi() {}
}
