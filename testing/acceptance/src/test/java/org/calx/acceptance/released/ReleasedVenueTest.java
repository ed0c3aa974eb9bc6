package org.calx.acceptance.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.calx.api.client.ExchangeClient;
import org.calx.api.event.ExchangeEvent.OutcomeFound;
import org.calx.cluster.ClusterNode;
import org.calx.cluster.ClusterNodeConfig;
import org.calx.cluster.StoppedNode;
import org.calx.model.Currency;
import org.calx.model.ProtocolVersion;
import org.calx.model.RejectReason;
import org.calx.view.records.CashStatement;
import org.calx.view.records.StatementReader;
import org.junit.jupiter.api.Test;

/** The first release's venue, with all that one may hold, opens whole, answers as it did, and is taken to today's protocol. */
class ReleasedVenueTest extends StoredVenueBase {
    private static final int FIRST_OPERATOR = 1;
    private static final int SECOND_OPERATOR = 93;
    private static final int FUND = 105;
    private static final int ONLY_DAY = 20_663;

    ReleasedVenueTest() {
        super("/released/1c0c8ae/venue/");
    }

    /** From nothing, by every journal entry of the log, to what the release told of the account's cash. */
    @Test
    void givesStatementsThatEndAtTheBalancesOfThen() {
        List<Map<String, String>> balances =
                values(told.stream().skip(1).map(Row::parse).toList(), "ImageBalance");
        StatementReader reader = new StatementReader("fund", ONLY_DAY);
        try (StoppedNode node = StoppedNode.open(folder)) {
            node.tellHistory(reader.firstDay(), reader);
        }
        List<CashStatement> cash = reader.finish().cash();
        assertThat(cash).extracting(CashStatement::currency).containsExactly(Currency.USD, Currency.EUR);
        for (CashStatement one : cash) {
            assertThat(one.openingMicros()).isZero();
            assertThat(one.lines()).hasSizeGreaterThan(10);
            assertThat(balances)
                    .contains(Map.of(
                            "accountId", Integer.toString(FUND),
                            "currency", one.currency().name(),
                            "balanceMicros", Long.toString(one.closingMicros())));
        }
    }

    @Test
    void answersAsItDid() throws IOException {
        List<String> answers = lines("outcomes.tsv").stream()
                .filter(line -> line.startsWith(FUND + "\t"))
                .toList();
        List<String> found = new ArrayList<>();
        try (ClusterNode node = ClusterNode.start(ClusterNodeConfig.single(folder));
                ExchangeClient fund = connect(node, FUND, null)) {
            fund.addReader((sequence, time, last, event) -> {
                if (event
                        instanceof OutcomeFound(int sender, int epoch, long number, RejectReason reason, long order)) {
                    found.add(sender + "\t" + epoch + "\t" + number + "\t" + reason + "\t" + order);
                }
            });
            for (String answer : answers) {
                String[] cells = answer.split("\t");
                await(fund, fund.queryOutcome(Integer.parseInt(cells[1]), Long.parseLong(cells[2])));
            }
        }
        assertThat(found).isNotEmpty().isEqualTo(answers);
    }

    @Test
    void isTakenToTodaysProtocolByItsTwoOperators() {
        String digest;
        try (ClusterNode node = ClusterNode.start(ClusterNodeConfig.single(folder))) {
            try (ExchangeClient first = connect(node, FIRST_OPERATOR, "operator.pem");
                    ExchangeClient second = connect(node, SECOND_OPERATOR, "second-operator.pem")) {
                assertThat(await(second, second.withdraw(FUND, Currency.USD, 2_000_000))
                                .reference())
                        .as("waits for the other operator")
                        .isNegative();
                assertThat(await(first, first.withdraw(FUND, Currency.USD, 2_000_000)))
                        .matches(outcome -> outcome.reason() == RejectReason.NONE && outcome.reference() == 0);
                for (int version = node.state().protocolVersion() + 1;
                        version <= ProtocolVersion.newest().number();
                        version++) {
                    assertThat(await(first, first.setProtocolVersion(version)).reference())
                            .isNegative();
                    assertThat(await(second, second.setProtocolVersion(version)).reason())
                            .isEqualTo(RejectReason.NONE);
                }
            }
            assertThat(node.state().protocolVersion())
                    .isEqualTo(ProtocolVersion.newest().number());
            digest = text(node.state());
        }
        List<Row> rows = new ArrayList<>();
        try (StoppedNode node = StoppedNode.open(folder)) {
            assertThat(text(node.tellState((sequence, time, last, event) -> rows.add(Row.of(event)))))
                    .as("from the snapshot in today's form")
                    .isEqualTo(digest);
            assertThat(text(node.stateFromLog())).as("from the whole log").isEqualTo(digest);
        }
        for (String kept : List.of("ImageOrder", "PositionChanged", "OrdersLinked", "ParametersStaged")) {
            assertThat(values(rows, kept))
                    .as(kept)
                    .isNotEmpty()
                    .hasSameSizeAs(values(told.stream().skip(1).map(Row::parse).toList(), kept));
        }
    }
}
