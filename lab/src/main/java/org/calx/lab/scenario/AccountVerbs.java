package org.calx.lab.scenario;

import java.util.function.IntSupplier;
import org.calx.core.engine.CommandHeader;
import org.calx.core.engine.Exchange;
import org.calx.model.BlockKind;
import org.calx.model.BlockTerms;
import org.calx.model.OrderSelection;
import org.calx.model.ProtocolVersion;
import org.calx.model.ShortText;
import org.calx.model.Side;

/** How accounts are protected, and trade beside the book. */
final class AccountVerbs {
    private final ScenarioDictionary names;

    AccountVerbs(ScenarioDictionary names) {
        this.names = names;
    }

    /**
     * Whether the verb is one of these; if so, its command is given.
     *
     * @param speaker the account that speaks; asked only if it is needed
     */
    boolean say(String verb, IntSupplier speaker, Words words, Exchange exchange, CommandHeader header) {
        boolean isLater = exchange.protocolVersion().compareTo(ProtocolVersion.SPREADS_AND_PROTECTIONS) < 0;
        switch (verb) {
            case "kill-switch" -> {
                boolean pulled = !words.take("off");
                if (pulled) {
                    words.expect("on");
                }
                if (isLater) {
                    exchange.refuseLater(header);
                } else {
                    exchange.accountDesk().setKillSwitch(header, speaker.getAsInt(), pulled);
                }
            }
            case "position-mode" -> {
                boolean lotsApart = !words.take("net");
                if (lotsApart) {
                    words.expect("long-short");
                }
                if (exchange.protocolVersion().compareTo(ProtocolVersion.THIN_VENUE) < 0) {
                    exchange.refuseLater(header);
                } else {
                    exchange.accountDesk().setPositionMode(header, speaker.getAsInt(), lotsApart);
                }
            }
            case "cancel-orders" -> {
                OrderSelection selection = selection(words);
                if (isLater) {
                    exchange.refuseLater(header);
                } else {
                    exchange.accountDesk().cancelOrders(header, speaker.getAsInt(), selection);
                }
            }
            case "block", "efp", "swap" -> block(verb, speaker, words, exchange, header, isLater);
            case "request-quote" -> requestQuote(speaker, words, exchange, header, isLater);
            case "request-withdrawal" -> new PaymentWords(names).request(words, exchange, header, speaker.getAsInt());
            case "cancel-withdrawal" ->
                exchange.accountDesk()
                        .cancelWithdrawal(header, speaker.getAsInt(), words.nextLong("the number of a withdrawal"));
            case "bid-for-portfolio" -> DefaultVerbs.bid(words, exchange, header, speaker.getAsInt());
            case "withdraw-block" -> {
                long blockId = words.nextLong("the number of a block");
                if (isLater) {
                    exchange.refuseLater(header);
                } else {
                    exchange.accountDesk().withdrawBlock(header, speaker.getAsInt(), blockId);
                }
            }
            default -> {
                return new HoldWords(names).say(verb, speaker, words, exchange, header)
                        || new GapWords(names).say(verb, words, exchange, header)
                        || new ClearingWords(names).say(verb, speaker, words, exchange, header);
            }
        }
        return true;
    }

    private void requestQuote(
            IntSupplier speaker, Words words, Exchange exchange, CommandHeader header, boolean isLater) {
        int instrumentId = names.instruments.id(words.next("an instrument"));
        int sides = 0;
        long lots = 0;
        String duration = null;
        boolean anonymous = true;
        while (words.hasNext() || duration == null) {
            String field = words.next("'for'");
            switch (field) {
                case "buys" -> sides = OrderSelection.BUYS;
                case "sells" -> sides = OrderSelection.SELLS;
                case "lots" -> lots = words.nextLong("a quantity in lots");
                case "for" -> duration = words.next("a duration");
                case "named" -> anonymous = false;
                default ->
                    throw new IllegalArgumentException(
                            "expected one of buys, sells, lots, for, named, found '" + field + "'");
            }
        }
        long durationNs = ScenarioTime.durationNs(duration);
        if (isLater) {
            exchange.refuseLater(header);
        } else {
            exchange.accountDesk()
                    .requestQuote(header, speaker.getAsInt(), instrumentId, sides, lots, durationNs, anonymous);
        }
    }

    /** One side of a trade agreed outside the book, or the other if it names a block. */
    private void block(
            String verb, IntSupplier speaker, Words words, Exchange exchange, CommandHeader header, boolean isLater) {
        long blockId = words.take("confirm") ? words.nextLong("the number of a block") : 0;
        Side side = words.nextConstant(Side.class, "the side");
        long lots = words.nextLong("a quantity in lots");
        int instrumentId = names.instruments.id(words.next("an instrument"));
        int months = "swap".equals(verb) && words.take("months") ? words.nextInt("a number of months") : 1;
        words.expect("at");
        long priceTicks = SpecWords.ticks(words.nextMicros("a price"), names.tickMicros(instrumentId));
        words.expect("nonce");
        String nonce = words.next("a nonce");
        BlockKind kind =
                switch (verb) {
                    case "efp" -> BlockKind.EXCHANGE_FOR_PHYSICAL;
                    case "swap" -> BlockKind.SWAP;
                    default -> BlockKind.BLOCK;
                };
        BlockTerms terms = new BlockTerms(instrumentId, kind, side, priceTicks, lots, months);
        long high = ShortText.high(nonce);
        long low = ShortText.low(nonce);
        if (isLater) {
            exchange.refuseLater(header);
        } else if (blockId == 0) {
            exchange.accountDesk().proposeBlock(header, speaker.getAsInt(), terms, high, low);
        } else {
            exchange.accountDesk().confirmBlock(header, speaker.getAsInt(), blockId, terms, high, low);
        }
    }

    private OrderSelection selection(Words words) {
        int instrumentId = 0;
        int productId = 0;
        int currencies = 0;
        int kinds = 0;
        int sides = 0;
        int states = 0;
        long sessionId = 0;
        String label = "";
        while (words.hasNext()) {
            String field = words.next("a field");
            switch (field) {
                case "in" -> instrumentId = names.instruments.id(words.next("an instrument"));
                case "product" -> productId = names.products.id(words.next("a product"));
                case "currency" ->
                    currencies |= 1 << new SpecWords(names).currency(words).ordinal();
                case "buys" -> sides |= OrderSelection.BUYS;
                case "sells" -> sides |= OrderSelection.SELLS;
                case "in-book" -> states |= OrderSelection.IN_BOOK;
                case "waiting" -> states |= OrderSelection.WAITING;
                case "session" -> sessionId = names.sessions.longId(words.next("a session"));
                case "label" -> label = words.next("a label");
                default -> {
                    int kind = OrderSelection.KINDS.indexOf(field);
                    if (kind < 0) {
                        throw new IllegalArgumentException(
                                "expected one of in, product, currency, buys, sells, in-book,"
                                        + " waiting, session, label, " + String.join(", ", OrderSelection.KINDS)
                                        + ", found '"
                                        + field + "'");
                    }
                    kinds |= 1 << kind;
                }
            }
        }
        return new OrderSelection(instrumentId, productId, currencies, kinds, sides, states, sessionId, label);
    }
}
