package org.calx.records;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.calx.api.event.ExchangeEvent;
import org.calx.view.records.ProductResult;
import org.calx.view.records.Result;
import org.calx.view.records.Statement;
import org.calx.view.records.StatementReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The oracle reads every event since the opening. */
class MonthTotalsTest {
    @TempDir
    Path folder;

    @Test
    void statementsFromTheLastTotalsHaveTheResultsOfTheWholeMonth() {
        Random random = new Random(RecordedVenue.SEED);
        try (RecordedVenue venue = new RecordedVenue(Engine.SQLITE, folder)) {
            List<String> totals = null;
            long neededAfter = 0;
            for (int round = 0; round < 8; round++) {
                int day = HistoryTest.events(venue, ExchangeEvent.MarketPhaseChanged.class)
                        .getLast()
                        .businessDay();
                venue.market.requestImage();
                // Of the date before, whose trades are in the totals.
                HistoryTest.correctATrade(venue, random, 5);
                for (int step = 0; step < 60 && isAt(venue, day); step++) {
                    venue.trade(1);
                }
                if (isAt(venue, day)) {
                    venue.market.nextDay();
                }
                StatementReader whole = new StatementReader(null, day);
                StatementReader reader = totals == null
                        ? new StatementReader(null, day)
                        : StatementReader.continuing(totals, day, venue.exchange.events())
                                .orElseThrow();
                neededAfter = reader.neededAfter();

                assertThat(results(venue, reader)).isNotEmpty().isEqualTo(results(venue, whole));
                assertThat(reader.knowsMonth()).isTrue();
                totals = reader.monthTotals();
            }
            assertThat(neededAfter).isGreaterThan(venue.exchange.events() / 3);
        }
    }

    private static boolean isAt(RecordedVenue venue, int day) {
        return HistoryTest.events(venue, ExchangeEvent.MarketPhaseChanged.class)
                        .getLast()
                        .businessDay()
                == day;
    }

    private static List<Object> results(RecordedVenue venue, StatementReader reader) {
        venue.exchange.feed((int) reader.neededAfter()).poll(reader, Integer.MAX_VALUE);
        List<Object> figures = new ArrayList<>();
        for (Statement statement : reader.finishAll()) {
            for (ProductResult product : statement.results()) {
                Result month = product.month();
                figures.add(List.of(
                        statement.account().accountId,
                        statement.monthFromDay(),
                        month.boughtUnits(),
                        month.boughtPriceMicros(),
                        month.soldUnits(),
                        month.soldPriceMicros(),
                        month.variationMicros(),
                        month.premiumMicros(),
                        month.feeMicros()));
            }
        }
        return figures;
    }
}
