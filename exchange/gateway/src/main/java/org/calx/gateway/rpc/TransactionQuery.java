package org.calx.gateway.rpc;

import java.util.Arrays;
import java.util.Locale;
import java.util.function.Predicate;
import org.calx.gateway.channel.InstrumentFilter;
import org.calx.gateway.shape.TransactionShape;
import org.calx.view.Transaction;

/** The parameters {@code currency} and {@code query} of the transaction log as a choice of its rows. */
final class TransactionQuery {
    private TransactionQuery() {}

    /** A settlement currency selects all that moved in it, a product's code what was done in the product. */
    static Predicate<Transaction> byCurrency(String currency) {
        if ("any".equals(currency)) {
            return transaction -> true;
        }
        return transaction -> transaction.currency.name().equalsIgnoreCase(currency)
                || transaction.instrument != null
                        && InstrumentFilter.byCurrency(currency).test(transaction.instrument);
    }

    /**
     * One word: a type, {@code maker}, {@code taker}, {@code open}, {@code close}, {@code buy}, {@code sell}, {@code future}, {@code
     * option}, the name of an instrument, or the number of a trade or an order. An empty one selects everything.
     */
    static Predicate<Transaction> byWord(String text) {
        String word = text.strip().toLowerCase(Locale.ROOT);
        return word.isEmpty() ? transaction -> true : transaction -> matches(transaction, word);
    }

    private static boolean matches(Transaction transaction, String word) {
        return word.equals(TransactionShape.type(transaction))
                || word.equals(TransactionShape.role(transaction))
                || Arrays.asList(TransactionShape.side(transaction).split(" ")).contains(word)
                || transaction.instrument != null
                        && (word.equals(transaction.instrument.kind())
                                || word.equalsIgnoreCase(transaction.instrument.spec.symbol()))
                || transaction.tradeId() != 0 && word.equals(Long.toString(transaction.tradeId()))
                || transaction.trade() != null && word.equals(Long.toString(transaction.orderId()));
    }
}
