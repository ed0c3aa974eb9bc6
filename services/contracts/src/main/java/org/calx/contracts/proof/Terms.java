package org.calx.contracts.proof;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.calx.contracts.proof.Term.Kind;
import org.calx.contracts.wasm.Operator;
import org.calx.contracts.wasm.Trap;

/** Creates terms, and folds whatever their bounds decide. A condition is an i32 that is 0 or 1. */
final class Terms {
    private record Key(Kind kind, Operator operator, boolean isWide, List<Term> operands, long value) {}

    private final Map<Key, Term> known = new HashMap<>();
    final Term no = constant(false, 0);
    final Term yes = constant(false, 1);

    Term constant(boolean isWide, long value) {
        return create(new Key(Kind.CONSTANT, null, isWide, List.of(), value), Bounds.of(value, value));
    }

    /** A new unknown i64 in this range. */
    Term variable(long min, long max) {
        return create(new Key(Kind.VARIABLE, null, true, List.of(), known.size()), Bounds.of(min, max));
    }

    private Term create(Key key, Bounds bounds) {
        if (key.kind != Kind.CONSTANT && bounds.min() == bounds.max()) {
            return constant(key.isWide, bounds.min());
        }
        int id = known.size();
        return known.computeIfAbsent(key, _ -> new Term(id, key.kind, key.operator, key.isWide, key.operands, bounds));
    }

    Term apply(Operator operator, Term a) {
        return apply(operator, a, a);
    }

    /** The result; of a division that traps, any value. A unary operator ignores {@code b}. */
    Term apply(Operator operator, Term a, Term b) {
        boolean isWide = operator.returnsWide(a.isWide);
        if (a.isConstant() && b.isConstant()) {
            try {
                return constant(isWide, operator.apply(a.isWide, a.min, b.min));
            } catch (Trap trap) {
                return constant(isWide, 0);
            }
        }
        if (operator == Operator.ADD && (a.is(0) || b.is(0))) {
            return a.is(0) ? b : a;
        }
        List<Term> operands = operator.isUnary() ? List.of(a) : List.of(a, b);
        return create(new Key(Kind.OPERATOR, operator, isWide, operands, 0), Bounds.of(operator, a, b));
    }

    Term select(Term condition, Term then, Term otherwise) {
        if (then == otherwise || condition.min > 0 || condition.max < 0) {
            return then;
        }
        if (condition.is(0)) {
            return otherwise;
        }
        // "if (c) sum += x" becomes "sum + (c ? x : 0)": a solver cancels equal summands, but would try every path
        // through a chain of selects.
        Term zero = constant(then.isWide, 0);
        if (addend(then, otherwise) != null) {
            return apply(Operator.ADD, otherwise, select(condition, addend(then, otherwise), zero));
        }
        if (addend(otherwise, then) != null) {
            return apply(Operator.ADD, then, select(condition, zero, addend(otherwise, then)));
        }
        return create(
                new Key(Kind.SELECT, null, then.isWide, List.of(condition, then, otherwise), 0),
                Bounds.of(Math.min(then.min, otherwise.min), Math.max(then.max, otherwise.max)));
    }

    /** What the sum adds to the base, or null if it is no such sum. */
    private static Term addend(Term sum, Term base) {
        int place = sum.operator == Operator.ADD ? sum.operands.indexOf(base) : -1;
        return place < 0 ? null : sum.operands.get(1 - place);
    }

    /** The condition that a value is not 0. */
    Term truth(Term value) {
        return value.isBit() && !value.isWide ? value : apply(Operator.NE, value, constant(value.isWide, 0));
    }

    Term not(Term condition) {
        return apply(Operator.EQZ, condition);
    }

    Term and(Term a, Term b) {
        return a == yes || a == b ? b : b == yes ? a : apply(Operator.AND, a, b);
    }

    /** Also recognises the two arms of a branch, so that the condition of a path does not grow with each branch that it has passed. */
    Term or(Term a, Term b) {
        if (a == yes || b == yes || areOpposite(a, b)) {
            return yes;
        }
        if (a.operator == Operator.AND
                && b.operator == Operator.AND
                && a.operands.getFirst() == b.operands.getFirst()
                && areOpposite(a.operands.getLast(), b.operands.getLast())) {
            return a.operands.getFirst();
        }
        return a == no || a == b ? b : b == no ? a : apply(Operator.OR, a, b);
    }

    private static boolean areOpposite(Term a, Term b) {
        return a.operator == Operator.EQZ && a.operands.getFirst() == b
                || b.operator == Operator.EQZ && b.operands.getFirst() == a;
    }
}
