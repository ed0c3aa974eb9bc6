package org.calx.grid.cli;

import static org.calx.grid.cli.Terminal.table;
import static org.calx.grid.cli.Terminal.text;
import static org.calx.grid.cli.Terminal.time;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.grid.api.Hedging.BasisId;
import org.calx.grid.api.Hedging.BasisView;
import org.calx.grid.api.Hedging.ConversionId;
import org.calx.grid.api.Hedging.ConversionPage;
import org.calx.grid.api.Hedging.ConversionState;
import org.calx.grid.api.Hedging.ConversionSum;
import org.calx.grid.api.Hedging.ConversionView;
import org.calx.grid.api.Hedging.Convert;
import org.calx.grid.api.Hedging.PriceConversion;
import org.calx.grid.api.Hedging.QuoteBasis;
import org.calx.grid.api.Renting.Paging;
import org.calx.grid.api.Trading.OrderSide;
import org.calx.grid.api.internal.WholePrice.Purchase;
import org.calx.grid.client.BuyerClient;
import org.calx.grid.client.Rpc;
import org.calx.grid.client.RpcException;
import org.calx.service.method.NoParams;

/** The commands with which futures become leases. */
public final class ConversionCommands {
    private final Rpc rpc;
    private final Runnable pause;
    private final BuyerClient client;
    private final Terminal terminal;

    /** @param pause waits between two polls */
    public ConversionCommands(Rpc rpc, Runnable pause, Terminal terminal) {
        this.rpc = rpc;
        this.pause = pause;
        this.terminal = terminal;
        client = new BuyerClient(rpc, pause);
    }

    /** Prints the open basis quotes, of everybody or of the account. */
    public void quotes(boolean own) {
        List<BasisView> quotes = rpc.list(
                own ? "private/grid.get_own_basis_quotes" : "public/grid.get_basis_quotes",
                new NoParams(),
                BasisView.class);
        terminal.result(Map.of("quotes", quotes), () -> quotes.isEmpty() ? "No basis quotes." : quoteTable(quotes));
    }

    /**
     * Posts a basis quote. For one to sell, it allows the provider's security to be held.
     *
     * @param allowance what the service may hold when a quote to buy is taken
     */
    public void quote(QuoteBasis request, Optional<BigDecimal> allowance) {
        allowance.ifPresent(client::allow);
        BasisView quote = client.call("quote_basis", request, BasisView.class);
        if (request.side() == OrderSide.SELL) {
            client.allow(BigDecimal.ZERO);
        }
        show(quote);
    }

    /** Withdraws a basis quote. */
    public void cancel(long quoteId) {
        show(client.call("cancel_basis", new BasisId(quoteId), BasisView.class));
    }

    private void show(BasisView quote) {
        terminal.result(quote, () -> quoteTable(List.of(quote)));
    }

    private static String quoteTable(List<BasisView> quotes) {
        return table(
                "QUOTE,FUTURE,SIDE,LOTS,BASIS,GRADE,REGION",
                quotes,
                quote -> List.of(
                        quote.quoteId(),
                        quote.instrumentName(),
                        quote.side(),
                        quote.lots(),
                        quote.basis(),
                        quote.grade(),
                        quote.region()));
    }

    /** Shows the sum, asks, and converts. If the best quote cannot trade, it does the same with the next. */
    public void convert(PriceConversion request) {
        convert(request, client.call("price_conversion", request, ConversionSum.class), new HashSet<>());
    }

    private Optional<ConversionSum> untried(PriceConversion request, Set<Long> tried) {
        try {
            return Optional.of(client.call("price_conversion", request, ConversionSum.class))
                    .filter(sum -> !tried.contains(sum.quoteId()));
        } catch (RpcException _) {
            // The caller reports why the last quote failed.
            return Optional.empty();
        }
    }

    private void convert(PriceConversion request, ConversionSum sum, Set<Long> tried) {
        tried.add(sum.quoteId());
        terminal.confirm(
                describe(sum)
                        + Purchase.of(sum)
                                .map(lease -> LeavingNotes.of(client, lease))
                                .orElse("")
                        + CommissionNote.of(rpc),
                "Convert?");
        // The buyer's rent, or the provider's security.
        client.allow(sum.rent());
        ConversionView conversion = client.call(
                "convert", new Convert(UUID.randomUUID().toString(), sum.quoteId(), sum.lots()), ConversionView.class);
        while (conversion.state() == ConversionState.PENDING) {
            pause.run();
            conversion =
                    client.call("get_conversion", new ConversionId(conversion.conversionId()), ConversionView.class);
        }
        if (conversion.state() == ConversionState.REJECTED) {
            Optional<ConversionSum> next = untried(request, tried);
            if (next.isPresent()) {
                convert(request, next.get(), tried);
                return;
            }
            throw new UserError(
                    ExitCode.FAILED, "your futures are unchanged, and there is no lease: " + text(conversion.reason()));
        }
        ConversionView done = conversion;
        terminal.result(done, () -> "%d lots of %s became lease %d, at %s an hour with the hedge."
                .formatted(
                        sum.lots(),
                        sum.instrumentName(),
                        done.leaseId(),
                        text(done.sum().allInPrice())));
    }

    /** Prints the sum of each conversion. */
    public void conversions() {
        List<ConversionView> found = client.call(
                        "get_conversions", new Paging(1_000, Optional.empty()), ConversionPage.class)
                .conversions()
                .reversed();
        terminal.result(
                Map.of("conversions", found),
                () -> found.isEmpty()
                        ? "No conversions."
                        : found.stream()
                                .map(each -> "Conversion %d, lease %d, %s%n"
                                                .formatted(each.conversionId(), each.leaseId(), text(each.state()))
                                        + each.reason().map(Terminal::text).orElseGet(() -> describe(each.sum())))
                                .collect(Collectors.joining("\n\n")));
    }

    private String describe(ConversionSum sum) {
        boolean buys = sum.side() == OrderSide.BUY;
        List<List<Object>> lines = new ArrayList<>();
        lines.add(List.of(
                "Rent at the index of %s and a basis of %s".formatted(text(sum.index()), text(sum.basis())),
                sum.price(),
                sum.rent()));
        sum.hedgePrice().ifPresent(hedge -> {
            lines.add(List.of(
                    (buys ? "Less the gain of futures bought at " : "Plus the gain of futures sold at ") + text(hedge),
                    buys ? sum.index().subtract(hedge) : hedge.subtract(sum.index()),
                    sum.futuresGain()));
            lines.add(List.of(
                    buys ? "All-in cost, before trading fees" : "All-in revenue, before trading fees",
                    sum.allInPrice(),
                    sum.allInTotal()));
        });
        return "%s %d lots of %s and %s %d GPUs, grade %s, at %s in %s%n%s to %s%n"
                        .formatted(
                                buys ? "Sell" : "Buy",
                                sum.lots(),
                                sum.instrumentName(),
                                buys ? "rent" : "provide",
                                sum.lots(),
                                sum.grade(),
                                Terminal.provider(sum.provider(), sum.simulated()),
                                sum.region(),
                                time(sum.startS()),
                                time(sum.endS()))
                + table(client.info().currency() + ",GPU-HOUR,TOTAL", lines, line -> line);
    }
}
