package org.calx.core.engine;

import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.calx.core.contract.NumericBounds;
import org.calx.core.reference.ClearingRows;
import org.calx.core.reference.Product;
import org.calx.core.reference.Products;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.ClearingOrder.PublishIndexState;
import org.calx.model.RejectReason;
import org.calx.model.RiskRules;

/** Sets, emits and saves what each product's index knows between fixings. */
record IndexStates(Venue venue) {
    RejectReason publish(PublishIndexState state) {
        if (!venue.products.exists(state.productId())) {
            return RejectReason.UNKNOWN_PRODUCT;
        }
        if (state.day() < 0
                || state.indicativeMicros() < 0
                || !NumericBounds.isWithin(state.tradeWeightBps(), PublishIndexState.UNKNOWN_WEIGHT, RiskRules.UNIT_BPS)
                || !NumericBounds.isWithin(state.limitLots(), 0, NumericBounds.MAX_LOTS)) {
            return RejectReason.INVALID_PARAMETER;
        }
        Product product = venue.products.row(state.productId());
        boolean isNewPrice = state.indicativeMicros() != product.indexState().indicativeMicros();
        product.setIndexState(state);
        writeImage(state.productId());
        if (isNewPrice) {
            // In the same command, so that nobody can read the price and then take a quote that was made without it.
            venue.trading.quotes().expireAtFixing(state.productId());
        }
        return RejectReason.NONE;
    }

    /** Emits a product's state if it has one, and returns the number of events. */
    int writeImage(int productId) {
        PublishIndexState state = venue.products.row(productId).indexState();
        if (state.productId() == 0) {
            return 0;
        }
        venue.events.indexStatePublished(
                productId, state.day(), state.indicativeMicros(), state.limitLots(), state.tradeWeightBps());
        return 1;
    }

    void writeTo(SnapshotWriter writer) {
        writer.section("indexStates");
        defined().forEach(product -> ClearingRows.write(writer, product.indexState()));
    }

    void readFrom(SnapshotReader reader) {
        reader.section("indexStates");
        defined().forEach(product -> product.setIndexState((PublishIndexState) ClearingRows.read(reader)));
    }

    private Stream<Product> defined() {
        return IntStream.rangeClosed(1, Products.CAPACITY)
                .filter(venue.products::exists)
                .mapToObj(venue.products::row);
    }
}
