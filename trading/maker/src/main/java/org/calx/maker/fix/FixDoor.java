package org.calx.maker.fix;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.calx.connect.fix.FixEndpoint;
import org.calx.connect.internal.fix.FixAdapter;
import org.calx.connect.internal.fix.MarketData;
import org.calx.maker.EmergencyLine;
import org.calx.maker.port.OrderPolicy;
import org.calx.maker.port.Playback;
import org.calx.maker.port.Port;
import org.calx.maker.port.PortDoor;
import org.calx.maker.port.Tap;

/**
 * Where a venue that speaks FIX is, and how it is logged on to.
 *
 * @param tls how the connection is encrypted; none if it is not
 * @param heartbeatSeconds after which silence each side shows that it is there
 * @param asksForPositions whether positions are asked for; else they are what own orders have traded
 * @param sequence where sequence numbers are kept, and when they begin at 1 again
 * @param policy what it cancels, and how fast it sends
 * @param dialect what the standard leaves to the venue
 */
public record FixDoor(
        Version version,
        String host,
        int port,
        Optional<Tls> tls,
        Key key,
        int heartbeatSeconds,
        boolean asksForPositions,
        Sequence sequence,
        OrderPolicy policy,
        Dialect dialect)
        implements PortDoor {

    /** With the default policy, at a venue that needs no dialect. */
    public FixDoor(
            Version version,
            String host,
            int port,
            Optional<Tls> tls,
            Key key,
            int heartbeatSeconds,
            boolean asksForPositions,
            Sequence sequence) {
        this(
                version,
                host,
                port,
                tls,
                key,
                heartbeatSeconds,
                asksForPositions,
                sequence,
                OrderPolicy.DEFAULT,
                Dialect.STANDARD);
    }

    /**
     * What a venue's messages do not say.
     *
     * @param ticks price increment by product, for instruments listed without one; FIX 4.4 has no field for it
     * @param positionTypes the PosTypes whose sum is a position; empty for FIN, else SOD plus TOT or TQ
     */
    public record Dialect(Map<String, BigDecimal> ticks, List<String> positionTypes) {
        /** Nothing is set. */
        public static final Dialect STANDARD = new Dialect(Map.of(), List.of());

        public Dialect {
            ticks = Map.copyOf(ticks);
            positionTypes = List.copyOf(positionTypes);
        }
    }

    /** What is spoken. */
    public enum Version {
        /** FIX 4.4. */
        FIX44("4.4", "FIX.4.4"),
        /** FIX 5.0 SP2 in a session of FIXT 1.1. */
        FIX50SP2("5.0SP2", "FIXT.1.1");

        private final String word;
        private final String beginString;

        Version(String word, String beginString) {
            this.word = word;
            this.beginString = beginString;
        }

        /** As a file has it. */
        public String word() {
            return word;
        }

        String beginString() {
            return beginString;
        }
    }

    /** @param authorities certificates, PEM, of who may vouch for the venue; none for those that Java knows */
    public record Tls(Optional<Path> authorities) {}

    /**
     * Who logs on; texts that a venue does not ask for are empty.
     *
     * @param sender SenderCompID
     * @param target TargetCompID
     * @param account for which orders are sent
     */
    public record Key(String sender, String target, String user, String password, String account) {
        @Override
        public String toString() {
            return sender;
        }
    }

    /**
     * What both sides count.
     *
     * @param folder of this session alone
     * @param resetsAtLogon whether each logon begins at 1
     * @param dayStart when a day's session begins, UTC, with 1; none if it never does
     */
    public record Sequence(Path folder, boolean resetsAtLogon, Optional<LocalTime> dayStart) {}

    /** @param ids for requests, each another */
    FixAdapter.Settings settings(Supplier<String> ids, Tap tap) {
        return new FixAdapter.Settings(
                endpoint(),
                key.account(),
                new MarketData.Scope(false, true, version != Version.FIX44, !tap.isLegacy()),
                ids);
    }

    FixEndpoint endpoint() {
        return new FixEndpoint(
                toString(),
                version.beginString(),
                host,
                port,
                tls.isPresent(),
                tls.flatMap(Tls::authorities),
                key.sender(),
                key.target(),
                key.user(),
                key.password(),
                heartbeatSeconds,
                sequence.folder(),
                sequence.resetsAtLogon(),
                sequence.dayStart());
    }

    @Override
    public Port open(List<String> products, Tap tap) {
        return new FixVenue(this, products, tap, "");
    }

    /** Returns this connection with its quotes in a protection group that exists at the venue. */
    public PortDoor withMmpGroup(String name) {
        return new Protected(this, name);
    }

    private record Protected(FixDoor plain, String mmpGroup) implements PortDoor {
        @Override
        public Port open(List<String> products, Tap tap) {
            return new FixVenue(plain, products, tap, mmpGroup);
        }

        @Override
        public void rehearse(List<String> products) {
            plain.rehearse(products);
        }

        @Override
        public EmergencyLine openForPanic(List<String> products) {
            return plain.openForPanic(products);
        }

        @Override
        public String toString() {
            return plain.toString();
        }
    }

    /** Plays the beginning of a session, up to the logon. */
    @Override
    public void rehearse(List<String> products) {
        Stream<String> lines = Stream.of("= life 1", "+", "= next-sent 1", "= next-heard 1");
        Playback.play(
                this,
                products,
                lines.map(line -> "2000-01-01T00:00:00Z " + line).iterator(),
                new Playback.Viewer() {});
    }

    @Override
    public EmergencyLine openForPanic(List<String> products) {
        return new FixLine(this, products);
    }

    @Override
    public String toString() {
        return "FIX " + version.word() + " at " + host + ":" + port + " as " + key;
    }
}
