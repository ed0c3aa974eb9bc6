package org.calx.grid.money.journal;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.calx.grid.money.journal.PaymentCause.Purpose;
import org.calx.grid.state.parts.CardCredit;
import org.calx.grid.state.parts.CardCredit.Funding;
import org.calx.model.Currency;
import org.calx.service.account.PaymentPurpose;
import org.calx.service.money.journal.Entry;
import org.calx.service.money.journal.JournalStore;
import org.calx.service.money.journal.Leg;
import org.calx.service.money.journal.Period;
import org.calx.service.money.journal.Pocket;

/** Turns an entry's lines into legs, with the venue's card account in the place of a buyer who has paid by card. It books that card credit. */
final class EntryLegs {
    private static final Set<Posting.Part> NOT_COLLECTED =
            Set.of(Posting.Part.TITLES, Posting.Part.SET_OFF, Posting.Part.OUTAGE);

    private final Posting posting;
    private final CardCredit credit;
    private final JournalStore store;
    private final Currency currency;
    private final List<Leg> legs = new ArrayList<>();
    private final Map<Leg, PaymentPurpose> purposes = new HashMap<>();
    private final List<Leg> collectable = new ArrayList<>();
    private final List<EntryBill.Share> shares = new ArrayList<>();

    EntryLegs(Posting posting, CardCredit credit, JournalStore store, Currency currency) {
        this.posting = posting;
        this.credit = credit;
        this.store = store;
        this.currency = currency;
        for (Posting.Line line : posting.lines) {
            switch (line) {
                case Posting.Hold hold ->
                    legs.add(new Leg(
                            hold.purpose().word(),
                            Pocket.cash(hold.accountId()),
                            in(hold.accountId(), hold.to()),
                            hold.micros()));
                case Posting.Move move -> addMove(move);
                case Posting.Transfer transfer -> addShare(transfer);
            }
        }
    }

    /** Card money never passes between related accounts, so paying or owing may cancel some of a line. */
    private void addShare(Posting.Transfer line) {
        int fromLeg = entry().legs().size();
        long cancelledMicros = line.from() == null ? addDebt(line) : addPayment(line);
        int toLeg = entry().legs().size();
        int sourceId = line.from() == null ? line.flow().payerId() : line.from().accountId();
        if (line.flow().booking() != Flow.Booking.NONE || cancelledMicros != 0) {
            shares.add(new EntryBill.Share(
                    line.flow(), line.part(), sourceId, line.toAccountId(), fromLeg, toLeg, cancelledMicros));
        }
    }

    Entry entry() {
        return new Entry(posting.deal(), posting.type.word(), posting.period, currency, legs);
    }

    /** What the customers are shown for a leg's payment. */
    PaymentPurpose describe(Leg leg) {
        return purposes.get(leg);
    }

    /** The debts that the exchange must collect. */
    List<Leg> collectable() {
        return collectable;
    }

    /** What the legs mean for bills and earnings. */
    List<EntryBill.Share> shares() {
        return shares;
    }

    private void addMove(Posting.Move move) {
        Optional<Funding> card = credit.funding(
                PaymentCause.describe(move.purpose(), move.from().pocket().deal(), Period.NONE));
        long cardMicros = cardMicros(card, move.from(), move.micros());
        String purpose = move.purpose().word();
        card.map(Funding::payerId)
                .ifPresent(id -> legs.add(new Leg(purpose, in(id, move.from()), in(id, move.to()), cardMicros)));
        legs.add(new Leg(purpose, move.from().pocket(), move.to().pocket(), move.micros() - cardMicros));
    }

    /** Pays first from a pocket's card money. What another account pays to a buyer by card becomes card credit. Returns what is cancelled. */
    private long addPayment(Posting.Transfer line) {
        PaymentPurpose purpose = purposeOf(line);
        Optional<Funding> card = credit.funding(purpose);
        int payerId = line.from().accountId();
        int payeeId = line.toAccountId();
        long cardMicros = cardMicros(card, line.from(), line.micros());
        long cancelledMicros = 0;
        if (cardMicros > 0) {
            // A provider can turn out to be related after the hold. If it were paid, it could cash the card out.
            boolean isReturned = credit.isRelated(payerId, payeeId);
            int cardAccountId = card.get().payerId();
            credit.spend(card.get(), cardMicros, isReturned, purpose);
            add(line, in(cardAccountId, line.from()), Pocket.cash(isReturned ? cardAccountId : payeeId), cardMicros);
            cancelledMicros = isReturned && payerId != payeeId ? cardMicros : 0;
        }
        long cashMicros = line.micros() - cardMicros;
        Optional<Funding> payeesCard =
                card.filter(found -> cashMicros > 0 && payerId != payeeId && found.accountId() == payeeId);
        payeesCard.ifPresent(found -> credit.receive(found, cashMicros, purpose));
        add(
                line,
                line.from().pocket(),
                Pocket.cash(payeesCard.map(Funding::payerId).orElse(payeeId)),
                cashMicros);
        return cancelledMicros;
    }

    /** A buyer by card repays from its credit, into which the money went. Returns what is cancelled. */
    private long addDebt(Posting.Transfer line) {
        int debtorId = line.flow().payerId();
        int creditorId = line.toAccountId();
        if (debtorId == creditorId || NOT_COLLECTED.contains(line.part())) {
            add(line, Pocket.owed(debtorId), Pocket.owed(creditorId), line.micros());
            return 0;
        }
        PaymentPurpose purpose = purposeOf(line);
        Optional<Funding> card = credit.funding(purpose);
        if (card.filter(found -> found.accountId() == creditorId).isPresent()
                && credit.isRelated(debtorId, creditorId)) {
            // The buyer has this money back already.
            return line.micros();
        }
        Optional<Funding> debtorsCard = card.filter(found -> found.accountId() == debtorId);
        debtorsCard.ifPresent(found -> credit.receive(found, -line.micros(), purpose));
        Pocket debtor = Pocket.owed(debtorsCard.map(Funding::payerId).orElse(debtorId));
        collectable.add(add(line, debtor, Pocket.owed(creditorId), line.micros()));
        return 0;
    }

    /** The card money that a pocket has left after the legs so far, up to a max. */
    private long cardMicros(Optional<Funding> card, Held held, long maxMicros) {
        if (card.isEmpty() || card.get().accountId() != held.accountId()) {
            return 0;
        }
        Pocket pocket = in(card.get().payerId(), held);
        long takenMicros = legs.stream()
                .filter(leg -> leg.from().equals(pocket))
                .mapToLong(Leg::micros)
                .sum();
        return Math.clamp(
                store.heldMicros(pocket.deal(), currency).getOrDefault(pocket, 0L) - takenMicros, 0, maxMicros);
    }

    private Leg add(Posting.Transfer line, Pocket from, Pocket to, long micros) {
        String word =
                switch (line.part()) {
                    case SOLD_RENT, TITLES, SET_OFF, OUTAGE ->
                        line.part().name().toLowerCase(Locale.ROOT);
                    default -> shownAs(line).word();
                };
        Leg leg = new Leg(word, from, to, micros);
        legs.add(leg);
        purposes.put(leg, purposeOf(line));
        return leg;
    }

    private PaymentPurpose purposeOf(Posting.Transfer line) {
        // Returned cash pays for no time.
        Period paid = posting.type == GridEntryType.RELEASE ? Period.NONE : posting.period;
        return PaymentCause.describe(shownAs(line), posting.deal(), paid);
    }

    private static Purpose shownAs(Posting.Transfer line) {
        return switch (line.part()) {
            case COMMISSION, OUTAGE -> Purpose.COMMISSION;
            case TAX, ADDED_TAX, RETURNED_TAX -> Purpose.TAX;
            default -> line.flow().purpose();
        };
    }

    /** The part of a pocket that the exchange holds in an account. */
    static Pocket in(int accountId, Held held) {
        return Pocket.held(held.pocket().deal(), held.pocket().name(), accountId);
    }
}
