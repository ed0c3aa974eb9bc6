package org.calx.grid.money.journal;

import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.calx.service.money.journal.Leg;
import org.jspecify.annotations.NullMarked;

/** Derives charges and earnings from an entry's legs and terms alone. Posting, the audit and its repair all use it. */
@NullMarked
final class EntryBill {
    private static final int AMOUNT_COLUMN = 11;
    private static final String KEPT_TAX = "VAT kept back";
    private static final String OUTAGE_HOURS = "Hours during an outage of the venue";

    /** The credit for each cancelled share, and last the sum of the entry's charges and credits. */
    final List<Long> chargedMicros = new ArrayList<>();

    final Map<Item, Long> earnedMicros = new LinkedHashMap<>();

    /** Each commission is taxed by itself. */
    final List<Map.Entry<Item, Long>> commissionsMicros = new ArrayList<>();

    private final Terms terms;

    /** A line of an account's payout statement, or of its invoice for commission, or a month of its earnings. */
    record Item(int accountId, String text) {}

    /**
     * What the journal stores beside an entry's legs. It has no personal data.
     *
     * @param usageMonth the earlier month in which all of its usage ran; otherwise empty
     * @param charges by their index in {@code chargedMicros}: the other columns of {@code charge}, then the tax and its rate
     */
    record Terms(
            GridEntryType type,
            long dealNumber,
            long bookedS,
            String usageMonth,
            List<Share> shares,
            Map<Integer, List<Object>> charges) {}

    /**
     * The part of a flow that the legs from one index up to another pay, from the cash of its payer or of a guarantor.
     *
     * @param cancelledMicros what a credit takes off the papers again; all of the share if it has no leg
     */
    record Share(Flow flow, Posting.Part part, int sourceId, int toId, int fromLeg, int toLeg, long cancelledMicros) {}

    EntryBill(Terms terms, List<Leg> legs) {
        this.terms = terms;
        for (Share share : terms.shares()) {
            if (share.cancelledMicros() != 0) {
                chargedMicros.add(
                        addFlow(share.flow().reversed(), Statements.RENT, Statements.RENT, share.cancelledMicros()));
            }
        }
        long billedMicros = 0;
        for (Share share : terms.shares()) {
            List<Leg> own = legs.subList(share.fromLeg(), share.toLeg());
            long micros = own.isEmpty()
                    ? share.cancelledMicros()
                    : own.stream().mapToLong(Leg::micros).sum();
            billedMicros += share.flow().booking() == Flow.Booking.NONE ? 0 : addShare(share, micros);
        }
        chargedMicros.add(billedMicros);
        earnedMicros.values().removeIf(micros -> micros == 0);
    }

    /** Returns one of the terms' charges with its amount. */
    List<Object> row(int index) {
        List<Object> row = new ArrayList<>(terms.charges().get(index));
        row.add(AMOUNT_COLUMN, chargedMicros.get(index));
        return row;
    }

    /** Earnings count in the UTC month of their posting. */
    Item month(Item item) {
        YearMonth month = YearMonth.from(Instant.ofEpochSecond(terms.bookedS()).atOffset(ZoneOffset.UTC));
        return new Item(item.accountId, month.toString());
    }

    /** The payee earns the whole share, and then passes on the part that goes to another. Returns what the buyer is charged. */
    private long addShare(Share share, long micros) {
        Flow flow = share.flow();
        long number = terms.dealNumber();
        String text = terms.type() == GridEntryType.DEPOSIT_PAYOUT
                ? "Deposit for the sold rent of contract: " + number
                : Statements.RENT;
        long billedMicros = addFlow(flow, text, dated(Statements.RENT_OF_MONTH, text), micros);
        switch (share.part()) {
            case SOLD_RENT -> shift(flow.payeeId(), share.toId(), Statements.RENT, micros);
            case TAX -> add(flow.payeeId(), KEPT_TAX, -micros);
            case COMMISSION, RETURNED_TAX, OUTAGE -> {
                add(flow.payeeId(), dated(Statements.COMMISSION_OF_MONTH, Statements.COMMISSION), -micros);
                add(flow.payeeId(), KEPT_TAX, share.part() == Posting.Part.RETURNED_TAX ? micros : 0);
                add(flow.payeeId(), OUTAGE_HOURS, share.part() == Posting.Part.OUTAGE ? micros : 0);
                String invoiced = dated(Statements.COMMISSION_OF_MONTH, Statements.INVOICED_COMMISSION);
                commissionsMicros.add(Map.entry(new Item(flow.payeeId(), invoiced), micros));
            }
            // The finance service collects this part, and has it on its own statements.
            case TITLES ->
                shift(share.toId(), flow.payerId(), "Claimed from the titles of contract: " + number, micros);
            default -> {
                // The payee keeps it.
            }
        }
        shift(share.sourceId(), flow.payerId(), "Guarantee for contract: " + number, micros);
        return billedMicros;
    }

    private String dated(String prefix, String undated) {
        return terms.usageMonth().isEmpty() ? undated : prefix + terms.usageMonth();
    }

    /** Returns what the buyer is charged; negative for a credit. */
    private long addFlow(Flow flow, String payerText, String payeeText, long micros) {
        if (flow.booking() == Flow.Booking.VENUE_SALE) {
            return micros;
        }
        boolean buyerPays = flow.booking() == Flow.Booking.CHARGE;
        boolean buyerGets = flow.booking() == Flow.Booking.CREDIT;
        add(flow.payeeId(), payeeText, buyerGets ? 0 : micros);
        add(flow.payerId(), payerText, buyerPays ? 0 : -micros);
        return buyerPays ? micros : buyerGets ? -micros : 0;
    }

    /** Shows on both statements what one account pays for another, so that each one's papers add up to its cash. */
    private void shift(int fromId, int toId, String text, long micros) {
        add(fromId, text, -micros);
        add(toId, text, micros);
    }

    private void add(int accountId, String text, long micros) {
        earnedMicros.merge(new Item(accountId, text), micros, Math::addExact);
    }
}
