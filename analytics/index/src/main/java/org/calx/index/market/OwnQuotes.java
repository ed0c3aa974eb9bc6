package org.calx.index.market;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.calx.api.event.EventReader;
import org.calx.api.event.ExchangeEvent;
import org.calx.index.DecimalMicros;
import org.calx.index.input.ObservationCsv;
import org.calx.model.ProductClass;
import org.calx.model.ProductSpec;
import org.calx.view.Detail;
import org.calx.view.InstrumentView;
import org.calx.view.VenueMirror;

/** The last daily settlement prices of an exchange's compute futures, from its event stream, as quotes for later delivery. */
public final class OwnQuotes implements EventReader {
    private final VenueMirror mirror = new VenueMirror(Detail.LISTINGS);

    @Override
    public void onEvent(long sequence, long timestampNs, boolean lastOfCommand, ExchangeEvent event) {
        mirror.onEvent(sequence, timestampNs, lastOfCommand, event);
    }

    /** The quotes of the last business day on which any was settled, as lines under {@link ForwardQuotes#COLUMNS}. */
    public List<String> lines() {
        List<InstrumentView> live = mirror.listings().held();
        int day = live.stream().mapToInt(InstrumentView::settledDay).max().orElse(0);
        List<String> lines = new ArrayList<>(List.of(String.join(",", ForwardQuotes.COLUMNS)));
        for (InstrumentView instrument : live) {
            ProductSpec product = instrument.product.spec;
            boolean isFuture = product.productClass() == ProductClass.COMPUTE
                    && instrument.spec.kind().isOutright()
                    && instrument.spec.perpetual() == null
                    && instrument.wholeMonth() == null
                    && instrument.deliveryTerms() == null;
            if (isFuture && instrument.isSettled() && instrument.settledDay() == day) {
                lines.add(ObservationCsv.line(List.of(
                        LocalDate.ofEpochDay(day).toString(),
                        "future",
                        product.code(),
                        LocalDate.ofEpochDay(instrument.spec.firstFixingDay()).toString(),
                        LocalDate.ofEpochDay(instrument.spec.lastFixingDay()).toString(),
                        DecimalMicros.text(instrument.settlementMicros()),
                        product.currency().name(),
                        instrument.spec.symbol())));
            }
        }
        return lines;
    }
}
