package org.calx.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.calx.core.snapshot.TextSnapshotReader;
import org.calx.core.snapshot.TextSnapshotWriter;
import org.calx.core.trading.OrderEntry;
import org.calx.model.RejectReason;
import org.calx.model.Side;
import org.junit.jupiter.api.Test;

/** Amendments that may not trade, and labels that are longer than a short text. */
class OrderTermsTest {
    private final TestVenue venue = new TestVenue();

    @Test
    void aPostOnlyAmendmentThatWouldTradeLeavesTheOrder() {
        venue.submit(2, 1, Side.SELL, 251, 5);
        long orderId = venue.submit(1, 1, Side.BUY, 249, 5);
        venue.exchange.amendPostOnly(venue.next(), 1, orderId, 251, 5);
        assertThat(venue.lastReason()).isEqualTo(RejectReason.POST_ONLY_WOULD_TRADE);
        venue.exchange.amendPostOnly(venue.next(), 1, orderId, 250, 6);
        assertThat(venue.takeEvents().getFirst()).startsWith("orderAmended ");
        venue.exchange.amendOrder(venue.next(), 1, orderId, 251, 6);
        assertThat(venue.takeEvents()).anyMatch(event -> event.startsWith("trade "));
    }

    @Test
    void aLongLabelIsToldWithItsOrderAndLivesInSnapshots() {
        venue.goToNewestVersion();
        OrderEntry order = venue.limit(1, 1, Side.BUY, 249, 5);
        order.labelHigh = 1;
        order.labelLow = 2;
        for (int i = 0; i < order.restOfLabel.length; i++) {
            order.restOfLabel[i] = 3 + i;
        }
        venue.exchange.submitOrder(venue.next(), order);
        List<String> told = venue.takeEvents();
        String label = told.get(1);
        assertThat(label).startsWith("orderLabelled 1 ").endsWith(" 3 4 5 6 7 8");
        order.setNoRestOfLabel();
        venue.submit(1, 1, Side.BUY, 248, 5);

        TextSnapshotWriter snapshot = new TextSnapshotWriter();
        venue.exchange.writeTo(snapshot);
        EventLog image = new EventLog();
        Exchange restored = new Exchange(image.events());
        restored.readFrom(new TextSnapshotReader(snapshot.text()));
        assertThat(restored.stateDigest()).isEqualTo(venue.exchange.stateDigest());
        restored.tellState();
        assertThat(image.takeToldEvents())
                .filteredOn(event -> event.startsWith("orderLabelled"))
                .containsExactly(label);
    }
}
