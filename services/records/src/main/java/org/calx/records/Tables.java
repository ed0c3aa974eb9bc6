package org.calx.records;

import static org.calx.records.Column.id;
import static org.calx.records.Column.micros;
import static org.calx.records.Column.number;
import static org.calx.records.Column.text;
import static org.calx.records.Column.time;

import java.util.List;
import java.util.Map;

/** Which fields of the API's rows have which columns in the {@link Schema}. */
final class Tables {
    private static final Column SEQUENCE = number("event_sequence");
    private static final Column ACCOUNT = number("account_id").hidden();
    private static final Column USER = number("user_id").named("account_id");
    private static final Column TIMESTAMP = time("timestamp_ms", "timestamp");
    private static final Column INSTRUMENT = text("instrument_name");
    private static final Column DIRECTION = text("direction");
    private static final Column PRICE = micros("price");
    private static final Column AMOUNT = number("amount");
    private static final Column CURRENCY = text("currency");
    private static final Map<String, String> CONTRACTS = Map.of("contracts", "amount");

    static final Table INSTRUMENTS = Table.of(
            "instruments",
            "event_sequence, instrument_name",
            "{}",
            Map.of(),
            INSTRUMENT,
            SEQUENCE.hidden(),
            text("product").hidden(),
            text("commodity").hidden(),
            text("kind"),
            text("settlement_currency"),
            text("state"),
            time("created_ms", "creation_timestamp"));

    static final Table ORDERS = Table.of(
            "orders",
            "event_sequence, order_id",
            "{'post_only':false,'reject_post_only':false,'reduce_only':false,'is_liquidation':false,'risk_reducing':false,"
                    + "'replaced':false,'api':true,'web':false}",
            Map.of("contracts", "amount", "max_show", "amount"),
            id("order_id"),
            SEQUENCE,
            ACCOUNT,
            number("closed").hidden(),
            INSTRUMENT,
            DIRECTION,
            text("order_type"),
            text("order_state"),
            text("time_in_force"),
            PRICE,
            AMOUNT,
            number("filled_amount"),
            micros("filled_value").hidden(),
            text("label"),
            text("client_order_id"),
            text("cancel_reason"),
            time("created_ms", "creation_timestamp"),
            time("timestamp_ms", "last_update_timestamp"));

    static final Table REJECTS = Table.of(
            "rejects",
            "event_sequence",
            "{}",
            Map.of(),
            SEQUENCE,
            TIMESTAMP,
            number("sender_id").hidden(),
            text("reason"),
            ACCOUNT,
            INSTRUMENT,
            DIRECTION);

    static final Table TRADES = Table.of(
            "trades",
            "event_sequence",
            "{}",
            CONTRACTS,
            id("trade_id"),
            SEQUENCE.hidden(),
            TIMESTAMP,
            INSTRUMENT,
            number("trade_seq"),
            DIRECTION,
            PRICE,
            AMOUNT,
            number("tick_direction"),
            micros("mark_price"),
            micros("index_price"),
            id("combo_trade_id"),
            number("buyer_account_id").hidden(),
            number("seller_account_id").hidden(),
            number("busted").hidden());

    static final Table FILLS = Table.of(
            "fills",
            "event_sequence, liquidity",
            "{'post_only':false,'reduce_only':false,'risk_reducing':false,'matching_id':null}",
            CONTRACTS,
            SEQUENCE,
            text("liquidity"),
            USER,
            id("order_id"),
            id("trade_id"),
            TIMESTAMP,
            INSTRUMENT,
            number("trade_seq"),
            DIRECTION,
            PRICE,
            AMOUNT,
            number("tick_direction"),
            micros("mark_price"),
            micros("index_price"),
            micros("fee"),
            text("fee_currency"),
            text("order_type"),
            text("state"),
            text("label"),
            text("order_instrument").hidden(),
            number("busted").hidden());

    static final Table TRANSACTIONS = Table.of(
            "transactions",
            "event_sequence, account_id",
            "{'instrument_name':null,'position':null,'price':null,'trade_id':null,'order_id':null,'user_role':null,'interest_pl':null}",
            Map.of("contracts", "amount", "user_seq", "id"),
            number("id").named("event_sequence"),
            USER,
            TIMESTAMP,
            text("type"),
            CURRENCY,
            micros("cashflow"),
            micros("commission"),
            micros("change"),
            micros("balance"),
            text("side"),
            INSTRUMENT,
            number("position"),
            PRICE,
            text("price_currency"),
            AMOUNT,
            id("trade_id"),
            id("order_id"),
            text("user_role"));

    static final Table JOURNAL = Table.of(
            "journal",
            "event_sequence",
            "{}",
            Map.of(),
            SEQUENCE,
            TIMESTAMP,
            number("journal_id"),
            text("kind"),
            number("debit_account_id"),
            number("credit_account_id"),
            CURRENCY,
            micros("amount"));

    /** What each account was paid, and under account 0 the settlement as the public sees it. */
    static final Table SETTLEMENTS = Table.of(
            "settlements",
            "event_sequence, account_id",
            "{'index_price':null,'funding':0}",
            Map.of("session_profit_loss", "profit_loss"),
            SEQUENCE.hidden(),
            ACCOUNT,
            TIMESTAMP,
            text("type"),
            INSTRUMENT,
            text("business_date"),
            number("position"),
            micros("mark_price"),
            micros("index_price"),
            micros("profit_loss"));

    /** Deposits, withdrawals and transfers. */
    static final Table PAYMENTS = Table.of(
            "payments",
            "event_sequence, account_id, payment_id",
            "{}",
            Map.of(),
            text("payment_type").named("type").hidden(),
            ACCOUNT,
            number("payment_id").hidden(),
            SEQUENCE.hidden(),
            CURRENCY,
            micros("amount"),
            text("state"),
            time("timestamp_ms", "updated_timestamp"));

    static final Table FIXINGS = Table.of(
            "fixings",
            "fixing_date, index_name",
            "{}",
            Map.of(),
            text("index_name").hidden(),
            text("date").named("fixing_date"),
            SEQUENCE.hidden(),
            TIMESTAMP,
            PRICE,
            text("status"),
            number("contributors"));

    /** The tables of the daily export. */
    static final List<Table> EXPORTED =
            List.of(INSTRUMENTS, ORDERS, REJECTS, TRADES, FILLS, TRANSACTIONS, JOURNAL, SETTLEMENTS, PAYMENTS, FIXINGS);

    private Tables() {}
}
