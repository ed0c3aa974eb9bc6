package org.calx.app.compute;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.calx.model.Currency;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** A customer's guarantees for stress margin. */
@Command(
        name = "guarantee",
        description = "List your guarantees and lines, or guarantee another account's stress margin.")
final class GuaranteeCommand extends GridCall {
    @ArgGroup(exclusive = false)
    private Terms terms;

    private static final class Terms {
        @Option(names = "--for", required = true, paramLabel = "N", description = "The account that you guarantee.")
        private int beneficiary;

        @Option(
                names = "--amount",
                required = true,
                paramLabel = "LIMIT",
                description = "What you lock, and can lose if it defaults; 0 ends the guarantee.")
        private BigDecimal amount;

        @Option(names = "--currency", paramLabel = "CODE", description = "Its currency (default: USD).")
        private Currency currency = Currency.USD;
    }

    record Limit(int beneficiary, String currency, BigDecimal amount) {}

    record Row(String kind, int guarantor, int beneficiary, String currency, BigDecimal amount) {
        String text() {
            String source = guarantor == 0 ? "the house's line" : kind + " " + guarantor;
            return "account %d is guaranteed for %s %s by %s"
                    .formatted(beneficiary, amount.toPlainString(), currency, source);
        }
    }

    @Override
    void run() {
        if (terms != null) {
            rpc().call(
                            "private/calx.set_guarantee",
                            new Limit(terms.beneficiary, terms.currency.name(), terms.amount),
                            String.class);
        }
        List<Row> rows = List.of(rpc().call("private/calx.get_guarantees", Map.of(), Row[].class));
        terminal()
                .result(
                        rows,
                        () -> rows.isEmpty()
                                ? "You have no guarantees."
                                : rows.stream().map(Row::text).collect(Collectors.joining("\n")));
    }
}
