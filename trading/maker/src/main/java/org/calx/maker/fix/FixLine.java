package org.calx.maker.fix;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.calx.connect.fix.Fields;
import org.calx.connect.fix.MisfitException;
import org.calx.connect.fix.Outgoing;
import org.calx.connect.fix.Tag;
import org.calx.maker.EmergencyLine;
import org.calx.maker.Notices;
import org.calx.maker.VenueRefusal;
import org.calx.maker.fix.Questions.Question;
import org.calx.model.Side;

/** Cancels and asks at a venue that speaks FIX. */
final class FixLine implements EmergencyLine {
    private final FixDoor door;
    private final Journal journal;
    private final Market market;
    private final Questions questions;
    private Question before;
    private long lastId;

    FixLine(FixDoor door, List<String> products) {
        this.door = door;
        journal = new Journal(door.sequence().folder());
        market = new Market(products, journal, door.dialect(), new Notices());
        questions = new Questions(door, () -> Inquiry.id(journal.life(), ++lastId), this::count);
    }

    /** In the maker's own session the venue now sends what the maker has missed, and never again: the journal keeps it for the next start. */
    private void count(Fields message) {
        OrderId id = OrderId.of(message);
        if (id != null && message.is(Tag.MSG_TYPE, "8")) {
            try {
                market.count(null, id, message);
            } catch (MisfitException _) {
                // It is no reason to leave orders in the market.
            }
        }
    }

    @Override
    public void cancelAll() {
        questions.logOn();
        before = askForOrders();
        Question all = questions.ask(
                "OrderMassCancelRequest (q)", Outgoing.massCancel(), Tag.CL_ORD_ID, answers -> answers.getLast()
                        .is(Tag.MSG_TYPE, "r"));
        boolean isAccepted = all.isAnswered() && !all.answers().getLast().is(Tag.MASS_CANCEL_RESPONSE, "0");
        if (isAccepted && !before.isAnswered()) {
            // Its word is all there is.
            return;
        }
        if (!isAccepted && before.answers().isEmpty()) {
            throw new VenueRefusal("it rejects the mass cancel and reports no orders, so some may be left", null);
        }
        List<Fields> left = resting(askForOrders());
        if (!left.isEmpty()) {
            left.stream().map(this::cancel).toList().forEach(Question::isAnswered);
            left = resting(askForOrders());
        }
        if (!left.isEmpty()) {
            throw new VenueRefusal("it still reports " + left.size() + " after each was cancelled", null);
        }
    }

    private Question askForOrders() {
        return questions
                .ask(
                        "OrderMassStatusRequest (AF)",
                        Outgoing.massStatus(door.key().account()),
                        Tag.MASS_STATUS_REQ_ID,
                        reports -> isAll(reports.size(), reports.getLast(), Tag.TOT_NUM_REPORTS)
                                || reports.getLast().is(Tag.ORD_STATUS, "8")
                                        && !reports.getLast().has(Tag.TOT_NUM_REPORTS))
                .endingInSilence(reports -> hasNo(Tag.TOT_NUM_REPORTS, reports));
    }

    private static boolean hasNo(Tag total, List<Fields> answers) {
        return answers.stream().noneMatch(answer -> answer.has(total));
    }

    private static boolean isAll(long count, Fields last, Tag total) {
        return last.is(Tag.LAST_RPT_REQUESTED, "Y") || last.is(total, "0") || last.is(total, Long.toString(count));
    }

    private static List<Fields> resting(Question orders) {
        return orders.answers().stream()
                .filter(report -> !OwnOrders.ENDED.contains(report.text(Tag.ORD_STATUS)))
                .toList();
    }

    private Question cancel(Fields order) {
        Outgoing request = new Outgoing("F")
                .setIfAny(Tag.ORIG_CL_ORD_ID, order.text(Tag.CL_ORD_ID))
                .setIfAny(Tag.ACCOUNT, door.key().account())
                .setTime();
        for (Tag tag :
                List.of(Tag.ORDER_ID, Tag.SYMBOL, Tag.SECURITY_ID, Tag.SECURITY_ID_SOURCE, Tag.SIDE, Tag.ORDER_QTY)) {
            request.setIfAny(tag, order.text(tag));
        }
        return questions.ask("OrderCancelRequest (F)", request, Tag.CL_ORD_ID, answers -> !answers.getLast()
                .is(Tag.EXEC_TYPE, "6"));
    }

    @Override
    public Collection<Listed> listed() {
        Predicate<List<Fields>> isWhole = parts -> parts.getLast().has(Tag.LAST_FRAGMENT)
                ? parts.getLast().is(Tag.LAST_FRAGMENT, "Y")
                : rows(parts).size() >= parts.getLast().whole(Tag.TOT_NO_RELATED_SYM, 0);
        rows(questions
                        .ask("SecurityListRequest (x)", Outgoing.securityList(), Tag.SECURITY_REQ_ID, isWhole)
                        .answers())
                .forEach(market::list);
        return market.all();
    }

    private static List<Fields> rows(List<Fields> parts) {
        return parts.stream()
                .flatMap(part -> part.group(Tag.NO_RELATED_SYM).stream())
                .toList();
    }

    @Override
    public List<Order> cancelled() {
        return exactly(() -> resting(before).stream()
                .map(order -> new Order(
                        symbol(order),
                        side(order),
                        order.decimal(Tag.LEAVES_QTY),
                        order.has(Tag.PRICE) ? order.decimal(Tag.PRICE) : null))
                .toList());
    }

    @Override
    public Map<String, BigDecimal> positions() {
        if (!door.asksForPositions()) {
            throw new VenueRefusal("this venue is not asked for them", null);
        }
        Reports kind = new Reports("AP", Tag.TOTAL_NUM_POS_REPORTS, Tag.POS_REQ_RESULT, Set.of("", "0", "2"));
        List<Fields> reports =
                ask("RequestForPositions (AN)", Outgoing.positions(door.key().account()), Tag.POS_REQ_ID, kind);
        return exactly(() -> {
            market.clearPositions();
            reports.forEach(market::setPosition);
            Map<String, BigDecimal> held = new HashMap<>();
            market.all()
                    .forEach(each -> held.put(
                            each.symbol(), BigDecimal.valueOf(each.holding().lots())));
            return held;
        });
    }

    @Override
    public List<Fill> fills(Instant after) {
        Reports kind = new Reports("AE", Tag.TOT_NUM_TRADE_REPORTS, Tag.TRADE_REQUEST_RESULT, Set.of("", "0"));
        Outgoing request = new Outgoing("AD").set(Tag.TRADE_REQUEST_TYPE, "0");
        List<Fields> trades = ask("TradeCaptureReportRequest (AD)", request, Tag.TRADE_REQUEST_ID, kind);
        return exactly(() -> trades.stream()
                .flatMap(trade -> ownSides(trade).stream()
                        .map(own -> new Fill(
                                symbol(trade),
                                side(own),
                                trade.decimal(Tag.LAST_QTY),
                                trade.decimal(Tag.LAST_PX),
                                trade.time(Tag.TRANSACT_TIME))))
                .toList());
    }

    /** Those of the account; where the report names no accounts, or the maker has none, the first. */
    private List<Fields> ownSides(Fields trade) {
        List<Fields> sides = trade.group(Tag.NO_SIDES);
        String account = door.key().account();
        return account.isEmpty() || !trade.has(Tag.ACCOUNT)
                ? sides.stream().limit(1).toList()
                : sides.stream().filter(side -> side.is(Tag.ACCOUNT, account)).toList();
    }

    /** Answers that may follow an acknowledgement. @param total tells how many @param good values of {@code result} that are no refusal */
    private record Reports(String type, Tag total, Tag result, Set<String> good) {
        List<Fields> among(List<Fields> answers) {
            return answers.stream().filter(each -> each.is(Tag.MSG_TYPE, type)).toList();
        }

        boolean areWhole(List<Fields> answers) {
            Fields last = answers.getLast();
            int count = answers.size() - (answers.getFirst().is(Tag.MSG_TYPE, type) ? 0 : 1);
            return !last.is(result, "") && !last.is(result, "0") || isAll(count, last, total);
        }
    }

    private List<Fields> ask(String name, Outgoing request, Tag idTag, Reports kind) {
        List<Fields> answers = questions
                .ask(name, request, idTag, kind::areWhole)
                .endingInSilence(some -> !some.isEmpty() && hasNo(kind.total(), some))
                .answers();
        Fields last = answers.getLast();
        if (!kind.good().contains(last.text(kind.result()))) {
            throw new VenueRefusal(name + " was rejected: " + kind.result() + " is " + last.text(kind.result()), null);
        }
        return kind.among(answers);
    }

    private static <T> T exactly(Supplier<T> reading) {
        try {
            return reading.get();
        } catch (MisfitException e) {
            throw new VenueRefusal(e.getMessage(), e);
        }
    }

    private String symbol(Fields about) {
        Listed listed = market.byName(about);
        return listed == null ? Listed.name(about) : listed.symbol();
    }

    private static Side side(Fields about) {
        return about.is(Tag.SIDE, "1") ? Side.BUY : Side.SELL;
    }

    @Override
    public void close() {
        questions.close();
        journal.close();
    }
}
