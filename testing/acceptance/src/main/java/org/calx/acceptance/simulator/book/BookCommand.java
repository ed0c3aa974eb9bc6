package org.calx.acceptance.simulator.book;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.calx.core.book.BookSide;

/**
 * Something that a book is told. It names orders by numbers of its own, so that it means the same in a shorter stream.
 *
 * @param order number of the order, from 1 on; 0 where none is meant
 * @param side {@link BookSide#BID} or {@link BookSide#ASK}
 * @param more what the kind says: most fills, lots shown, a trigger price
 */
record BookCommand(Kind kind, int order, int side, long priceTicks, long lots, long more) {

    /** What can be asked of a book, with the fields that are written of it. */
    enum Kind {
        /** An order that trades, with so many fills at most, and rests. */
        LIMIT("order side price lots more"),
        /** The same with so many lots shown at once. */
        ICEBERG("order side price lots more"),
        /** Takes what there is until the listener has heard so many fills. */
        TAKE("side price lots more"),
        /** Trades all its lots or none; counted with so many fills at most. */
        FILL_OR_KILL("side price lots more"),
        /** Takes lots that the orders at a price share, after so many for the first of them. */
        SHARE("side price lots more"),
        /** An order that waits for a price on the worse side. */
        STOP("order side price lots more"),
        /** An order that waits for a price on the better side. */
        PROFIT("order side price lots more"),
        /** Fewer lots; the order keeps its place. */
        REDUCE("order lots"),
        /** Another price and quantity; the order loses its place and may trade. */
        MOVE("order price lots"),
        /** Takes an order out. */
        CANCEL("order"),
        /** From now on orders are collected. */
        CALL(""),
        /** They trade at one price, by this reference price. */
        UNCROSS("price");

        private final List<String> fields;

        Kind(String fields) {
            this.fields = fields.isEmpty() ? List.of() : List.of(fields.split(" "));
        }

        private String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** As {@link #parse} reads it: {@code limit 17 buy 100 5 9}. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(kind.word());
        for (String field : kind.fields) {
            text.append(' ')
                    .append(
                            switch (field) {
                                case "order" -> order;
                                case "side" -> side == BookSide.BID ? "buy" : "sell";
                                case "price" -> priceTicks;
                                case "lots" -> lots;
                                default -> more;
                            });
        }
        return text.toString();
    }

    /**
     * Reads commands with semicolons between them.
     *
     * @throws IllegalArgumentException naming the command that is none
     */
    static List<BookCommand> parseAll(String stream) {
        List<BookCommand> commands = new ArrayList<>();
        for (String text : stream.split(";")) {
            if (!text.isBlank()) {
                commands.add(parse(text.strip()));
            }
        }
        return commands;
    }

    private static BookCommand parse(String text) {
        String[] words = text.split("\\s+");
        for (Kind kind : Kind.values()) {
            if (kind.word().equals(words[0]) && words.length == kind.fields.size() + 1) {
                long[] values = new long[5];
                for (int i = 1; i < words.length; i++) {
                    values[List.of("order", "side", "price", "lots", "more").indexOf(kind.fields.get(i - 1))] =
                            value(kind.fields.get(i - 1), words[i], text);
                }
                return new BookCommand(kind, (int) values[0], (int) values[1], values[2], values[3], values[4]);
            }
        }
        throw new IllegalArgumentException("not a command of a book: " + text);
    }

    private static long value(String field, String word, String text) {
        if ("side".equals(field) && word.matches("buy|sell")) {
            return "buy".equals(word) ? BookSide.BID : BookSide.ASK;
        }
        long least = "price".equals(field) || "more".equals(field) ? -Desk.MOST_TICKS : 1;
        long most = "order".equals(field) ? Desk.MOST_NUMBER : Desk.MOST_TICKS;
        if (!"side".equals(field) && word.matches("-?\\d{1,18}")) {
            long value = Long.parseLong(word);
            if (value >= least && value <= most) {
                return value;
            }
        }
        throw new IllegalArgumentException("not a command of a book: " + text + " (" + field + " " + word + ")");
    }
}
