package org.calx.core.trading;

import java.util.ArrayDeque;
import org.calx.core.event.ExchangeEvents;
import org.calx.core.reference.BlockRows;
import org.calx.core.reference.Products;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.BlockKind;
import org.calx.model.BlockRules;
import org.calx.model.BlockTerms;
import org.calx.model.Side;

/** Blocks of which one side was entered, oldest first, and the rules of each product. What nobody has confirmed in time is forgotten. */
public final class BlockTable {
    /** Blocks of one account that may wait at a time. */
    static final int MAX_OF_ACCOUNT = 16;

    private static final int MAX_BLOCKS = 1_024;
    private static final int END = 0;

    private final ArrayDeque<Block> waiting = new ArrayDeque<>();
    private final BlockRules[] rules = new BlockRules[Products.CAPACITY + 1];
    private long lastId;

    /**
     * A block that waits for its other side.
     *
     * @param accountId who has entered it
     * @param nonceHigh what the other side must name, with {@code nonceLow}
     * @param untilNs log time from which it cannot be confirmed
     */
    record Block(long blockId, int accountId, BlockTerms terms, long nonceHigh, long nonceLow, long untilNs) {
        void tell(ExchangeEvents events) {
            events.blockProposed(
                    blockId,
                    accountId,
                    terms.instrumentId(),
                    terms.kind(),
                    terms.side(),
                    terms.priceTicks(),
                    terms.quantityLots(),
                    untilNs,
                    terms.months());
        }
    }

    /** The rules of a product that exists. */
    public BlockRules rules(int productId) {
        return rules[productId] == null ? BlockRules.none(productId) : rules[productId];
    }

    /** Whether blocks are cleared in a product. */
    public boolean areOffered(int productId) {
        return rules[productId] != null && rules[productId].areOffered();
    }

    /** Replaces possible rules. */
    public void setRules(BlockRules newRules) {
        rules[newRules.productId()] = newRules;
    }

    /** Forgets what cannot be confirmed any more. */
    void expire(long nowNs) {
        waiting.removeIf(block -> block.untilNs() <= nowNs);
    }

    /** Whether the account can enter another one. */
    boolean hasRoom(int accountId) {
        return waiting.size() < MAX_BLOCKS
                && waiting.stream()
                                .filter(block -> block.accountId() == accountId)
                                .count()
                        < MAX_OF_ACCOUNT;
    }

    Block add(int accountId, BlockTerms terms, long nonceHigh, long nonceLow, long untilNs) {
        Block block = new Block(++lastId, accountId, terms, nonceHigh, nonceLow, untilNs);
        waiting.add(block);
        return block;
    }

    /** The block with this number, or null. */
    Block find(long blockId) {
        for (Block block : waiting) {
            if (block.blockId() == blockId) {
                return block;
            }
        }
        return null;
    }

    void remove(Block block) {
        waiting.remove(block);
    }

    /** Tells the account's blocks that can still be confirmed. @return how many */
    public int tellOf(int accountId, long nowNs, ExchangeEvents events) {
        if (waiting.isEmpty()) {
            return 0;
        }
        int told = 0;
        for (Block block : waiting) {
            if (block.accountId() == accountId && block.untilNs() > nowNs) {
                block.tell(events);
                told++;
            }
        }
        return told;
    }

    /** Drops the proposals in an instrument that is removed. */
    void removeInstrument(int instrumentId) {
        waiting.removeIf(block -> block.terms().instrumentId() == instrumentId);
    }

    /** Writes rules and blocks. */
    public void writeTo(SnapshotWriter writer) {
        writer.section("blocks");
        for (int productId = 1; productId < rules.length; productId++) {
            if (rules[productId] != null) {
                BlockRows.write(writer, rules[productId]);
            }
        }
        writer.writeInt(END);
        writer.writeLong(lastId);
        writer.writeInt(waiting.size());
        for (Block block : waiting) {
            writer.writeLong(block.blockId());
            writer.writeInt(block.accountId());
            writer.writeInt(block.terms().instrumentId());
            writer.writeInt(block.terms().kind().ordinal());
            writer.writeInt(block.terms().side().ordinal());
            writer.writeLong(block.terms().priceTicks());
            writer.writeLong(block.terms().quantityLots());
            writer.writeInt(block.terms().months());
            writer.writeLong(block.nonceHigh());
            writer.writeLong(block.nonceLow());
            writer.writeLong(block.untilNs());
        }
    }

    /** Reads them; there are none yet. */
    public void readFrom(SnapshotReader reader) {
        reader.section("blocks");
        for (int productId = reader.readInt(); productId != END; productId = reader.readInt()) {
            rules[productId] = BlockRows.read(reader, productId);
        }
        lastId = reader.readLong();
        int count = reader.readInt();
        for (int i = 0; i < count; i++) {
            long blockId = reader.readLong();
            int accountId = reader.readInt();
            BlockTerms terms = new BlockTerms(
                    reader.readInt(),
                    BlockKind.of(reader.readInt()),
                    Side.of(reader.readInt()),
                    reader.readLong(),
                    reader.readLong(),
                    reader.readInt());
            waiting.add(new Block(blockId, accountId, terms, reader.readLong(), reader.readLong(), reader.readLong()));
        }
    }

    /** Gives later blocks higher numbers than this one, after a loss of history. */
    public void skipIdsThrough(long id) {
        lastId = Math.max(lastId, id);
    }
}
