package org.calx.app.bank;

import java.time.LocalDate;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.calx.api.event.ExchangeEvent.BankEntryBooked;
import org.calx.model.Currency;
import org.calx.view.Payments;

/**
 * Pairs reversals and returned payments with their originals, over all statements that are read together. A reversal is never booked, and
 * neither is an original that it undoes or may undo. If the original is booked already, the reason says what the operator has to correct.
 */
final class Reversals {
    private static final Pattern WORDS = Pattern.compile(
            "(?iuU)\\b(reversal|reversed|returned|chargeback|storno(buchung)?|stornierung|retoure|wiedergutschrift"
                    + "|r(ü|ue?)ck(buchung|(ü|ue?)berweisung|lastschrift|gabe|leitung)"
                    + "|terugboeking|stornering|extourne|contre-?passation|estorno|devoluci[oó]n)\\b|^(ach |wire |sepa )?return\\b|冲正|退汇|退回");

    private final Payments payments;
    private final Currency currency;
    private final Map<Key, String> reasons = new HashMap<>();

    /** A reversal may repeat the bank reference of its original. */
    private record Key(String reference, long amountMicros) {
        Key(BankEntry entry) {
            this(entry.reference(), entry.amountMicros());
        }
    }

    private record Payment(BankEntry entry, References references) {
        boolean isCredit() {
            return entry.amountMicros() > 0;
        }

        /** Marked by the bank, or moving against the direction of the reference that it carries. */
        boolean mayReverse() {
            boolean namesWithdrawal = !references.withdrawals().isEmpty();
            return entry.isReversal()
                    || (isCredit()
                            ? namesWithdrawal
                            : !namesWithdrawal && !references.accounts().isEmpty());
        }

        boolean isRelatedTo(Payment original) {
            return references.isEmpty() || original.references.isEmpty()
                    ? !Collections.disjoint(entry.identifiers(), original.entry.identifiers())
                    : references.overlap(original.references);
        }
    }

    Reversals(List<BankStatement> statements, Currency currency, Payments payments) {
        this.payments = payments;
        this.currency = currency;
        List<Payment> all = statements.stream()
                .filter(statement -> statement.currency() == currency)
                .flatMap(statement -> statement.entries().stream())
                .map(entry -> new Payment(entry, References.of(entry)))
                .toList();
        for (Payment payment : all) {
            if (payment.mayReverse()
                    && !isBooked(payment)
                    && reason(payment.entry).isEmpty()) {
                pair(payment, all);
            }
        }
    }

    /** Whether a bank's description of an entry calls it a reversal or a return. */
    static boolean isNamedIn(String description) {
        return WORDS.matcher(description).find();
    }

    /** Why an entry must not be booked; empty if no reversal concerns it. */
    Optional<String> reason(BankEntry entry) {
        return Optional.ofNullable(reasons.get(new Key(entry)));
    }

    private void pair(Payment reversal, List<Payment> all) {
        List<Payment> earlier = all.stream()
                .filter(other -> other.isCredit() != reversal.isCredit() && !other.mayReverse())
                .filter(other -> other.entry.bookingDay() <= reversal.entry.bookingDay())
                .filter(other -> reason(other.entry).isEmpty() && !isBooked(other))
                .toList();
        List<Payment> related = earlier.stream().filter(reversal::isRelatedTo).toList();
        List<Payment> exact = ofSameAmount(reversal, related);
        if (exact.stream().map(Payment::references).distinct().count() == 1) {
            Payment original = exact.getLast();
            hold(original, "is reversed in " + reversal.entry.place());
            hold(
                    reversal,
                    "is the reversal of " + original.references + " in " + original.entry.place()
                            + "; neither is booked");
            return;
        }
        Optional<BankEntryBooked> booked = bookedOriginal(reversal, all);
        if (exact.isEmpty() && booked.isPresent()) {
            hold(reversal, correction(booked.get()));
        } else if (reversal.entry.isReversal() || reversal.isCredit()) {
            List<Payment> suspects = exact.isEmpty() ? related : exact;
            if (suspects.isEmpty() && reversal.references.isEmpty() && !reversal.isCredit()) {
                // A batch can be reversed as a whole, without its transactions.
                long originalMicros = -reversal.entry.amountMicros();
                suspects = earlier.stream()
                        .filter(other -> other.entry.amountMicros() == originalMicros
                                || other.entry.wholeMicros() == originalMicros)
                        .toList();
            }
            suspects.forEach(suspect -> hold(suspect, "may be what " + reversal.entry.place() + " reverses"));
            hold(reversal, "is a reversal or return of " + reversal.references + "; the original is not certain");
        }
    }

    private static List<Payment> ofSameAmount(Payment reversal, List<Payment> payments) {
        return payments.stream()
                .filter(other -> other.entry.amountMicros() == -reversal.entry.amountMicros())
                .toList();
    }

    private Optional<BankEntryBooked> bookedOriginal(Payment reversal, List<Payment> all) {
        Set<String> keys = new TreeSet<>(Set.of(reversal.entry.reference()));
        all.stream().filter(reversal::isRelatedTo).forEach(related -> keys.add(related.entry.reference()));
        References named = reversal.references;
        return payments.booked().stream()
                .filter(booked -> booked.currency() == currency
                        && booked.amountMicros() == -reversal.entry.amountMicros()
                        && booked.bookingDay() <= reversal.entry.bookingDay())
                .filter(booked -> keys.contains(booked.bankReference())
                        || named.withdrawals().contains(booked.withdrawalId())
                        || !reversal.isCredit() && named.accounts().contains(booked.accountId()))
                .max(Comparator.comparingInt(BankEntryBooked::bookingDay));
    }

    private static String correction(BankEntryBooked original) {
        String account = "account " + original.accountId();
        return original.amountMicros() > 0
                ? "is the reversal of " + account + "'s deposit of " + LocalDate.ofEpochDay(original.bookingDay())
                        + ", which is booked; debit the account by hand"
                : "is the return of withdrawal " + original.withdrawalId() + ", which is booked as paid; credit "
                        + account + " by hand";
    }

    private boolean isBooked(Payment payment) {
        return payments.booked(payment.entry.reference())
                .filter(booked -> booked.amountMicros() == payment.entry.amountMicros())
                .isPresent();
    }

    private void hold(Payment payment, String reason) {
        reasons.put(new Key(payment.entry), reason);
    }
}
