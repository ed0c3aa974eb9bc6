package org.calx.maker.page;

import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.calx.maker.DayProfit;
import org.calx.maker.Decision;
import org.calx.maker.DecisionLog;
import org.calx.maker.Desk;
import org.calx.maker.FlowSettings;
import org.calx.maker.Limit;
import org.calx.maker.Maker;
import org.calx.maker.MakerSettings;
import org.calx.maker.Parameters;
import org.calx.maker.Rule;
import org.calx.maker.VenueDoor;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Between the thread of a maker at one venue and those of its trader's page: what is shown, and what is set. The maker's thread never waits here. */
public final class TraderDesk {
    private static final int MOST_DAYS = 30;
    private static final int MOST_NOTICES = 100;
    private static final int MOST_TRADES = 200;

    private record Notice(long timeMs, String text) {}

    private final Optional<VenueDoor> elsewhere;
    private final List<Rule> rules;
    private final Supplier<Map<String, Object>> status;
    private final Consumer<String> printer;
    private final AtomicBoolean isAsked = new AtomicBoolean();
    private final Deque<DayProfit> days = new ConcurrentLinkedDeque<>();
    private final Deque<Notice> notices = new ConcurrentLinkedDeque<>();
    private final OwnTrades ownTrades = new OwnTrades();
    private final Deque<OwnTrades.Trade> trades = new ConcurrentLinkedDeque<>();
    private volatile MakerSettings settings;
    private volatile List<DutyState> duties = List.of();
    private volatile Desk desk;
    private volatile long shownNs = System.nanoTime();

    /**
     * One at which nothing was changed.
     *
     * @param elsewhere the venue, if it is not this exchange
     * @param status tells, to any thread, the maker's {@code state} in words and whatever else is to be shown of it
     * @param printer takes each line that is for people
     */
    public TraderDesk(
            MakerSettings settings,
            List<Rule> rules,
            Optional<VenueDoor> elsewhere,
            Supplier<Map<String, Object>> status,
            Consumer<String> printer) {
        this.settings = settings;
        this.rules = List.copyOf(rules);
        this.elsewhere = elsewhere;
        this.status = status;
        this.printer = printer;
    }

    /** As the trader wants them now: another object after each change. */
    public MakerSettings settings() {
        return settings;
    }

    /** Changes all of these parameters or none. @throws org.calx.maker.WrongParameter at a mistake */
    public synchronized void change(Map<String, String> changes) {
        MakerSettings changed = Parameters.change(settings, changes);
        elsewhere.ifPresent(door -> door.refuseUntold(changed, rules));
        settings = changed;
        changes.forEach((key, text) ->
                note(text.isBlank() ? "unset " + key : "set " + key + " = " + text.replaceAll("\\s+", " ")));
    }

    /**
     * Hands a maker what was set, and asks for its next picture if somebody has looked since the last call: nothing is computed for a page that nobody
     * has open. On the maker's thread, before it works.
     */
    public void attend(Maker maker) {
        MakerSettings wanted = settings;
        if (wanted != maker.settings()) {
            maker.change(wanted);
        }
        if (isAsked.get() && isAsked.getAndSet(false)) {
            maker.show(this::show);
        }
    }

    /** The log to give a new maker in place of this one, so that its trades are shown. On the maker's thread. */
    public DecisionLog watch(DecisionLog log) {
        ownTrades.beginAnew();
        return new WatchedLog(log, (picture, decisions) -> ownTrades
                .add(picture, decisions)
                .forEach(trade -> keep(trades, trade, MOST_TRADES)));
    }

    /** @param newDesk null when the maker has ceased to quote */
    public void show(Desk newDesk) {
        desk = newDesk;
        shownNs = System.nanoTime();
    }

    /** As they were set last. */
    public List<DutyState> duties() {
        return duties;
    }

    /** Takes what is owed today. */
    public void setDuties(List<DutyState> newDuties) {
        duties = newDuties;
    }

    /** Takes a decision that is for people. */
    public void tell(Decision told) {
        if (told instanceof Decision.DayEnded ended) {
            keep(days, ended.profit(), MOST_DAYS);
            printer.accept(told.text());
        } else {
            note(told.text());
        }
    }

    private void note(String text) {
        keep(notices, new Notice(System.currentTimeMillis(), text), MOST_NOTICES);
        printer.accept(text);
    }

    private static <T> void keep(Deque<T> newestFirst, T next, int most) {
        newestFirst.addFirst(next);
        if (newestFirst.size() > most) {
            newestFirst.pollLast();
        }
    }

    /** What the page shows, an object for each desk. Asks each maker for its next picture. @param desks by the names of their venues */
    public static JsonNode views(Map<String, TraderDesk> desks) {
        return JsonMapper.shared()
                .valueToTree(desks.entrySet().stream()
                        .map(each -> each.getValue().view(each.getKey()))
                        .toList());
    }

    private Map<String, Object> view(String venue) {
        isAsked.set(true);
        Map<String, Object> view = new LinkedHashMap<>(Map.of("venue", venue));
        view.putAll(status.get());
        view.put("ageMs", TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - shownNs));
        view.put("desk", desk);
        view.put(
                "untold",
                elsewhere.stream()
                        .flatMap(door -> door.untold().stream())
                        .map(Limit.Kind::word)
                        .toList());
        view.put("duties", duties);
        view.put("days", List.copyOf(days));
        view.put("trades", List.copyOf(trades));
        view.put("notices", List.copyOf(notices));
        Map<String, String> parameters = Parameters.of(settings);
        // The model is several kilobytes; its hash names it.
        parameters.remove(FlowSettings.MODEL);
        view.put("parameters", parameters);
        return view;
    }
}
