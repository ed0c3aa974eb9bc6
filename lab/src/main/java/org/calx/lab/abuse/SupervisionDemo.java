package org.calx.lab.abuse;

import java.math.BigDecimal;
import java.util.List;
import org.agrona.CloseHelper;
import org.calx.lab.demo.DemoParticipant;
import org.calx.lab.internal.supervision.Alerts;
import org.calx.lab.internal.supervision.LayeringTrader;
import org.calx.lab.internal.supervision.SpoofingScene;
import org.calx.lab.internal.tour.Tour;
import org.calx.lab.run.DemoService;
import org.calx.model.ApiKey;
import org.calx.model.Currency;
import org.calx.sdk.CalxClient;

/** The demo's supervision: simulated traders who layer the book, two compliance officers and a regulator. */
public final class SupervisionDemo implements DemoService {
    private static final String TRADER = "layering-trader";
    private static final String SCENE_TRADER = "spoofing-trader";
    private static final int SCENE_ACCOUNT = 342;
    private static final String OFFICER = "officer-1";
    private static final long FUNDS_MICROS = 25_000_000 * Currency.MICROS;

    private final boolean keepsLayering;

    /** Creates a supervision with a trader who keeps layering. */
    public SupervisionDemo() {
        this(true);
    }

    /**
     * Creates a supervision.
     *
     * @param keepsLayering whether a trader also layers outside the tour's scene, and the staff's links are printed
     */
    public SupervisionDemo(boolean keepsLayering) {
        this.keepsLayering = keepsLayering;
    }

    @Override
    public String name() {
        return "supervision";
    }

    @Override
    public int senderId() {
        return 73;
    }

    @Override
    public String config() {
        // The LEI is made up; it only has valid check digits.
        return "lei = 0000CALXDEMOVENUE048, regulator-jurisdictions = [ZZ]";
    }

    @Override
    public List<DemoParticipant> participants() {
        return List.of(
                new DemoParticipant(341, 0, TRADER, FUNDS_MICROS, 0, 0),
                new DemoParticipant(SCENE_ACCOUNT, 0, SCENE_TRADER, FUNDS_MICROS, 0, 0));
    }

    @Override
    public List<ApiKey> staff() {
        return List.of(
                new ApiKey(OFFICER, ApiKey.STAFF_ACCOUNT, ApiKey.COMPLIANCE),
                new ApiKey("officer-2", ApiKey.STAFF_ACCOUNT, ApiKey.COMPLIANCE),
                new ApiKey("regulator", ApiKey.STAFF_ACCOUNT, ApiKey.REGULATOR));
    }

    @Override
    public AutoCloseable startParticipants(Context context) {
        System.err.println(
                "\nA simulated trader is layering the book. Open one of these links, and then Compliance:\n");
        staff().forEach(key -> System.err.println("    " + context.url() + "/#key=" + key.keyId() + ":"
                + context.secrets().get(key.keyId())));
        System.err.println("\nFor calx supervision audit and calx supervision report: export CALX_SUPERVISION_STORE="
                + context.folder().toAbsolutePath().resolve("supervision.db") + "\n");
        CalxClient client = connect(context, TRADER);
        Thread trader = Thread.startVirtualThread(new LayeringTrader(client)::run);
        return () -> CloseHelper.closeAll(trader::interrupt, client);
    }

    @Override
    public AutoCloseable startParticipants(Context context, Tour tour) {
        CalxClient officer = connect(context, OFFICER);
        CalxClient trader = connect(context, SCENE_TRADER);
        Alerts alerts = new Alerts(officer);
        tour.addFigure("supervision", () -> BigDecimal.valueOf(alerts.count()));
        tour.addScene("spoofing", new SpoofingScene(new LayeringTrader(trader), SCENE_ACCOUNT, alerts));
        AutoCloseable layering = keepsLayering ? startParticipants(context) : () -> {};
        return () -> CloseHelper.closeAll(layering, trader, officer);
    }

    private static CalxClient connect(Context context, String keyId) {
        return new CalxClient(context.url(), keyId, context.secrets().get(keyId));
    }
}
