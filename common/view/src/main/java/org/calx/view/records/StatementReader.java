package org.calx.view.records;

import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.calx.api.event.EventReader;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.PositionEffect;
import org.calx.view.AccountView;
import org.calx.view.Changes;
import org.calx.view.Detail;
import org.calx.view.MarketView;
import org.calx.view.ProductView;
import org.calx.view.Transaction;
import org.calx.view.TransactionRows;
import org.calx.view.VenueMirror;
import org.calx.view.internal.HeldCash;
import org.calx.view.internal.HeldMoney;

/**
 * Makes an account's statement of a business date, or those of all, out of a venue's events: from its opening, or from a state image on.
 *
 * <p>A transaction belongs to the business date that it counts for, so a market that closes later than others puts nothing into
 * their next day. The balance before the date is the last one less all that came from the date on.
 */
public final class StatementReader implements EventReader, AutoCloseable {
    /** The max number of an account's transactions on a date, unless its lines are {@linkplain #streamLines streamed}. */
    public static final int MAX_TRANSACTIONS = 2_000_000;

    private static final int MOST_NAMED = 12;

    private final VenueMirror venue = new VenueMirror(Detail.ACCOUNTS);
    private final String wanted;
    private final int wantedId;
    private final int day;
    private final int firstOfMonth;
    private final BusinessDays days;
    private final Map<ProductView, Long> indexMicros = new HashMap<>();
    private final Map<Integer, AccountDay> accounts = new HashMap<>();
    private final Spill spill = new Spill();
    private final TransactionRows codec = new TransactionRows();
    private final HeldMoves heldMoves;
    private final SetAsideMoves setAside;
    private long lastSequence;
    private long imageAfter;
    private long monthAfter;
    private long dayAfter;
    private MonthTotals earlier;
    private boolean isStreamed;

    /**
     * Begins.
     *
     * @param account its number or its name; null for all accounts
     * @param day the date, days since 1970-01-01
     */
    public StatementReader(String account, int day) {
        wanted = account;
        wantedId = account != null && account.matches("[0-9]{1,9}") ? Integer.parseInt(account) : 0;
        this.day = day;
        firstOfMonth = (int) LocalDate.ofEpochDay(day).withDayOfMonth(1).toEpochDay();
        days = new BusinessDays(day, firstOfMonth);
        heldMoves = new HeldMoves(
                venue,
                day,
                id -> venue.accounts().find(id).filter(this::isWanted).isPresent());
        setAside = new SetAsideMoves(venue, day);
        venue.setListener(this::onChanges);
    }

    /**
     * A reader of all accounts that needs only the events after {@link #neededAfter}.
     *
     * @param totals the {@link #monthTotals} of an earlier date
     * @param lastEvent the last that is recorded
     * @return empty if the totals count a later event, as in a restored venue
     * @throws IllegalArgumentException if the totals are malformed or not of an earlier date
     */
    public static Optional<StatementReader> continuing(List<String> totals, int day, long lastEvent) {
        StatementReader reader = new StatementReader(null, day);
        reader.earlier = MonthTotals.parse(totals);
        if (reader.earlier.day() >= day) {
            throw new IllegalArgumentException("the totals are not of an earlier date");
        }
        if (reader.earlier.day() >= reader.firstOfMonth) {
            reader.days.carry(reader.earlier);
        }
        return Optional.of(reader).filter(_ -> reader.earlier.lastEvent() <= lastEvent);
    }

    /**
     * Keeps transactions in a temporary file instead of the heap, until {@link #close}. Reading and finishing then throw
     * {@link java.io.UncheckedIOException} if the file fails.
     *
     * @param folder is made when it is needed
     */
    public void spillTo(Path folder) {
        spill.useFolder(folder);
    }

    /** Makes statements whose lines are not in the heap. They must be read in order, and before the next event or {@link #close}. */
    public void streamLines() {
        isStreamed = true;
    }

    /** Frees the file of {@link #spillTo}, after which no more events can be read and no more statements made. */
    @Override
    public void close() {
        spill.close();
    }

    /** The event after which it must read; 0 unless it is {@link #continuing}. */
    public long neededAfter() {
        return earlier == null ? 0 : earlier.imageAfter();
    }

    /** All accounts' results of the month up to the date, as lines of text for {@link #continuing}. Ask after {@link #finishAll}. */
    public List<String> monthTotals() {
        Map<Integer, Map<Integer, long[]>> sums = new TreeMap<>();
        accounts.forEach((id, account) -> sums.put(id, account.monthSums()));
        return new MonthTotals(day, days.monthFrom(), lastSequence, dayAfter, sums).lines();
    }

    /** The first day, days since 1970-01-01, from which on it needs to know what has been: the first of the date's month. */
    public int firstDay() {
        return firstOfMonth;
    }

    @Override
    public void onEvent(long sequence, long timestampNs, boolean lastOfCommand, ExchangeEvent event) {
        heldMoves.onEvent(sequence, timestampNs, event);
        setAside.onEvent(timestampNs, event);
        venue.onEvent(sequence, timestampNs, lastOfCommand, event);
        lastSequence = sequence;
        if (event instanceof ExchangeEvent.PositionEffectSet order && order.effect() == PositionEffect.CLOSE_TODAY) {
            venue.accounts().find(order.accountId()).filter(this::isWanted).ifPresent(account -> of(account)
                    .details
                    .closeTodayOrderIds()
                    .add(order.orderId()));
        } else if (event instanceof ExchangeEvent.ImageBegin) {
            imageAfter = sequence - 1;
        } else if (event instanceof ExchangeEvent.ImageEnd) {
            monthAfter = isBefore(firstOfMonth) ? imageAfter : monthAfter;
            dayAfter = isBefore(day) ? imageAfter : dayAfter;
        }
    }

    private boolean isBefore(int date) {
        return venue.listings().markets().stream().allMatch(market -> market.businessDay() < date);
    }

    /** The events after this number are enough for every statement of the date's month; 0 if it has read no state image before the month. */
    public long monthAfter() {
        return monthAfter;
    }

    private void onChanges(Changes changes) {
        for (Transaction transaction : changes.transactions()) {
            if (isWanted(transaction.account)) {
                of(transaction.account).add(transaction);
            }
        }
        if (changes.venue()) {
            days.follow(venue, this::endDay);
        }
    }

    private boolean isWanted(AccountView account) {
        return wanted == null || account.accountId == wantedId || account.name.equals(wanted);
    }

    /** Notes positions and indices as they are while the market leaves the date. */
    private void endDay(MarketView market) {
        for (ProductView product : venue.listings().products()) {
            if (product.market == market) {
                product.fixings
                        .last()
                        .ifPresent(
                                last -> indexMicros.put(product, last.fixing().priceMicros()));
            }
        }
        for (AccountView account : venue.accounts().all()) {
            if (isWanted(account)) {
                of(account).hold(market);
            }
        }
    }

    /**
     * The statement, after the last event.
     *
     * @throws StatementException if there is no such account, or the date was no business date or is not whole
     */
    public Statement finish() {
        days.check();
        AccountView account = account();
        boolean hasEnded = endOpenDays();
        return of(account).statement(hasEnded, indexMicros, isStreamed);
    }

    /**
     * The statements of all wanted accounts by their numbers, after the last event.
     *
     * @throws StatementException if the date was no business date or is not whole
     */
    public List<Statement> finishAll() {
        List<Statement> statements = new ArrayList<>();
        finishEach(statements::add);
        return List.copyOf(statements);
    }

    /**
     * Like {@link #finishAll}, but holds only one statement at a time.
     *
     * @throws StatementException if the date was no business date or is not whole
     */
    public void finishEach(Consumer<Statement> action) {
        days.check();
        boolean hasEnded = endOpenDays();
        for (AccountView account : venue.accounts().all()) {
            if (isWanted(account)) {
                action.accept(of(account).statement(hasEnded, indexMicros, isStreamed));
            }
        }
    }

    /** What belongs to a statement that {@link #finish} or {@link #finishAll} has returned. */
    public ClearingDetails details(Statement statement) {
        return of(statement.account()).details;
    }

    /** The money outside the cash of a statement that {@link #finish} or {@link #finishAll} has returned. */
    public HeldMoney heldMoney(Statement statement) {
        int accountId = statement.account().accountId;
        List<HeldCash> parts = new ArrayList<>(heldMoves.of(accountId));
        parts.addAll(setAside.of(accountId));
        return new HeldMoney(
                List.copyOf(parts),
                heldMoves.moves(accountId),
                Map.of(),
                Map.copyOf(of(statement.account()).initialMarginMicros));
    }

    /** Whether the events have begun before the date's month or the earlier totals' end, so that earlier ones would change nothing. */
    public boolean knowsMonth() {
        return venue.isReady()
                && days.isWhole(earlier == null ? firstOfMonth : Math.max(firstOfMonth, earlier.day() + 1));
    }

    /** Whether it is certain by now that the events have begun too late for {@link #knowsMonth}. */
    public boolean lacksMonth() {
        return venue.isReady() && !knowsMonth();
    }

    /** The business date before the wanted one, days since 1970-01-01; empty if the events have told none. */
    public Optional<Integer> dayBefore() {
        return days.before();
    }

    /** Number of the last event that it has read. */
    public long lastSequence() {
        return lastSequence;
    }

    /** Ends the date as it stands in markets that are still at it. @return whether there was none */
    private boolean endOpenDays() {
        List<MarketView> open = venue.listings().markets().stream()
                .filter(market -> market.businessDay() <= day)
                .toList();
        open.forEach(this::endDay);
        return open.isEmpty();
    }

    private AccountDay of(AccountView account) {
        return accounts.computeIfAbsent(
                account.accountId, _ -> new AccountDay(account, day, days, venue.listings(), spill, codec));
    }

    private AccountView account() {
        List<AccountView> found =
                venue.accounts().all().stream().filter(this::isWanted).toList();
        if (found.size() == 1) {
            return found.getFirst();
        }
        List<AccountView> others =
                found.isEmpty() ? List.copyOf(venue.accounts().all()) : found;
        String names = others.stream()
                .limit(MOST_NAMED)
                .map(account -> account.accountId + " " + account.name)
                .collect(Collectors.joining(", "));
        String rest = others.size() > MOST_NAMED ? " and " + (others.size() - MOST_NAMED) + " more" : "";
        throw new StatementException((found.isEmpty() ? "there is no account " : "there are several accounts ") + wanted
                + "; " + (others.isEmpty() ? "there is none at all" : "there are " + names + rest));
    }
}
