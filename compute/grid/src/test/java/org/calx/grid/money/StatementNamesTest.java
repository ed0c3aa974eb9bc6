package org.calx.grid.money;

import static org.assertj.core.api.Assertions.assertThat;
import static org.calx.grid.Market.BOB;
import static org.calx.grid.Market.SELLER;
import static org.calx.grid.Market.h100;

import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.calx.app.records.ChineseStatement;
import org.calx.app.records.StatementCsv;
import org.calx.app.records.StatementText;
import org.calx.grid.Market;
import org.calx.grid.MarketTestBase;
import org.calx.grid.api.Renting.Tier;
import org.calx.operations.internal.PaymentNames;
import org.calx.service.Peer;
import org.calx.service.facts.AccountFacts;
import org.calx.service.facts.FactClient;
import org.calx.service.method.Caller;
import org.calx.view.internal.HeldMoney;
import org.calx.view.records.Statement;
import org.calx.view.records.StatementReader;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Statements of a day on which Bob has used 8 GPUs for an hour at 2.50, and has rented them for two more. */
class StatementNamesTest extends MarketTestBase {
    private static final Peer DOWN = (_, _) -> CompletableFuture.failedFuture(new IllegalStateException("it is down"));

    @Override
    protected String config() {
        return "commission.percent = 2.5";
    }

    @BeforeEach
    void rent() {
        market.cluster(SELLER, 1, "2.50", 0);
        market.rent(BOB, h100(8, 1, Tier.STANDARD));
        market.settle();
        market.rent(BOB, h100(8, 2, Tier.STANDARD));
    }

    private String statements(int account, Peer... services) {
        return statements(market, account, services);
    }

    static Peer grid(Market market) {
        return (method, params) ->
                CompletableFuture.completedFuture(market.grid.api.call(method, Caller.operator(1, "days"), params));
    }

    /** All three forms, without times and with single spaces. */
    static String statements(Market market, int account, Peer... services) {
        int day = (int) LocalDate.ofInstant(Market.START, ZoneOffset.UTC).toEpochDay();
        StatementReader reader = new StatementReader("" + account, day);
        market.venue.exchange.feed(0).poll(reader, Integer.MAX_VALUE);
        Statement statement = reader.finish();
        HeldMoney held = new PaymentNames(Stream.of(services)
                        .map(peer -> new FactClient<>(new AccountFacts("grid").linksForStatements(), peer))
                        .toList())
                .addTo(reader.heldMoney(statement));
        List<String> lines = new ArrayList<>();
        StatementText.lines(statement, held, lines::add);
        StatementCsv.lines(statement, held, lines::add);
        ChineseStatement.lines(statement, reader.details(statement), held, lines::add);
        return String.join("\n", lines).replaceAll("(?m)^[\\d:]{8} ", "").replaceAll(" +", " ");
    }

    @Test
    void eachLineSaysWhatItIsFor() {
        assertThat(statements(BOB, DOWN, grid(market)))
                .contains("hold rent, lease 1 -20.00 99980.00")
                .contains("""
                        USD held by services amount balance
                         opening balance 0.00
                         hold rent, lease 1 20.00 20.00
                         payment usage, lease 1 -20.00 0.00
                         hold rent, lease 2 40.00 40.00
                         closing balance 40.00""")
                .containsPattern("held_payment,[^,]+,\\d+,\"usage, lease 1\",,,-19.50,0.50,")
                .contains("trade_id,order_id,description\n")
                .containsPattern("\"seller's commission, lease 1\",,,-0.50,0.00,-500000,0,,,\"usage, lease 1\"\n")
                .contains("支付 计量用时，租约 1 -20.00 0.00");
        assertThat(statements(SELLER, grid(market))).contains("hold payment usage, lease 1 19.50 100019.50");
    }

    /** The last release linked no payment to its entry. */
    @Test
    void anEarlierStatementKeepsItsWordsAndColumns() {
        market.grid.runtime.transact(sql -> sql.update("DELETE FROM calx_deal_entry WHERE deal_kind = 'payment'"));

        assertThat(statements(BOB, grid(market)))
                .contains("payment usage, lease 1 -19.50 0.50\n payment seller's commission, lease 1 -0.50 0.00")
                .contains("trade_id,order_id\n", "支付 卖方佣金，租约 1 -0.50 0.00");
    }

    @Test
    void withoutTheServiceALineHasItsReference() {
        assertThat(statements(BOB, DOWN))
                .contains(
                        "hold set aside for a service -40.00", "hold reference 2 40.00 40.00\n closing balance 40.00");
    }
}
