package org.calx.contracts.proof;

import java.util.List;
import org.calx.contracts.wasm.Operator;

/** A symbolic i32 or i64, with bounds on its signed value. {@link Terms} creates each one once, so equal terms are identical. */
final class Term {
    enum Kind {
        CONSTANT,
        VARIABLE,
        /** The second operand if the first is not 0, else the third. */
        SELECT,
        OPERATOR
    }

    /** Higher than the ids of its operands. */
    final int id;

    final Kind kind;
    final Operator operator;
    final boolean isWide;
    final List<Term> operands;
    final long min;
    final long max;

    /** Whether the mathematical result may not fit the type. */
    final boolean mayWrap;

    Term(int id, Kind kind, Operator operator, boolean isWide, List<Term> operands, Bounds bounds) {
        this.id = id;
        this.kind = kind;
        this.operator = operator;
        this.isWide = isWide;
        this.operands = operands;
        min = bounds.min();
        max = bounds.max();
        mayWrap = bounds.mayWrap();
    }

    boolean isConstant() {
        return kind == Kind.CONSTANT;
    }

    boolean is(long value) {
        return isConstant() && min == value;
    }

    boolean isBit() {
        return min >= 0 && max <= 1;
    }

    int bits() {
        return isWide ? Long.SIZE : Integer.SIZE;
    }

    /** Its name in SMT-LIB. */
    String name() {
        return "t" + id;
    }
}
