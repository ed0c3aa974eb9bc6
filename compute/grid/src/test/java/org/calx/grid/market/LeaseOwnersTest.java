package org.calx.grid.market;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.calx.grid.Market.ALICE;
import static org.calx.grid.Market.SELLER;
import static org.calx.grid.Market.h100;

import java.util.function.Consumer;
import org.calx.grid.MarketTestBase;
import org.calx.grid.api.Renting.LeaseState;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.money.Escrow;
import org.calx.grid.money.journal.Held;
import org.calx.grid.money.journal.PaymentCause.Purpose;
import org.calx.grid.service.GridService;
import org.calx.grid.state.Grid;
import org.calx.grid.state.parts.LeaseStates;
import org.junit.jupiter.api.Test;

/** The two classes that change a lease. */
class LeaseOwnersTest extends MarketTestBase {
    @Test
    void changesAreStoredAndAnIllegalTransitionIsRejected() {
        market.cluster(SELLER, 1, "3.60", 0);
        long id = market.rent(ALICE, h100(8, 1, Tier.STANDARD)).leaseId();

        runAndRestart(
                grid -> new Escrow(grid).journal().release(Purpose.RENT, Held.rent(grid.leases.get(id)), 800_000));
        assertThat(market.grid.service.holdings(ALICE).leases().getFirst().held())
                .isEqualByComparingTo("28.00");

        runAndRestart(grid -> new LeaseStates(grid.clock).move(grid.leases.get(id), LeaseState.ENDED));
        assertThatThrownBy(() -> runAndRestart(
                        grid -> new LeaseStates(grid.clock).move(grid.leases.get(id), LeaseState.RUNNING)))
                .hasMessage("lease 1 cannot go from ENDED to RUNNING");
        assertThat(market.lease(ALICE, id).state()).isEqualTo(LeaseState.ENDED);
    }

    private void runAndRestart(Consumer<Grid> change) {
        ((GridService) market.grid.service).transact(grid -> {
            change.accept(grid);
            return null;
        });
        market.restart();
    }
}
