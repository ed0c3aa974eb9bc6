package org.calx.operations.venue;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.calx.api.client.OrderRequest;
import org.calx.api.event.ExchangeEvent;
import org.calx.margin.ScenarioArray;
import org.calx.model.Currency;
import org.calx.model.JournalKind;
import org.calx.model.MarketPhase;
import org.calx.model.Side;
import org.calx.model.VenueLimits;
import org.junit.jupiter.api.Test;

/** The day runner with more holders than one command pays. */
class ManyHoldersTest {
    private static final int HOLDERS = 1_200;

    @Test
    void aDayEndsInStepsWithPausesEvenIfTheRunnerRestartsBetweenThem() {
        RunVenue venue = new RunVenue(
                Instant.parse("2026-12-27T12:00:00Z"),
                LocalDate.of(2026, 12, 28),
                new VenueLimits(HOLDERS, 16, 64, 16, 16, 4_096, 16));
        venue.startRunner();
        venue.runUntil("2026-12-28T12:00:00Z");
        venue.done(venue.operator.setInterestRate(Currency.USD, 40_000));
        venue.done(venue.operator.setRiskArray(1, 1, ScenarioArray.ofFuture(1_000_000)));
        venue.done(venue.operator.setMark(1, 2_500_000));
        for (int id = 1; id <= HOLDERS; id++) {
            venue.done(venue.operator.openAccount(id, "account " + id));
            venue.done(venue.operator.deposit(id, Currency.USD, 1_000_000_000L));
            venue.done(
                    venue.operator.submitOrder(OrderRequest.limit(id, 1, id % 2 == 0 ? Side.BUY : Side.SELL, 251, 1)));
        }
        List<Integer> opened = new ArrayList<>();
        List<JournalKind> paid = new ArrayList<>();
        venue.operator.addReader((sequence, timestampNs, last, event) -> {
            if (event instanceof ExchangeEvent.Posted posted) {
                paid.add(posted.kind());
            } else if (event instanceof ExchangeEvent.MarketPhaseChanged now && now.phase() == MarketPhase.OPEN) {
                opened.add(now.businessDay());
            }
        });
        venue.done(venue.operator.setSettlementPrice(
                1, (int) LocalDate.of(2026, 12, 28).toEpochDay(), 2_600_000));
        venue.startRunner();

        venue.runUntil("2026-12-28T22:00:00Z");
        for (int i = 0; i < 100 && paid.isEmpty(); i++) {
            venue.pass(Duration.ofMillis(10));
            venue.steps();
        }
        assertThat(paid)
                .as("before the first pause is over, after %s", venue.steps())
                .hasSize(512);
        for (int i = 0; i < 10; i++) {
            venue.startRunner();
            venue.pass(Duration.ofMillis(30));
        }
        venue.runUntil("2026-12-29T12:00:00Z");

        assertThat(venue.refused).isEmpty();
        venue.steps();
        assertThat(opened).contains((int) LocalDate.of(2026, 12, 29).toEpochDay());
        assertThat(paid).filteredOn(JournalKind.VARIATION::equals).hasSize(HOLDERS);
        assertThat(paid).filteredOn(JournalKind.INTEREST::equals).hasSize(HOLDERS);
    }
}
