package org.calx.gateway.shape;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.util.concurrent.TimeUnit;
import org.calx.gateway.json.Json;
import org.calx.model.MakerDuty;
import org.calx.view.duty.DutyDay;
import org.calx.view.duty.DutySeries;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** What a market maker owes, and how far it is kept. */
public final class DutyShape {
    private DutyShape() {}

    /** What everybody may know. */
    public static ObjectNode summary(DutyDay day, String name) {
        return Json.object()
                .put("name", name)
                .put("currency", day.product.spec.code())
                .put("kind", day.terms.options() ? "option" : "future")
                .put("date", LocalDate.ofEpochDay(day.businessDay).toString())
                .put("time_share", share(day.quotedNs(), day.owedNs()))
                .put("time_share_owed", bps(day.terms.timeShareBps()))
                .put("answer_share", share(day.answers(), day.requests()))
                .put("answer_share_owed", bps(day.terms.answerShareBps()))
                .put("kept", day.isKept());
    }

    /** What its maker is told besides: the terms, what is left to do, and each instrument. */
    public static ObjectNode whole(DutyDay day, String name) {
        MakerDuty terms = day.terms;
        ObjectNode json = summary(day, name)
                .put("whole_date", day.isWhole)
                .put("min_amount", terms.minimumLots())
                .put("max_spread", Json.micros(Math.multiplyExact(terms.spreadTicks(), day.product.spec.tickMicros())))
                .put("max_spread_share", bps(terms.spreadBps()))
                .put("answer_within", TimeUnit.NANOSECONDS.toMillis(terms.answerNs()))
                .put("fee_tier", terms.tier())
                .put("requests", day.requests())
                .put("answers", day.answers())
                .put("time_left", left(day.leftNs() < 0 ? -1 : Math.ceilDiv(day.leftNs(), 1_000_000L)))
                .put("answers_left", left(day.leftAnswers()));
        ArrayNode list = json.putArray("instruments");
        for (DutySeries each : day.series()) {
            list.addObject()
                    .put("instrument_name", each.instrument.spec.symbol())
                    .put("quoted", each.isQuoted())
                    .put("time_share", share(each.quotedNs(), each.owedNs()));
        }
        return json;
    }

    private static Long left(long value) {
        return value < 0 ? null : Long.valueOf(value);
    }

    /** Rounded down: a share that is told as reached is reached. Null where nothing was owed yet. */
    private static BigDecimal share(long kept, long owed) {
        return owed == 0 ? null : BigDecimal.valueOf(kept).divide(BigDecimal.valueOf(owed), 4, RoundingMode.DOWN);
    }

    private static BigDecimal bps(int value) {
        return BigDecimal.valueOf(value, 4);
    }
}
