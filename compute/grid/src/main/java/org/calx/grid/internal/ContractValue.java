package org.calx.grid.internal;

import java.math.BigInteger;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.calx.grid.internal.ContractApi.ContractSide;
import org.calx.grid.internal.FirmContract.Month;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Grid;
import org.calx.model.InstrumentKind;

/** What a firm contract is worth on today's curve. Changes nothing. */
public final class ContractValue {
    private static final long DAY_S = 24 * Amounts.HOUR_S;
    private static final long MIN_PRICE_MICROS = 10_000;

    private final FirmContract contract;
    private final long nowS;
    private final NavigableMap<YearMonth, Long> curveMicros = new TreeMap<>();

    /** Reads the curve: the last fixing for this month, and the marks of month futures for later ones. */
    public ContractValue(Grid grid, FirmContract contract) {
        this.contract = contract;
        nowS = grid.nowS();
        var listings = grid.runtime.venue().listings();
        grid.runtime
                .underlyings()
                .product(listings, contract.model, grid.settings.currency())
                .ifPresent(product -> {
                    for (var future : listings.live()) {
                        if (future.product == product
                                && future.spec.kind() == InstrumentKind.MONTH_FUTURE
                                && future.deliveryTerms() == null
                                && future.isWholeMonth()) {
                            curveMicros.put(monthOf(future.spec.firstFixingDay() * DAY_S), future.markMicros());
                        }
                    }
                    // The running month's future averages days that are past, and no hour can be rented at that.
                    product.fixings
                            .last()
                            .ifPresent(last ->
                                    curveMicros.put(monthOf(nowS), last.fixing().priceMicros()));
                });
    }

    private static YearMonth monthOf(long timeS) {
        return YearMonth.from(LocalDate.ofEpochDay(timeS / DAY_S));
    }

    /** What unit-seconds cost at an hourly price of either sign, rounded towards 0. */
    public static long valueMicros(long priceMicros, long unitS) {
        return BigInteger.valueOf(priceMicros)
                .multiply(BigInteger.valueOf(unitS))
                .divide(BigInteger.valueOf(Amounts.HOUR_S))
                .longValueExact();
    }

    /** Whether the model has a fixing or a future. */
    public boolean hasCurve() {
        return !curveMicros.isEmpty();
    }

    /** The price of the calendar month in the middle of what is left; beyond the curve's ends, the nearest one. */
    private long curveMicros(Month month) {
        YearMonth middle = monthOf(Math.max(nowS, (Math.max(nowS, month.startS) + month.endS) / 2));
        return Optional.ofNullable(curveMicros.floorEntry(middle))
                .map(Map.Entry::getValue)
                .orElseGet(() -> curveMicros.firstEntry().getValue());
    }

    /** What a fixed price is above the curve's mean over the term; empty without a curve. */
    public Optional<Long> basisMicros() {
        if (!hasCurve()) {
            return Optional.empty();
        }
        long weighted = 0;
        long hours = 0;
        for (Month month : contract.months) {
            long length = (month.endS - month.startS) / Amounts.HOUR_S;
            weighted += curveMicros(month) * length;
            hours += length;
        }
        return Optional.of(contract.priceMicros - weighted / hours);
    }

    /** Whether a replacement price is known. */
    public boolean isPriced() {
        return hasCurve() && contract.basisMicros != null;
    }

    /** What an hour of a month would cost today. Without a curve that is its own price, or the first month's. */
    public long replacementMicros(Month month) {
        return isPriced()
                ? Math.max(MIN_PRICE_MICROS, curveMicros(month) + contract.basisMicros)
                : Objects.requireNonNullElse(month.priceMicros, contract.months.getFirst().priceMicros);
    }

    /** The price of an hour; at the index, an estimate until the month is due. */
    public long priceMicros(Month month) {
        return month.priceMicros == null ? replacementMicros(month) : month.priceMicros;
    }

    /** A month's whole rent. */
    public long rentMicros(Month month) {
        return Amounts.valueMicros(priceMicros(month), contract.gpus, month.endS - month.startS);
    }

    /** The whole rent of some months. */
    public long rentMicros(Predicate<Month> which) {
        return contract.months.stream()
                .filter(which)
                .mapToLong(this::rentMicros)
                .sum();
    }

    /** What the buyer would pay more for the coming hours of some months at the replacement price; negative if less. */
    public long riseMicros(Predicate<Month> which) {
        return contract.months.stream()
                .filter(which)
                .mapToLong(month -> valueMicros(
                        replacementMicros(month) - priceMicros(month),
                        contract.gpus * Math.max(0, month.endS - Math.max(nowS, month.startS))))
                .sum();
    }

    /** The deposit: a share of the unpaid rent for the buyer, and for the provider of the months that may still earn credits. */
    public long depositMicros(ContractSide side) {
        return rentMicros(atRisk(side)) / 100 * contract.party(side).depositPercent;
    }

    /** The deposit, plus what the other party would lose if this one defaulted now. */
    public long requiredMicros(ContractSide side) {
        long riseMicros = riseMicros(atRisk(side));
        return !contract.isSecured() || contract.isClosed
                ? 0
                : depositMicros(side) + Math.max(0, side == ContractSide.BUYER ? -riseMicros : riseMicros);
    }

    private Predicate<Month> atRisk(ContractSide side) {
        return side == ContractSide.BUYER
                ? Month::isUnpaid
                : month -> month.cancelledBy == null && month.endS + FirmContract.LEAD_S > nowS;
    }

    /** What a party should let the service hold: its missing security, calls up to the remaining rent, and the buyer's rent itself. */
    public long allowanceMicros(ContractSide side) {
        long missingMicros =
                Math.max(0, requiredMicros(side) - contract.party(side).securityMicros());
        return !contract.isSecured() || contract.isClosed
                ? 0
                : missingMicros + rentMicros(atRisk(side)) * (side == ContractSide.BUYER ? 2 : 1);
    }

    /** What an account should let the service hold for all its contracts. */
    public static long allowanceMicros(Grid grid, int accountId) {
        return grid.contracts.open().stream()
                .filter(each -> Stream.of(each.buyer, each.provider).anyMatch(party -> party.accountId == accountId))
                .mapToLong(each -> new ContractValue(grid, each).allowanceMicros(each.sideOf(accountId)))
                .sum();
    }
}
