package org.calx.maker.port;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.calx.maker.OwedQuotes;
import org.calx.maker.Picture;
import org.calx.maker.Picture.Month;
import org.calx.maker.Picture.Owed;
import org.calx.model.MakerDuty;
import org.calx.model.Side;
import org.calx.view.duty.DutyCount;
import org.calx.view.duty.SeriesCount;

/**
 * A port whose pictures say what is owed, by duties that the maker's file states and that it counts itself. It answers each request for quotes that
 * still stands as soon as two orders rest, in an option that is owed as soon as they are the quote that is owed.
 */
public final class DutyPort extends ForwardingPort {
    /** For how long a request stands if neither the venue nor a duty says so. */
    private static final long USUAL_LIFE_NS = TimeUnit.SECONDS.toNanos(10);

    private static final long MOST_LIFE_NS = TimeUnit.HOURS.toNanos(1);

    /** Each change between wide and narrow costs two messages an option, and venues count these. */
    private static final long REST_NS = TimeUnit.SECONDS.toNanos(10);

    /** A request that has not ended. */
    private static final class Standing {
        private final QuoteRequest request;
        private final long untilNs;
        private boolean isAnswered;

        private Standing(QuoteRequest request, long untilNs) {
            this.request = request;
            this.untilNs = untilNs;
        }
    }

    private final Map<String, MakerDuty> terms;
    private final Map<String, StatedDay> days = new TreeMap<>();
    private final Deque<Standing> standing = new ArrayDeque<>();
    private final OwedQuotes owed;
    private Set<Integer> pictured = Set.of();
    private boolean wasReady;
    private Long startNs;
    /** Since the first poll. */
    private long nowNs;

    /** @param terms duties in options, by product; of these account, product and tier mean nothing */
    public DutyPort(Port port, Map<String, MakerDuty> terms) {
        super(port);
        this.terms = Map.copyOf(terms);
        owed = new OwedQuotes(port, REST_NS);
    }

    /** How far the duties are kept since the business date or this port has begun, by product; as of the last poll that brought something. */
    public Map<String, DutyCount<?>> days() {
        return new TreeMap<>(days);
    }

    @Override
    public int poll(long clockNs) {
        if (startNs == null) {
            startNs = clockNs;
        }
        nowNs = clockNs - startNs;
        int work = port.poll(clockNs);
        if (work > 0 || wasReady != port.isReady()) {
            wasReady = port.isReady();
            look();
            port.requests().forEach(this::hear);
            answer();
        }
        return work;
    }

    private void look() {
        days.values().forEach(day -> day.look(nowNs, pictured));
        standing.removeIf(each -> each.untilNs <= nowNs);
    }

    private Optional<StatedDay.Series> series(int instrumentId) {
        return days.values().stream()
                .flatMap(day -> day.series().stream())
                .filter(each -> each.instrumentId() == instrumentId)
                .findFirst();
    }

    private void hear(QuoteRequest request) {
        int id = request.instrumentId();
        MakerDuty duty = terms.get(port.instrument(id).product());
        long untoldNs = duty == null ? USUAL_LIFE_NS : duty.answerNs();
        if (standing.size() == QuoteRequests.MOST) {
            standing.removeFirst();
        }
        standing.add(new Standing(
                request, nowNs + (request.lifeNs() == 0 ? untoldNs : Math.min(request.lifeNs(), MOST_LIFE_NS))));
        series(id).ifPresent(each -> each.request(nowNs));
        owed.ask(days.values(), id);
    }

    private void answer() {
        for (Standing each : standing) {
            if (!each.isAnswered && wasReady && isQuoted(each.request.instrumentId())) {
                each.isAnswered = true;
                port.answer(each.request);
            }
        }
    }

    private boolean isQuoted(int id) {
        return series(id)
                .map(SeriesCount::isQuoted)
                .orElseGet(() ->
                        quoted(id, Side.BUY).lots() > 0 && quoted(id, Side.SELL).lots() > 0);
    }

    @Override
    public boolean isAsked() {
        return owed.isAsked();
    }

    @Override
    public Picture take(long ageNs) {
        Picture picture = port.take(ageNs);
        pictured = picture.months().stream().map(Month::instrumentId).collect(Collectors.toSet());
        days.values().removeIf(day -> day.businessDay != picture.businessDay());
        terms.forEach((product, duty) -> days.computeIfAbsent(
                        product, _ -> new StatedDay(duty, product, picture.businessDay(), port))
                .choose(picture.months(), nowNs));
        look();
        Map<Integer, Owed> quotes = owed.take(days.values(), this::isRequested);
        // The file's spread counts base ticks, as a venue's does.
        quotes.replaceAll((id, quote) ->
                new Owed(quote.lots(), quote.spreadTicks() * port.instrument(id).baseTicks(), quote.spreadBps()));
        return OwedQuotes.within(picture, quotes);
    }

    private boolean isRequested(int instrumentId) {
        return standing.stream().anyMatch(each -> each.request.instrumentId() == instrumentId);
    }
}
