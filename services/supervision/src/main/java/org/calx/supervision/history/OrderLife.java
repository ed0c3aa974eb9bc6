package org.calx.supervision.history;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.calx.model.Side;
import org.calx.service.method.Field;
import org.calx.service.store.Transaction;
import org.calx.supervision.audit.AuditLog;
import org.calx.supervision.market.Book;
import org.calx.supervision.market.Conduct;
import org.calx.supervision.market.Market;

/** An order's whole life, each event with the book as its command left it. It is worked out in steps. */
public final class OrderLife {
    private static final int LEVELS = 10;
    private static final int MAX_MOMENTS = 2_000;
    /** Enough to reach the end of the order's last command. */
    private static final int TAIL_ENTRIES = 20_000;

    /** A price level. */
    public record Level(
            @Field("The price.") BigDecimal price,
            @Field(value = "What is shown.", unit = "lots") long lots,

            @Field(value = "The part of the order's control group.", unit = "lots")
            long groupLots) {}

    /** One event of the order. */
    public record Moment(
            @Field("The known dimensions.") Map<String, String> record,
            @Field("The best bids afterwards.") List<Level> bids,
            @Field("The best asks afterwards.") List<Level> asks) {}

    private final List<Moment> moments = new ArrayList<>();
    private final Replay replay;
    private final OrderRecorder recorder;
    private final long lastLeaf;
    private boolean done;

    /** @param entries those of the order; not empty */
    public OrderLife(Transaction transaction, long orderId, List<AuditLog.Logged> entries, Parties parties) {
        lastLeaf = entries.getLast().leaf();
        replay = Replay.around(
                transaction, entries.getFirst().leaf(), Math.min(AuditLog.size(transaction), lastLeaf + TAIL_ENTRIES));
        Market market = replay.market(new Conduct() {});
        recorder = new OrderRecorder(market, parties, id -> id == orderId, id -> entries, record -> {
            Book book = market.book(Integer.parseInt(record.get(Dimension.BOOK)));
            int group = Integer.parseInt(record.get(Dimension.CONTROL_GROUP));
            Map<String, String> named = new LinkedHashMap<>();
            record.forEach((dimension, value) -> named.put(dimension.key(), value));
            if (moments.size() == MAX_MOMENTS) {
                moments.remove(MAX_MOMENTS / 2);
            }
            moments.add(new Moment(named, levels(book, Side.BUY, group), levels(book, Side.SELL, group)));
        });
    }

    /** Does a slice of the work. @return whether more is to do */
    public boolean advance(Transaction transaction) {
        boolean more = replay.advance(transaction, step -> {
            if (!done) {
                recorder.accept(step);
                done = step.endsCommand() && step.logged().leaf() > lastLeaf;
            }
        });
        return more && !done;
    }

    /** The events so far, oldest first; of more than 2,000 the first and the last 1,000. */
    public List<Moment> moments() {
        return moments;
    }

    private static List<Level> levels(Book book, Side side, int group) {
        return book == null
                ? List.of()
                : book.levels(side).entrySet().stream()
                        .limit(LEVELS)
                        .map(level -> new Level(
                                book.price(level.getKey()),
                                level.getValue().stream()
                                        .mapToLong(order -> order.shownLots)
                                        .sum(),
                                level.getValue().stream()
                                        .filter(order -> order.groupId == group)
                                        .mapToLong(order -> order.shownLots)
                                        .sum()))
                        .toList();
    }
}
