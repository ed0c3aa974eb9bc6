package org.calx.acceptance.simulator.load;

import java.util.ArrayList;
import java.util.List;
import org.calx.acceptance.simulator.world.Chance;
import org.calx.api.client.CommandOutcome;
import org.calx.model.BlockKind;
import org.calx.model.BlockRules;
import org.calx.model.BlockTerms;
import org.calx.model.Side;

/** Accounts that ask for prices, and agree on trades outside the book, now and then on different ones. */
final class BlockLoad {
    private static final int MOST_REMEMBERED = 8;

    private final Calendar calendar;
    private final Chance chance;
    private final List<Request.ConfirmBlock> agreed = new ArrayList<>();

    BlockLoad(Calendar calendar, Chance chance) {
        this.calendar = calendar;
        this.chance = chance;
    }

    /** Which blocks a product has. */
    static Request rules(int productId) {
        return new Request.SetBlockRules(new BlockRules(productId, 2, 5, 20_000_000_000L));
    }

    /** Asks for prices; enters one side, confirms one that was entered, or withdraws it. */
    Request next(int accountId, int instrumentId) {
        if (chance.perMille(300)) {
            long durationNs = chance.between(1, 20) * 1_000_000_000L;
            return new Request.AskForQuote(
                    accountId,
                    instrumentId,
                    chance.between(0, 4),
                    chance.between(0, 9),
                    durationNs,
                    chance.perMille(500));
        }
        if (agreed.isEmpty() || chance.perMille(400)) {
            return new Request.ProposeBlock(accountId, terms(instrumentId), "n" + chance.below(1_000));
        }
        Request.ConfirmBlock block = agreed.remove(chance.below(agreed.size()));
        if (chance.perMille(100)) {
            return new Request.WithdrawBlock(accountId, block.blockId());
        }
        String nonce = chance.perMille(50) ? "other" : block.nonce();
        return new Request.ConfirmBlock(accountId, block.blockId(), block.terms(), nonce);
    }

    private BlockTerms terms(int instrumentId) {
        // Many a month has none after it, and then there is no swap.
        BlockKind kind =
                chance.perMille(600) ? BlockKind.SWAP : chance.of(BlockKind.BLOCK, BlockKind.EXCHANGE_FOR_PHYSICAL);
        return new BlockTerms(
                instrumentId,
                kind,
                chance.of(Side.BUY, Side.SELL),
                calendar.centerTicks(instrumentId) + chance.between(-5, 5),
                chance.between(1, 6),
                kind == BlockKind.SWAP ? chance.between(1, 3) : 1);
    }

    void onAnswer(Request request, CommandOutcome outcome) {
        if (request instanceof Request.ProposeBlock proposed) {
            if (agreed.size() == MOST_REMEMBERED) {
                agreed.removeFirst();
            }
            agreed.add(new Request.ConfirmBlock(
                    0, outcome.reference(), proposed.terms().opposite(), proposed.nonce()));
        }
    }
}
