package org.calx.app.contract;

import java.math.BigDecimal;
import java.util.StringJoiner;
import org.calx.contracts.wasm.Execution;
import org.calx.model.Decimals;
import org.calx.model.PayoffTerms;
import tools.jackson.databind.node.ObjectNode;

/** Micros as the contract commands read and print them. */
final class Amounts {
    private Amounts() {}

    static String text(long micros) {
        return Decimals.format(micros, 6, 2);
    }

    static BigDecimal json(long micros) {
        return new BigDecimal(text(micros));
    }

    /** Runs of equal fixings are shortened to {@code 2.81 x30}. */
    static String series(long[] micros) {
        StringJoiner text = new StringJoiner(", ");
        int start = 0;
        for (int i = 1; i <= micros.length; i++) {
            if (i == micros.length || micros[i] != micros[start]) {
                text.add(text(micros[start]) + (i - start > 1 ? " x" + (i - start) : ""));
                start = i;
            }
        }
        return text.toString();
    }

    /** What a run did, in words. */
    static String describe(Execution run, PayoffTerms terms) {
        long payout = terms.payoutMicros(run.toRun());
        if (run.trap() != null) {
            return "pays the fallback " + text(payout) + " after " + run.trap();
        }
        return "pays " + text(payout)
                + (payout == run.resultMicros() ? "" : ", limited from " + text(run.resultMicros()));
    }

    static ObjectNode write(Execution run, PayoffTerms terms, ObjectNode json) {
        return json.put("outcome", run.toRun().outcome().name())
                .put("trap", run.trap() == null ? null : run.trap().name())
                .put("result", run.trap() == null ? json(run.resultMicros()) : null)
                .put("payout", json(terms.payoutMicros(run.toRun())))
                .put("fuelUsed", run.fuelUsed());
    }
}
