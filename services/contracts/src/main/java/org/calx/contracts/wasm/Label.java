package org.calx.contracts.wasm;

/** The target of a branch. */
public final class Label {
    final int height;
    final int arity;
    int target;
    int end;

    Label(int height, int arity) {
        this.height = height;
        this.arity = arity;
    }

    /** Operands that stay on the stack below the branch's value. */
    public int height() {
        return height;
    }

    /** How many values the branch carries: 0 or 1. */
    public int arity() {
        return arity;
    }

    /** The instruction that runs next. */
    public int target() {
        return target;
    }

    /** The last instruction of its block, which is after the target only in a loop. */
    public int end() {
        return end;
    }
}
