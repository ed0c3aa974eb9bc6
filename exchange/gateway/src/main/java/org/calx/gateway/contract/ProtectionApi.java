package org.calx.gateway.contract;

import java.util.List;
import org.calx.gateway.contract.OrderEntryTypes.QuoteSelection;
import org.calx.gateway.contract.ProtectionTypes.ByGroup;
import org.calx.gateway.contract.ProtectionTypes.BySession;
import org.calx.gateway.contract.ProtectionTypes.CancelOnDisconnect;
import org.calx.gateway.contract.ProtectionTypes.Countdown;
import org.calx.gateway.contract.ProtectionTypes.CountdownRequest;
import org.calx.gateway.contract.ProtectionTypes.DisconnectRequest;
import org.calx.gateway.contract.ProtectionTypes.DisconnectScope;
import org.calx.gateway.contract.ProtectionTypes.KillSwitch;
import org.calx.gateway.contract.ProtectionTypes.KillSwitchRequest;
import org.calx.gateway.contract.ProtectionTypes.MassQuote;
import org.calx.gateway.contract.ProtectionTypes.MassQuoteResult;
import org.calx.gateway.contract.ProtectionTypes.MmpConfig;
import org.calx.gateway.contract.ProtectionTypes.MmpRequest;
import org.calx.gateway.contract.ProtectionTypes.MmpStatus;
import org.calx.gateway.contract.ProtectionTypes.ObligationSummary;
import org.calx.gateway.contract.ProtectionTypes.QuotingObligation;
import org.calx.gateway.rpc.ErrorCode;
import org.calx.model.RejectReason;
import org.calx.service.method.Access;
import org.calx.service.method.MethodSpec;
import org.calx.service.method.RateClass;

/** Declarations of the methods under "Market making and protections". */
final class ProtectionApi {
    static final List<MethodSpec<?, ?>> METHODS = List.of(
            MethodSpec.command(
                            "private/set_mmp_config",
                            Access.TRADE,
                            "Configures market-maker protection (MMP) for a group of orders. Give `index_name` or `mmp_group`.")
                    .params(MmpRequest.class)
                    .returns(MmpConfig.class)
                    .errors(Errors.of(ErrorCode.NOT_IMPLEMENTED, RejectReason.INVALID_PARAMETER)),
            MethodSpec.query("private/get_mmp_config", Access.READ, "Lists MMP groups with their limits.")
                    .params(ByGroup.class)
                    .returnsList(MmpConfig.class),
            MethodSpec.query("private/get_mmp_status", Access.READ, "Lists the MMP groups that are frozen.")
                    .params(ByGroup.class)
                    .returnsList(MmpStatus.class),
            MethodSpec.of(
                            "private/reset_mmp",
                            Access.TRADE,
                            RateClass.CANCEL,
                            "Unfreezes an MMP group and clears its counters.")
                    .params(ByGroup.class)
                    .errors(Errors.NOT_FOUND),
            MethodSpec.command(
                            "private/mass_quote",
                            Access.TRADE,
                            "Replaces two-sided quotes in up to 100 instruments. Sides are accepted or rejected one by one.")
                    .params(MassQuote.class)
                    .returns(MassQuoteResult.class)
                    .errors(Errors.of(
                            ErrorCode.NOT_FOUND,
                            ErrorCode.WRONG_TICK,
                            ErrorCode.AMOUNT_NOT_WHOLE,
                            RejectReason.QUOTE_GROUP_FROZEN,
                            RejectReason.KILL_SWITCH)),
            MethodSpec.of(
                            "private/cancel_quotes",
                            Access.TRADE,
                            RateClass.CANCEL,
                            "Cancels quotes, and any other orders in an MMP group. Returns their number.")
                    .params(QuoteSelection.class)
                    .returns(Long.class)
                    .errors(Errors.of(ErrorCode.NOT_FOUND, ErrorCode.NOT_IMPLEMENTED)),
            MethodSpec.query(
                            "private/calx.get_duties",
                            Access.READ,
                            "Lists the account's quoting obligations and today's progress.")
                    .returnsList(QuotingObligation.class),
            MethodSpec.query(
                            "public/calx.get_market_makers",
                            Access.PUBLIC,
                            "Lists market makers and how far they meet their quoting obligations today.")
                    .returnsList(ObligationSummary.class),
            MethodSpec.of(
                            "private/enable_cancel_on_disconnect",
                            Access.TRADE,
                            RateClass.CANCEL,
                            "Enables cancel-on-disconnect for orders entered from now on.")
                    .params(DisconnectRequest.class)
                    .errors(Errors.of(ErrorCode.WEBSOCKET_ONLY, RejectReason.TOO_MANY_SESSIONS)),
            MethodSpec.of(
                            "private/disable_cancel_on_disconnect",
                            Access.TRADE,
                            RateClass.CANCEL,
                            "Disables cancel-on-disconnect.")
                    .params(DisconnectScope.class)
                    .errors(Errors.of(ErrorCode.WEBSOCKET_ONLY)),
            MethodSpec.query(
                            "private/get_cancel_on_disconnect",
                            Access.READ,
                            "Reports whether cancel-on-disconnect is enabled.")
                    .params(DisconnectScope.class)
                    .returns(CancelOnDisconnect.class)
                    .errors(Errors.of(ErrorCode.WEBSOCKET_ONLY)),
            MethodSpec.of(
                            "private/calx.resume_session",
                            Access.TRADE,
                            RateClass.CANCEL,
                            "Takes over the orders of a lost connection within its grace period.")
                    .webSocketOnly()
                    .params(BySession.class)
                    .returns(CancelOnDisconnect.class)
                    .errors(Errors.of(RejectReason.UNKNOWN_SESSION)),
            MethodSpec.of(
                            "private/cancel_all_after",
                            Access.TRADE,
                            RateClass.CANCEL,
                            "Sets a dead man's switch: all orders are cancelled unless it is called again in time.")
                    .params(CountdownRequest.class)
                    .returns(Countdown.class),
            MethodSpec.of(
                            "private/calx.set_kill_switch",
                            Access.TRADE,
                            RateClass.CANCEL,
                            "Engages the kill switch, which cancels all orders and blocks new ones, or releases it.")
                    .params(KillSwitchRequest.class)
                    .returns(KillSwitch.class),
            MethodSpec.query("private/calx.get_kill_switch", Access.READ, "Returns the state of the kill switch.")
                    .returns(KillSwitch.class));

    private ProtectionApi() {}
}
