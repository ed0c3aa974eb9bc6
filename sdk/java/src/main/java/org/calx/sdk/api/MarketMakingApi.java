package org.calx.sdk.api;

import java.util.List;
import org.calx.sdk.Request;
import tools.jackson.core.type.TypeReference;

/** Generated requests: Market making and protections. */
public final class MarketMakingApi {
    private MarketMakingApi() {}

    /** Configures market-maker protection (MMP) for a group of orders. Optional: index_name, mmp_group, frozen_time, quantity_limit, delta_limit, vega_limit, trade_limit, max_quote_quantity. */
    public static Request<MmpConfig> setMmpConfig(long interval) {
        return Request.of("private/set_mmp_config", MmpConfig.class).with("interval", interval);
    }

    /** Lists MMP groups with their limits. Optional: index_name, mmp_group. */
    public static Request<List<MmpConfig>> getMmpConfig() {
        return Request.of("private/get_mmp_config", new TypeReference<List<MmpConfig>>() {});
    }

    /** Lists the MMP groups that are frozen. Optional: index_name, mmp_group. */
    public static Request<List<MmpStatus>> getMmpStatus() {
        return Request.of("private/get_mmp_status", new TypeReference<List<MmpStatus>>() {});
    }

    /** Unfreezes an MMP group and clears its counters. Optional: index_name, mmp_group. */
    public static Request<String> resetMmp() {
        return Request.of("private/reset_mmp", String.class);
    }

    /** Replaces two-sided quotes in up to 100 instruments. Optional: quotes, detailed. */
    public static Request<MassQuoteResult> massQuote(String mmpGroup) {
        return Request.of("private/mass_quote", MassQuoteResult.class).with("mmp_group", mmpGroup);
    }

    /** Cancels quotes, and any other orders in an MMP group. Optional: instrument_name, kind, currency, mmp_group. */
    public static Request<Long> cancelQuotes(String cancelType) {
        return Request.of("private/cancel_quotes", Long.class).with("cancel_type", cancelType);
    }

    /** Lists the account's quoting obligations and today's progress. */
    public static Request<List<QuotingObligation>> getDuties() {
        return Request.of("private/calx.get_duties", new TypeReference<List<QuotingObligation>>() {});
    }

    /** Lists market makers and how far they meet their quoting obligations today. */
    public static Request<List<ObligationSummary>> getMarketMakers() {
        return Request.of("public/calx.get_market_makers", new TypeReference<List<ObligationSummary>>() {});
    }

    /** Enables cancel-on-disconnect for orders entered from now on. Optional: scope, grace. */
    public static Request<String> enableCancelOnDisconnect() {
        return Request.of("private/enable_cancel_on_disconnect", String.class);
    }

    /** Disables cancel-on-disconnect. Optional: scope. */
    public static Request<String> disableCancelOnDisconnect() {
        return Request.of("private/disable_cancel_on_disconnect", String.class);
    }

    /** Reports whether cancel-on-disconnect is enabled. Optional: scope. */
    public static Request<CancelOnDisconnect> getCancelOnDisconnect() {
        return Request.of("private/get_cancel_on_disconnect", CancelOnDisconnect.class);
    }

    /** Takes over the orders of a lost connection within its grace period. */
    public static Request<CancelOnDisconnect> resumeSession(String sessionId) {
        return Request.of("private/calx.resume_session", CancelOnDisconnect.class)
                .with("session_id", sessionId);
    }

    /** Sets a dead man's switch: all orders are cancelled unless it is called again in time. */
    public static Request<Countdown> cancelAllAfter(long timeout) {
        return Request.of("private/cancel_all_after", Countdown.class).with("timeout", timeout);
    }

    /** Engages the kill switch, which cancels all orders and blocks new ones, or releases it. */
    public static Request<KillSwitch> setKillSwitch(boolean pulled) {
        return Request.of("private/calx.set_kill_switch", KillSwitch.class).with("pulled", pulled);
    }

    /** Returns the state of the kill switch. */
    public static Request<KillSwitch> getKillSwitch() {
        return Request.of("private/calx.get_kill_switch", KillSwitch.class);
    }
}
