package org.calx.contracts.wasm;

import java.util.ArrayList;
import java.util.List;
import org.calx.contracts.wasm.ModuleRejectedException.Reason;

/** The types of operands and the open blocks while a function is validated, by the algorithm in the specification's appendix. */
final class TypeStack {
    /** No type; also the unknown type of an operand in unreachable code. */
    static final int NONE = 0;

    /** An open block. */
    static final class Block {
        final Label label;
        final int result;
        final boolean isLoop;

        /** Where an {@code if} continues when its condition is false; null once it has an {@code else}, and for other blocks. */
        Label otherwise;

        boolean isUnreachable;

        Block(int height, int result, boolean isLoop) {
            this.result = result;
            this.isLoop = isLoop;
            label = new Label(height, branchType() == NONE ? 0 : 1);
        }

        int branchType() {
            return isLoop ? NONE : result;
        }
    }

    private final ByteReader in;
    private final int[] operands = new int[Limits.MAX_OPERANDS];
    private final List<Block> blocks = new ArrayList<>();
    private int height;
    private int maxHeight;

    TypeStack(ByteReader in) {
        this.in = in;
    }

    void push(int type) {
        if (height == operands.length) {
            throw in.reject(Reason.STACK_TOO_DEEP, "more than " + operands.length + " operands are on the stack");
        }
        operands[height++] = type;
        maxHeight = Math.max(maxHeight, height);
    }

    /** Pops an operand of this type, or of any type for {@link #NONE}. @return its type */
    int pop(int wanted) {
        if (height == top().label.height) {
            if (top().isUnreachable) {
                return NONE;
            }
            throw in.reject(Reason.INVALID_TYPES, "an operand is missing");
        }
        int type = operands[--height];
        if (type != wanted && type != NONE && wanted != NONE) {
            throw in.reject(Reason.INVALID_TYPES, "an operand has the wrong type");
        }
        return type;
    }

    /** Checks the value of a branch to the block, and leaves it on the stack. */
    void checkBranch(Block target) {
        if (target.branchType() != NONE) {
            pop(target.branchType());
            push(target.branchType());
        }
    }

    Block open(int result, boolean isLoop) {
        if (blocks.size() == Limits.MAX_NESTING) {
            throw in.reject(Reason.STACK_TOO_DEEP, "more than " + Limits.MAX_NESTING + " blocks are nested");
        }
        blocks.add(new Block(height, result, isLoop));
        return top();
    }

    /** Checks that the innermost block has left exactly its result, and removes that. */
    void endArm() {
        if (top().result != NONE) {
            pop(top().result);
        }
        if (height != top().label.height) {
            throw in.reject(Reason.INVALID_TYPES, "a block leaves operands on the stack");
        }
        top().isUnreachable = false;
    }

    void close() {
        endArm();
        Block closed = blocks.removeLast();
        if (closed.result != NONE) {
            push(closed.result);
        }
    }

    void markUnreachable() {
        height = top().label.height;
        top().isUnreachable = true;
    }

    Block top() {
        return blocks.getLast();
    }

    Block outermost() {
        return blocks.getFirst();
    }

    /** The block that the next index names. */
    Block readTarget() {
        return blocks.get(blocks.size() - 1 - in.index(blocks.size(), "label"));
    }

    boolean isOpen() {
        return !blocks.isEmpty();
    }

    int maxHeight() {
        return maxHeight;
    }
}
