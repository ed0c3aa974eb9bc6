package org.calx.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.calx.broker.Desk.CENT;
import static org.calx.broker.Desk.DOLLAR;
import static org.calx.broker.Desk.H100;
import static org.calx.broker.Desk.LOT_CENT;
import static org.calx.broker.venue.VenueCorrection.BUSTED;

import java.util.List;
import java.util.stream.Stream;
import org.calx.broker.client.Execution;
import org.calx.broker.core.Input;
import org.calx.broker.core.Reports;
import org.calx.broker.money.Account;
import org.calx.broker.setup.Setup;
import org.calx.broker.sim.Samples;
import org.calx.broker.venue.VenueCorrection;
import org.calx.broker.venue.VenueFill;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A corrected broker is compared with one whose venue traded on the corrected terms in the first place. */
class CorrectionsTest {
    private static final Setup.Charges CHARGES = new Setup.Charges(DOLLAR, 133, 15 * DOLLAR, 77);

    /** The venue offers 7 lots at 2.51, and then 10 at this price, or none for 0. */
    private static Desk desk(long secondCents) {
        Desk desk = new Desk(Samples.setup(
                        List.of(Samples.venue("a", 1, 1_500_000, 1_500_000)),
                        List.of(Samples.client("ann", "", CHARGES), Samples.client("fund", "ann", CHARGES)),
                        true))
                .quote("a", 249, 251, 7);
        return (secondCents == 0 ? desk : desk.offer("a", secondCents, 10)).run(10);
    }

    private static VenueFill fill(Desk desk, int index) {
        return desk.rig.venue("a").history().values().stream()
                .flatMap(List::stream)
                .toList()
                .get(index);
    }

    private static List<List<Object>> money(Desk desk) {
        return desk.rig.reports().accounts().stream()
                .map(account -> List.of(account.client(), account.cashMicros(), account.positions()))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"open", "ended", "in an earlier file"})
    void accountsEndAsIfTheFillHadNeverBeenOrHadTheNewPrice(String when) {
        for (String[] parameters : List.of(new String[0], new String[] {"allocate", "ann:2,fund:1"})) {
            for (long cents : new long[] {0, 252}) {
                Desk corrected = desk(253);
                Desk right = desk(cents);
                Input cancel = new Input.Cancel("ann", corrected.buy("lurk", 30, 255, parameters));
                right.buy("lurk", 30, 255, parameters);
                right.run(50).rig.apply(cancel);
                corrected.run(50);
                if (!"open".equals(when)) {
                    corrected.rig.apply(cancel);
                }
                if (when.endsWith("file")) {
                    corrected.rig.startFile();
                }
                corrected.rig.venue("a").correct(fill(corrected, 1), cents == 0 ? BUSTED : cents * CENT);
                corrected.run(50);
                if ("open".equals(when)) {
                    corrected.rig.apply(cancel);
                }
                // The venue repeats the correction at each reconciliation.
                corrected.rig.restart(0);
                corrected.run(50).rig.startFile();
                assertThat(money(corrected.run(50))).isEqualTo(money(right));
                assertThat(corrected.route("a"))
                        .extracting(Reports.RouteView::bookEquityMicros, Reports.RouteView::breaks)
                        .containsExactly(right.route("a").bookEquityMicros(), List.of());
                assertThat(corrected.order("o1").commissionMicros())
                        .isEqualTo(right.order("o1").commissionMicros());
            }
        }
    }

    @Test
    void bustingEveryFillReturnsTheMinimumCommissionAndNamesTheFills() {
        Desk desk = desk(253);
        desk.buy("sweep", 17, 255);
        desk.run(50);
        Stream.of(0, 1).forEach(index -> desk.rig.venue("a").correct(fill(desk, index), BUSTED));
        assertThat(desk.run(50).rig.reports().accounts())
                .allMatch(account ->
                        account.cashMicros() == 0 && account.positions().isEmpty());
        List<Execution> executions = desk.rig.broker().feed().executions();
        assertThat(executions.subList(3, 5))
                .allMatch(each -> each.type() == Execution.Type.BUSTED)
                .extracting(Execution::fillSequence)
                .containsExactly(executions.get(1).sequence(), executions.get(2).sequence());
        assertThat(desk.sent("a")).hasSize(1);
    }

    @Test
    void aCorrectionWithoutItsFillIsABreakUntilTheFillComes() {
        Desk desk = new Desk(Desk.venue("a")).quote("a", 249, 251, 10).run(10);
        desk.rig.apply(new Input.Corrected("a", new VenueCorrection("c1", 0, "sim-1", 250 * CENT)));
        assertThat(desk.route("a").breaks()).containsExactly("correction c1 of fill sim-1 could not be booked");
        desk.buy("sweep", 10, 251);
        assertThat(desk.run(50).route("a").breaks()).isEmpty();
        assertThat(desk.rig.reports().account("ann").positions())
                .containsEntry(H100, new Account.Position(10, 10 * 250 * LOT_CENT));
    }

    @Test
    void anAbsurdPriceAndASettledInstrumentAreLeftToAnOperator() {
        Desk desk = desk(253);
        desk.buy("sweep", 17, 255);
        desk.run(50).rig.venue("a").correct(fill(desk, 0), Long.MAX_VALUE);
        desk.run(50).rig.apply(new Input.Settle(H100, 250 * CENT));
        List<List<Object>> settled = money(desk);
        desk.rig.venue("a").correct(fill(desk, 1), BUSTED);
        assertThat(money(desk.run(50))).isEqualTo(settled);
        assertThat(desk.route("a").breaks()).hasSize(2);
    }
}
