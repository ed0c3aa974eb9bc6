package org.calx.analytics.internal.bill;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.calx.analytics.internal.bill.BillFormat.Role;
import org.calx.index.input.UserTable;
import org.calx.table.Decimals;

/** The current row of an export, and what its format makes of it. */
final class BillRow {
    private static final int MAX_DIGITS = 40;
    private static final int MAX_REMEMBERED = 20_000;
    private static final char NO_BREAK_SPACE = 0xa0;
    private static final int ISO_DAY_LENGTH = "2026-10-01".length();
    private static final DateTimeFormatter INVOICE_MONTH = DateTimeFormatter.ofPattern("uuuuMM");
    private static final Pattern PUNCTUATION = Pattern.compile("[^\\p{L}\\p{N}]");
    private static final Pattern CREDIT = Pattern.compile("\"amount\"\\s*:\\s*\"?(-?[\\d.]+(?:[eE][-+]?\\d+)?)");

    private static final Pattern PROMOTION = Pattern.compile("(?i)promotion|free.?trial|goodwill");
    private static final Pattern COMMITTED =
            Pattern.compile("(?i)commit.*|reserv.*|savings ?plan.*|discountedusage|rifee|unused.*");
    private static final Pattern TWO_READINGS = Pattern.compile("[-+.\\d]+ or ([-+\\d]+)");

    private static final Pattern FIXED_UNTIL = Pattern.compile("; price fixed until (\\d{4}-\\d\\d-\\d\\d)");

    /** The column that marks a download from Google's Reports. */
    private static final String REPORT_COST = "Unrounded subtotal";

    /** Days of one month, as the name of such a download has them. */
    private static final Pattern REPORT_PERIOD =
            Pattern.compile("(?<first>(?<month>\\d{4}-\\d\\d)-\\d\\d)\\D+(?<last>\\k<month>-\\d\\d)");

    /** How a charge counts. */
    enum Kind {
        /** Hours and their cost. */
        USAGE,
        /** A cost or discount without hours. */
        COST,
        /** A payment for other months' hours. */
        PREPAYMENT,
        /** Tax, or an amount that other rows include. */
        NONE
    }

    final BillFormat format;
    private final UserTable table;
    private final Map<Role, int[]> places = new EnumMap<>(Role.class);
    private final Decimals decimals = new Decimals('.');

    /** By start, end and invoice, which few rows differ in. */
    private final Map<List<String>, String> googleTimes = new HashMap<>();

    /** By the place of the quantity. */
    private final Map<Integer, Integer> unitPlaces = new HashMap<>();

    private final Map<String, Optional<UsageUnit>> units = new HashMap<>();
    private final Map<String, String> chargeTypes = new HashMap<>();
    private final Map<Role, String> fromFileName = new EnumMap<>(Role.class);
    private String[] cells;
    private boolean hasDecimals;

    BillRow(UserTable table, String fileName) {
        this.table = table;
        List<String> header = new ArrayList<>(table.header());
        if (header.stream().anyMatch(name -> name.regionMatches(true, 0, REPORT_COST, 0, REPORT_COST.length()))
                && BillFormat.GOOGLE.places(Role.START, header).length == 0) {
            Matcher period = REPORT_PERIOD.matcher(fileName);
            if (!period.find() || BillFormat.GOOGLE.places(Role.TEXT, header).length == 0) {
                throw new IllegalArgumentException(
                        "is a report of Google without dates or SKUs; group it by Date > SKU, and download it again");
            }
            fromFileName.putAll(Map.of(Role.START, period.group("first"), Role.END, period.group("last")));
            header.add("date");
        }
        format = BillFormat.of(header);
        for (Role role : Role.values()) {
            places.put(role, format.places(role, table.header()));
        }
        for (int place : places(Role.QUANTITY)) {
            unitPlaces.put(place, format.unitPlace(table.header().get(place), table.header()));
        }
    }

    void set(String[] next) {
        cells = next;
    }

    int[] places(Role role) {
        return places.get(role);
    }

    /** Empty if it has no value. */
    String cell(int place) {
        return UserTable.isAbsent(cells[place]) ? "" : cells[place];
    }

    /** The first cell of a role that has a value; empty if none has. */
    String text(Role role) {
        int place = place(role);
        return place < 0 ? fromFileName.getOrDefault(role, "") : cells[place];
    }

    private int place(Role role) {
        for (int place : places.get(role)) {
            if (!UserTable.isAbsent(cells[place])) {
                return place;
            }
        }
        return -1;
    }

    /**
     * The time to which the charge is booked. That is its start, unless its invoice is for another month: a sliver of that month would pass
     * for the month's whole bill.
     */
    String bookedTime() {
        String start = text(Role.START);
        if (format == BillFormat.GOOGLE) {
            if (googleTimes.size() > MAX_REMEMBERED) {
                googleTimes.clear();
            }
            return googleTimes.computeIfAbsent(
                    List.of(start, text(Role.END), text(Role.INVOICED)), _ -> withinGoogleInvoice(start));
        }
        return isCorrection() && place(Role.INVOICED) >= 0 ? text(Role.INVOICED) : start;
    }

    private boolean isCorrection() {
        String kind = chargeType();
        return "correction".equalsIgnoreCase(text(Role.CLASS)) || "refund".equals(kind) || "credit".equals(kind);
    }

    /** Google's months end in Pacific time, and include late usage. The cost table names no month, but a row's days lie mostly in it. */
    private String withinGoogleInvoice(String start) {
        String invoice = text(Role.INVOICED);
        String end = text(Role.END);
        try {
            LocalDate day = LocalDate.parse(start.substring(0, Math.min(start.length(), ISO_DAY_LENGTH)));
            YearMonth month = YearMonth.from(day);
            if (!invoice.isEmpty()) {
                month = YearMonth.parse(invoice, INVOICE_MONTH);
            } else if (end.length() == ISO_DAY_LENGTH) {
                month = YearMonth.from(day.plusDays(Math.ceilDiv(day.until(LocalDate.parse(end), ChronoUnit.DAYS), 2)));
            }
            int order = month.compareTo(YearMonth.from(day));
            return order == 0 ? start : (order > 0 ? month.atDay(1) : month.atEndOfMonth()).toString();
        } catch (DateTimeException _) {
            // A spreadsheet has saved the dates in its own form, which only the whole file shows.
            return start;
        }
    }

    Kind kind() {
        String kind = chargeType();
        String service = text(Role.SERVICE).replace(NO_BREAK_SPACE, ' ');
        return switch (kind) {
            case "tax", "savingsplannegation", "savingsplanrecurringfee", "savingsplanupfrontfee" -> Kind.NONE;
            case "purchase", "fee" -> Kind.PREPAYMENT;
            // Azure refunds only purchases, such as a reservation that was returned.
            case "refund" -> format == BillFormat.AZURE ? Kind.PREPAYMENT : Kind.COST;
            case "", "usage", "regular", "discountedusage", "savingsplancoveredusage" -> {
                boolean isCredit = format == BillFormat.GOOGLE && place(Role.STATUS) >= 0;
                boolean isOtherService = !service.isEmpty() && !"Virtual Machines".equalsIgnoreCase(service);
                // A correction of the price alone has no consumed quantity, but may repeat the pricing quantity.
                boolean hasNoHours = isUnused()
                        || isCorrection() && cell(places(Role.QUANTITY)[0]).isEmpty();
                yield isCredit || isOtherService || hasNoHours ? Kind.COST : Kind.USAGE;
            }
            case "credit",
                    "adjustment",
                    "rifee",
                    "flatratesubscription",
                    "unusedreservation",
                    "unusedsavingsplan",
                    "unusedbenefits",
                    "roundingadjustment",
                    "roundingerror" -> Kind.COST;
            default -> {
                if (!kind.endsWith("discount")) {
                    throw table.fault(
                            table.writtenHeader().get(place(Role.KIND)) + " '" + text(Role.KIND)
                                    + "' is an unknown charge type; write Usage if the row has used hours, or Adjustment if it has only a cost");
                }
                // AWS's net costs already have its discount rows in them.
                yield places(Role.NET_COST).length > 0 ? Kind.NONE : Kind.COST;
            }
        };
    }

    /** In lower case, without spaces and punctuation. */
    private String chargeType() {
        if (chargeTypes.size() > MAX_REMEMBERED) {
            chargeTypes.clear();
        }
        return chargeTypes.computeIfAbsent(text(Role.KIND), written -> {
            String type = PUNCTUATION.matcher(written.toLowerCase(Locale.ROOT)).replaceAll("");
            return type.isEmpty() ? written : type;
        });
    }

    private boolean isUnused() {
        for (int place : places(Role.STATUS)) {
            if ("unused".equalsIgnoreCase(cells[place])) {
                return true;
            }
        }
        return false;
    }

    /** The amortised cost. */
    BigDecimal cost() {
        return switch (chargeType()) {
            case "discountedusage" -> required(Role.RESERVED_COST, "reservation/EffectiveCost");
            case "savingsplancoveredusage" -> required(Role.SAVINGS_COST, "savingsPlan/SavingsPlanEffectiveCost");
            case "rifee" -> number(Role.UNUSED_FEE).add(number(Role.UNUSED_UPFRONT));
            default -> required(Role.COST, "the cost").add(credits());
        };
    }

    /** Whether the whole charge is a credit, refund or correction, which says nothing about later prices. */
    boolean isOneOff() {
        return isCorrection()
                || "adjustment".equals(chargeType())
                || PROMOTION.matcher(text(Role.STATUS)).find();
    }

    /** The part of the cost that is Google's promotional credits. */
    BigDecimal promotions() {
        return Stream.of(text(Role.CREDITS).split("}"))
                .filter(PROMOTION.asPredicate())
                .flatMap(credit -> CREDIT.matcher(credit).results())
                .map(amount -> parse(amount.group(1), place(Role.CREDITS)))
                .reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    /** Whether it has credits without their type. */
    boolean hasUntypedCredits() {
        boolean isAfterCredits = table.header().get(places(Role.COST)[0]).startsWith(REPORT_COST);
        return isAfterCredits
                || !text(Role.CREDITS).contains("\"type\"") && credits().signum() != 0;
    }

    /** Whether Google has credited it for a commitment. */
    boolean hasCommitmentCredit() {
        return format == BillFormat.GOOGLE
                && (text(Role.CREDITS) + text(Role.STATUS))
                        .toLowerCase(Locale.ROOT)
                        .contains("committed");
    }

    /** Whether a reservation, savings plan or contract has fixed its price. */
    boolean isCommitted() {
        return place(Role.COMMITMENT) >= 0
                || !committedUntil().isEmpty()
                || isCommitmentFee()
                || COMMITTED.matcher(chargeType()).matches()
                || COMMITTED.matcher(text(Role.PRICING)).matches();
    }

    /** Google bills all hours on demand, and has the committed ones again in such a row. */
    boolean isCommitmentFee() {
        return format == BillFormat.GOOGLE
                && text(Role.TEXT).toLowerCase(Locale.ROOT).startsWith("commitment");
    }

    /** Whether its unit shows that it is for GPUs. */
    boolean countsGpus() {
        return text(Role.UNIT).toLowerCase(Locale.ROOT).contains("gpu");
    }

    private BigDecimal credits() {
        String text = text(Role.CREDITS);
        if (!text.startsWith("[") && !text.startsWith("{")) {
            return number(Role.CREDITS);
        }
        BigDecimal sum = BigDecimal.ZERO;
        for (Matcher credit = CREDIT.matcher(text); credit.find(); ) {
            sum = sum.add(parse(credit.group(1), place(Role.CREDITS)));
        }
        return sum;
    }

    /** The time used by all GPUs of an instance; null if the unit is no time. */
    BigDecimal gpuSeconds(GpuNames.Named named) {
        BigDecimal quantity = required(Role.QUANTITY, "the quantity");
        int unitPlace = unitPlaces.get(place(Role.QUANTITY));
        String unit = unitPlace < 0 ? "" : cell(unitPlace);
        if (unit.isEmpty() && format == BillFormat.GOOGLE && isInSeconds(place(Role.QUANTITY))) {
            throw table.fault("usage.amount needs the column usage.unit; or export usage.amount_in_pricing_units");
        }
        if (units.size() > MAX_REMEMBERED) {
            units.clear();
        }
        // Azure's "10 Hours" is the unit of its price list, and its quantity is in hours.
        return units.computeIfAbsent(unit, _ -> UsageUnit.of(unit, format != BillFormat.AZURE))
                .map(known -> quantity.multiply(
                                BigDecimal.valueOf(known.seconds() * (known.isPerGpu() ? 1 : named.gpus())))
                        .divide(BigDecimal.valueOf(known.isPerGpu() ? 1 : named.sharedBy()), MathContext.DECIMAL128))
                .orElse(null);
    }

    /** BigQuery's plain amount may be in seconds. The cost table, which has days and no times, gives it in hours. */
    private boolean isInSeconds(int quantityPlace) {
        return text(Role.START).contains(":")
                && !table.header().get(quantityPlace).toLowerCase(Locale.ROOT).contains("pricing");
    }

    private BigDecimal required(Role role, String name) {
        if (place(role) < 0) {
            throw table.fault(name + " is missing in a charge for GPUs");
        }
        return number(role);
    }

    private BigDecimal number(Role role) {
        int place = place(role);
        return place < 0 ? BigDecimal.ZERO : parse(cells[place], place);
    }

    private BigDecimal parse(String text, int place) {
        String column = table.header().get(place);
        try {
            BigDecimal number = new BigDecimal(decimals.plain(ungrouped(text)));
            if (Math.abs((long) number.scale()) > MAX_DIGITS || number.precision() > MAX_DIGITS) {
                throw table.fault(column + " has more than " + MAX_DIGITS + " digits");
            }
            return number;
        } catch (IllegalArgumentException _) {
            throw table.fault(column + " " + Decimals.refusalOfCell(text));
        }
    }

    /** The table gives both readings of 5,952. It is thousands if an amount in this or an earlier row has the file's decimal sign. */
    private String ungrouped(String text) {
        Matcher readings = TWO_READINGS.matcher(text);
        hasDecimals = hasDecimals
                || Stream.of(Role.COST, Role.QUANTITY)
                        .flatMapToInt(role -> IntStream.of(places(role)))
                        .anyMatch(place -> cells[place].matches("-?\\d+\\.\\d+"));
        return hasDecimals && readings.matches() ? readings.group(1) : text;
    }

    /** Whether it is for the use of anything, GPU or not. */
    boolean isUsage() {
        String kind = chargeType();
        return !isOneOff() && (kind.isEmpty() || kind.endsWith("usage") || "regular".equals(kind));
    }

    /** The end of its commitment, which Calx writes in the description; empty if it is not stated. */
    String committedUntil() {
        for (int place : places(Role.TEXT)) {
            Matcher until = FIXED_UNTIL.matcher(cells[place]);
            if (until.find()) {
                return until.group(1);
            }
        }
        return text(Role.COMMITTED_UNTIL);
    }
}
