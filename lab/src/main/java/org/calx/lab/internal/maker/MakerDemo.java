package org.calx.lab.internal.maker;

import java.math.BigDecimal;
import java.util.List;
import org.calx.lab.demo.DemoParticipant;
import org.calx.lab.internal.tour.Tour;
import org.calx.lab.run.DemoService;
import org.calx.model.Currency;
import org.calx.sdk.CalxClient;

/** Adds the option maker's figure and scene to the tour, with a simulated trader who sends the informed orders. */
public final class MakerDemo implements DemoService {
    private static final String TRADER = "informed-trader";

    @Override
    public String name() {
        return "informed-flow";
    }

    @Override
    public boolean isRegistered() {
        return false;
    }

    @Override
    public int senderId() {
        return 83;
    }

    @Override
    public List<DemoParticipant> participants() {
        return List.of(new DemoParticipant(382, 0, TRADER, 25_000_000 * Currency.MICROS, 0, 0));
    }

    @Override
    public AutoCloseable startParticipants(Context context, Tour tour) {
        CalxClient client =
                new CalxClient(context.url(), TRADER, context.secrets().get(TRADER));
        tour.addFigure(
                "maker",
                () -> BigDecimal.valueOf(MakerView.read(client).orElseThrow().quotedOptions()));
        tour.addScene("informed_flow", new InformedFlow(client));
        return client;
    }
}
