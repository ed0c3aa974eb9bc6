package org.calx.app.records;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.Locale;
import org.calx.support.Money;
import org.calx.view.Transaction;
import org.calx.view.internal.HeldCash;
import org.calx.view.internal.HeldMoney;
import org.calx.view.records.CashStatement;
import org.calx.view.records.HeldPosition;
import org.calx.view.records.ProductResult;
import org.calx.view.records.Result;
import org.calx.view.records.Statement;
import org.calx.view.records.StatementLine;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** A statement as one JSON object; money is exact. */
public final class StatementJson {
    private static final JsonMapper JSON = JsonMapper.builder().build();

    private StatementJson() {}

    /** The statement as one JSON document. */
    public static String text(Statement statement) {
        return text(statement, HeldMoney.NONE);
    }

    /** The same with the account's money outside its cash. */
    public static String text(Statement statement, HeldMoney heldCash) {
        ObjectNode json = JSON.createObjectNode()
                .put("date", Words.date(statement.day()))
                .put("accountId", statement.account().accountId)
                .put("account", statement.account().name)
                .put("ended", statement.hasEnded());
        ArrayNode cash = json.putArray("cash");
        statement.cash().forEach(one -> cash.add(cash(one)));
        ArrayNode defaultFund = json.putArray("defaultFund");
        statement.defaultFund().forEach(one -> defaultFund.add(cash(one)));
        ArrayNode positions = json.putArray("positions");
        statement.positions().forEach(held -> positions.add(position(held)));
        ArrayNode results = json.putArray("results");
        statement.results().forEach(result -> results.add(result(result, Words.date(statement.monthFromDay()))));
        Conversion.of(statement)
                .forEach(each -> json.withArrayProperty("conversions").add(conversion(each)));
        heldCash.parts()
                .forEach(each -> json.withArrayProperty(each.place().name().toLowerCase(Locale.ROOT))
                        .add(held(each)));
        return JSON.writeValueAsString(json);
    }

    private static ObjectNode held(HeldCash held) {
        ObjectNode json = JSON.createObjectNode()
                .put("currency", held.currency().name())
                .put("opening", decimal(held.openingMicros()))
                .put("closing", decimal(held.closingMicros()));
        if (!held.name().isEmpty()) {
            json.put("name", held.name());
        }
        ArrayNode lines = json.putArray("lines");
        held.lines().forEach(line -> lines.addObject()
                .put("kind", Words.kind(line))
                .put("time", Instant.EPOCH.plusNanos(line.timestampNs()).toString())
                .put("amount", decimal(line.amountMicros()))
                .put("journalId", line.journalId())
                .put("reference", line.reference()));
        return json;
    }

    private static ObjectNode conversion(Conversion conversion) {
        return JSON.createObjectNode()
                .put("tradeId", conversion.trade().tradeId())
                .put("instrument", Words.symbol(conversion.trade()))
                .put("rents", conversion.rents())
                .put("units", conversion.units())
                .put("index", conversion.index())
                .put("basis", conversion.basis())
                .put("rentPrice", conversion.rentPrice())
                .put("hedgePrice", conversion.hedgePrice().orElse(null))
                .put("allInPrice", conversion.allInPrice().orElse(null))
                .put("allInTotal", conversion.allInTotal().orElse(null));
    }

    private static ObjectNode cash(CashStatement cash) {
        ObjectNode json = JSON.createObjectNode()
                .put("currency", cash.currency().name())
                .put("opening", decimal(cash.openingMicros()))
                .put("closing", decimal(cash.closingMicros()));
        ArrayNode lines = json.putArray("lines");
        cash.lines().forEach(line -> lines.add(line(line)));
        return json;
    }

    private static ObjectNode line(StatementLine line) {
        Transaction cause = line.cause();
        ObjectNode json = JSON.createObjectNode()
                .put("kind", Words.kind(line))
                .put("time", Words.time(cause).toString())
                .put("amount", decimal(line.amountMicros()))
                .put("balance", decimal(line.balanceMicros()));
        if (line.journalId() != 0) {
            json.put("journalId", line.journalId());
        }
        if (cause.instrument != null) {
            json.put("instrument", Words.symbol(cause))
                    .put("lots", cause.lots())
                    .put("price", decimal(cause.priceMicros()));
        }
        if (cause.tradeId() != 0) {
            json.put("tradeId", cause.tradeId());
        }
        if (cause.trade() != null) {
            json.put("orderId", cause.orderId());
        }
        return json;
    }

    private static ObjectNode position(HeldPosition held) {
        return JSON.createObjectNode()
                .put("instrument", held.instrument().spec.symbol())
                .put("lots", held.lots())
                .put("units", held.units())
                .put("unit", held.instrument().product.spec.unitName())
                .put("currency", held.instrument().product.spec.currency().name())
                .put("entryPrice", decimal(held.entryPriceMicros()))
                .put("price", decimal(held.priceMicros()))
                .put("sinceEntry", decimal(held.sinceEntryMicros()));
    }

    private static ObjectNode result(ProductResult result, String monthFrom) {
        ObjectNode json = JSON.createObjectNode()
                .put("product", result.product().spec.code())
                .put("unit", result.product().spec.unitName())
                .put("currency", result.product().spec.currency().name())
                .put("heldUnits", result.heldUnits())
                .put("index", result.indexMicros() == 0 ? null : decimal(result.indexMicros()));
        json.set("day", result(result.day(), result.indexMicros()));
        json.set("month", result(result.month(), result.indexMicros()).put("from", monthFrom));
        return json;
    }

    private static ObjectNode result(Result result, long indexMicros) {
        return JSON.createObjectNode()
                .put("boughtUnits", result.boughtUnits())
                .put("boughtPrice", decimal(result.boughtPriceMicros()))
                .put("soldUnits", result.soldUnits())
                .put("soldPrice", decimal(result.soldPriceMicros()))
                .put("variation", decimal(result.variationMicros()))
                .put("premiums", decimal(result.premiumMicros()))
                .put("fees", decimal(result.feeMicros()))
                .put("total", decimal(result.totalMicros()))
                .put("totalUnits", result.totalUnits(indexMicros));
    }

    private static BigDecimal decimal(long micros) {
        return new Money(micros).shortest();
    }
}
