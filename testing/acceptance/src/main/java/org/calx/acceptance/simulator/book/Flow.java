package org.calx.acceptance.simulator.book;

import org.calx.acceptance.simulator.book.BookCommand.Kind;
import org.calx.acceptance.simulator.world.Chance;
import org.calx.core.book.BookSide;

/**
 * Random commands. Each stream has its own shape: a few prices or many, side by side or far apart, below 0 or above, few orders or many.
 */
final class Flow {
    private static final int ANY_FILLS = 1_000;
    private static final int MOST_LOTS = 20;
    private static final int MOST_PORTIONS = 6;

    private final Chance chance;
    private final long lowest;
    private final int width;
    private final long spacing;
    private final int crowd;
    private int lastOrder;

    Flow(long seed) {
        chance = new Chance(seed);
        width = chance.of(3, 20, 40, 200, 400);
        lowest = chance.of(-width / 2, 0, 1_000, -5_000);
        // Levels of one page, pages side by side, and pages that collide in the directory's cache.
        spacing = chance.of(1L, 1L, 64L, 100_000_007L);
        crowd = Math.min(20 * width, chance.of(10, 100, 500, 2_000));
    }

    /** The next command for desks that look like this one. */
    BookCommand next(Desk desk) {
        int roll = chance.below(1_000);
        boolean isCrowded = desk.orderCount() > crowd;
        if (desk.isCall() && roll < 25) {
            return command(Kind.UNCROSS, 0, 0, price(), 0, 0);
        }
        if (roll < 1) {
            return command(Kind.CALL, 0, 0, 0, 0, 0);
        }
        if (roll < (isCrowded ? 200 : 450) || desk.orderCount() == 0) {
            return entry();
        }
        if (roll < 550) {
            Kind kind = chance.of(Kind.TAKE, Kind.FILL_OR_KILL, Kind.SHARE);
            int fills = chance.of(chance.below(4), ANY_FILLS);
            return command(kind, 0, chance.below(2), price(), lots(isCrowded ? 10 : 1), fills);
        }
        int order = desk.numberOfLive(chance.below(Integer.MAX_VALUE));
        if (roll < 700) {
            return command(Kind.REDUCE, order, 0, 0, lots(1), 0);
        }
        return roll < (isCrowded ? 750 : 850)
                ? command(Kind.MOVE, order, 0, price(), lots(1), 0)
                : command(Kind.CANCEL, order, 0, 0, 0, 0);
    }

    private BookCommand entry() {
        int side = chance.below(2);
        return switch (chance.below(20)) {
            case 0 -> command(Kind.STOP, ++lastOrder, side, price(), lots(1), price());
            case 1 -> command(Kind.PROFIT, ++lastOrder, side, price(), lots(1), price());
            case 2, 3 ->
                command(Kind.ICEBERG, ++lastOrder, side, price(), lots(MOST_PORTIONS), chance.between(1, MOST_LOTS));
            default ->
                command(
                        Kind.LIMIT,
                        ++lastOrder,
                        side,
                        restingPrice(side),
                        lots(1),
                        chance.perMille(50) ? chance.below(4) : ANY_FILLS);
        };
    }

    private static BookCommand command(Kind kind, int order, int side, long priceTicks, long lots, long more) {
        return new BookCommand(kind, order, side, priceTicks, lots, more);
    }

    private long price() {
        return (lowest + chance.below(width)) * spacing;
    }

    /** Mostly on the side's own half, so that books fill. */
    private long restingPrice(int side) {
        int half = (width + 1) / 2;
        int step = chance.perMille(300)
                ? chance.below(width)
                : chance.below(half) + (side == BookSide.BID ? 0 : width - half);
        return (lowest + step) * spacing;
    }

    private long lots(int times) {
        return (long) times * chance.between(1, MOST_LOTS);
    }
}
