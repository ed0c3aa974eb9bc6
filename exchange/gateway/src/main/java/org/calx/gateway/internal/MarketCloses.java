package org.calx.gateway.internal;

import com.typesafe.config.ConfigUtil;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.calx.app.config.ConfigFile;
import org.calx.gateway.GatewayExtension;
import org.calx.gateway.rpc.Dispatcher;
import org.calx.gateway.rpc.RpcContext;

/** When the markets close whose contracts expire at the close. The core does not know their hours. */
public final class MarketCloses implements GatewayExtension {
    private static final String SECTION = "closes";
    private static final String ZONE = "time-zone";
    private static final String TIME = "time";

    private record Close(ZoneId zone, LocalTime usual, Map<LocalDate, LocalTime> others) {}

    private final Map<String, Close> byMarket = new HashMap<>();

    /**
     * Reads a gateway's file.
     *
     * @throws org.calx.app.UserError if the section is wrong
     */
    public MarketCloses(ConfigFile file) {
        for (String code : file.has(SECTION) ? file.names(SECTION) : Set.<String>of()) {
            try {
                byMarket.put(code, read(file, ConfigUtil.joinPath(SECTION, code)));
            } catch (DateTimeException e) {
                throw file.wrong(ConfigUtil.joinPath(SECTION, code), "is wrong: " + e.getMessage());
            }
        }
    }

    private static Close read(ConfigFile file, String section) {
        Map<LocalDate, LocalTime> others = new HashMap<>();
        for (String name : file.names(section)) {
            if (!ZONE.equals(name) && !TIME.equals(name)) {
                others.put(
                        LocalDate.parse(name),
                        LocalTime.parse(file.text(section + "." + ConfigUtil.quoteString(name))));
            }
        }
        return new Close(
                ZoneId.of(file.text(section + "." + ZONE)), LocalTime.parse(file.text(section + "." + TIME)), others);
    }

    /** A market's close on a date; empty for a market that is not in the file. */
    public Optional<Instant> on(String market, LocalDate date) {
        return Optional.ofNullable(byMarket.get(market))
                .map(close -> date.atTime(close.others().getOrDefault(date, close.usual()))
                        .atZone(close.zone())
                        .toInstant());
    }

    @Override
    public void attach(RpcContext context, Dispatcher dispatcher, BooleanSupplier isReady) {
        context.notes().expireAt(this::on);
    }
}
