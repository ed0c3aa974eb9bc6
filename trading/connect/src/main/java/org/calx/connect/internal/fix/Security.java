package org.calx.connect.internal.fix;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.calx.connect.fix.Fields;
import org.calx.connect.fix.MisfitException;
import org.calx.connect.fix.Tag;

/** An instrument in a SecurityList or SecurityDefinition. A term that cannot be read exactly throws a {@link MisfitException}. */
public record Security(Fields row) {
    /** Options, and in FIX 5.0 options on futures. */
    private static final Set<String> OPTION_TYPES = Set.of("OPT", "OOF");
    /** Multileg instruments, and options on them. */
    private static final Set<String> OTHER_TYPES = Set.of("MLEG", "OOC");

    private static final Pattern VENUE_TIME = Pattern.compile("\\bvenue-time=(\\S+)");
    private static final Pattern BASE_TICK = Pattern.compile("\\bbase-tick=(\\d{1,9}(\\.\\d{1,6})?)");

    public Names names() {
        return Names.of(row);
    }

    /** What it is on: its group, or what its symbol begins with. */
    public String product() {
        String group = row.text(Tag.SECURITY_GROUP);
        return group.isEmpty() ? row.text(Tag.SYMBOL).split("-", 2)[0] : group;
    }

    /** Spreads have the CFICode of their legs, so their SecurityType is looked at first. */
    public boolean isFutureOrOption() {
        boolean isFuture =
                row.is(Tag.SECURITY_TYPE, "FUT") || row.text(Tag.CFI_CODE).startsWith("F");
        return !OTHER_TYPES.contains(row.text(Tag.SECURITY_TYPE)) && (isFuture || isOption());
    }

    public boolean isOption() {
        return OPTION_TYPES.contains(row.text(Tag.SECURITY_TYPE))
                || row.text(Tag.CFI_CODE).startsWith("O");
    }

    /** Of an option. */
    public boolean isCall() {
        if (row.has(Tag.PUT_OR_CALL)) {
            return row.whole(Tag.PUT_OR_CALL) == 1;
        }
        String code = row.text(Tag.CFI_CODE);
        if (!code.startsWith("OC") && !code.startsWith("OP")) {
            throw new MisfitException(Tag.PUT_OR_CALL, "", "");
        }
        return code.startsWith("OC");
    }

    public long strikeMicros() {
        return row.micros(Tag.STRIKE_PRICE);
    }

    /** @param configured for a venue that lists none, or null */
    public BigDecimal tick(BigDecimal configured) {
        Tag tag = row.has(Tag.TICK_INCREMENT) && !row.has(Tag.MIN_PRICE_INCREMENT)
                ? Tag.TICK_INCREMENT
                : Tag.MIN_PRICE_INCREMENT;
        if (!row.has(tag)) {
            if (configured == null) {
                throw new MisfitException(
                        tag + " is missing; set ticks." + product() + " of this venue to the price increment");
            }
            return configured;
        }
        if (row.micros(tag) <= 0) {
            throw new MisfitException(tag, row.text(tag), "not above 0");
        }
        return row.decimal(tag);
    }

    /** The tick that settings count, at a Calx venue that states one; else 0. */
    public BigDecimal baseTick() {
        Matcher tick = BASE_TICK.matcher(row.text(Tag.TEXT));
        return tick.find() ? new BigDecimal(tick.group(1)) : BigDecimal.ZERO;
    }

    /** The contract's size, if the venue gives it. */
    public OptionalLong multiplierMicros() {
        return row.has(Tag.CONTRACT_MULTIPLIER)
                ? OptionalLong.of(row.micros(Tag.CONTRACT_MULTIPLIER))
                : OptionalLong.empty();
    }

    /** The contract's size as a whole number, which is 1 unless the venue gives it. */
    public int unitsPerLot() {
        long multiplier = row.whole(Tag.CONTRACT_MULTIPLIER, 1);
        if (multiplier < 1 || multiplier > Integer.MAX_VALUE) {
            throw new MisfitException(Tag.CONTRACT_MULTIPLIER, row.text(Tag.CONTRACT_MULTIPLIER), "out of range");
        }
        return (int) multiplier;
    }

    /** The end of its last day, unless the venue gives a time. */
    public long expiryMs() {
        Tag tag = row.has(Tag.MATURITY_DATE) ? Tag.MATURITY_DATE : Tag.MATURITY_MONTH_YEAR;
        try {
            LocalDate date = LocalDate.parse(row.text(tag), DateTimeFormatter.BASIC_ISO_DATE);
            // A time may have a zone, and seconds.
            String time = row.text(Tag.MATURITY_TIME).replaceAll("(Z|[+-][0-9:]+)$", "");
            String zone = row.text(Tag.MATURITY_TIME).substring(time.length());
            return time.isEmpty()
                    ? date.plusDays(1).atStartOfDay(ZoneOffset.UTC).toInstant().toEpochMilli()
                    : date.atTime(LocalTime.parse(time))
                            .toInstant(zone.isEmpty() ? ZoneOffset.UTC : ZoneOffset.of(zone))
                            .toEpochMilli();
        } catch (DateTimeException e) {
            throw new MisfitException(tag, row.text(tag), "not a day with its year and month");
        }
    }

    /** The clock of a Calx demo or rehearsal, which is not the time of day. */
    public Optional<Instant> venueTime() {
        Matcher time = VENUE_TIME.matcher(row.text(Tag.TEXT));
        try {
            return time.find() ? Optional.of(Fields.time(time.group(1))) : Optional.empty();
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }
}
