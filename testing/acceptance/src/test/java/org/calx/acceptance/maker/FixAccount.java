package org.calx.acceptance.maker;

import static org.calx.acceptance.maker.FixMarketData.message;
import static org.calx.acceptance.maker.FixMarketData.price;

import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.calx.acceptance.maker.FixMarketData.Listing;
import org.calx.model.Side;
import quickfix.Group;
import quickfix.Message;

/** What the participant of a {@link FixExchange} has traded and holds, and how that is told. */
final class FixAccount {
    private final List<Listing> listings;
    private final long[] held;
    private final List<Message> trades = new ArrayList<>();

    FixAccount(List<Listing> listings) {
        this.listings = listings;
        held = new long[listings.size()];
    }

    List<Long> held() {
        return Arrays.stream(held).boxed().toList();
    }

    /** The report has both sides, the other's first. */
    void trade(int number, Side side, long ticks, long lots) {
        held[number] += side.sign() * lots;
        Message report = message("AE");
        report.setString(571, "t" + trades.size());
        report.setString(55, listings.get(number).symbol());
        report.setString(32, Long.toString(lots));
        report.setString(31, price(ticks));
        report.setUtcTimeStamp(60, LocalDateTime.now(ZoneOffset.UTC), true);
        for (Side each : List.of(side.opposite(), side)) {
            Group party = new Group(552, 54, new int[] {54, 1, 0});
            party.setString(54, each == Side.BUY ? "1" : "2");
            party.setString(1, each == side ? "7" : "8");
            report.addGroup(party);
        }
        trades.add(report);
    }

    List<Message> positions(String requestId) {
        List<Message> reports = new ArrayList<>();
        for (int i = 0; i < held.length; i++) {
            Message report = message("AP");
            report.setString(710, requestId);
            report.setString(727, Integer.toString(held.length));
            report.setString(55, listings.get(i).symbol());
            Group position = new Group(702, 703, new int[] {703, 704, 705, 0});
            position.setString(703, "FIN");
            position.setString(held[i] < 0 ? 705 : 704, Long.toString(Math.abs(held[i])));
            report.addGroup(position);
            reports.add(report);
        }
        return reports;
    }

    /** The acknowledgement, then all trades. */
    List<Message> trades(String requestId) {
        Message acknowledgement = message("AQ");
        acknowledgement.setString(749, "0");
        List<Message> answers = new ArrayList<>(List.of(acknowledgement));
        answers.addAll(trades);
        for (Message answer : answers) {
            answer.setString(568, requestId);
            answer.setString(748, Integer.toString(trades.size()));
        }
        return answers;
    }
}
