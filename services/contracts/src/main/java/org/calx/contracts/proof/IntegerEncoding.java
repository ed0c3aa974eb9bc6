package org.calx.contracts.proof;

import java.math.BigInteger;
import org.calx.contracts.wasm.Operator;

/** Terms as mathematical integers that wrap where they may overflow. Solvers decide sums and quotients far faster so than as bits. */
final class IntegerEncoding implements Encoding {

    @Override
    public String sort() {
        return "Int";
    }

    @Override
    public String constant(int bits, long value) {
        return value < 0 ? "(- " + Long.toUnsignedString(-value) + ")" : Long.toString(value);
    }

    @Override
    public String range(Term variable) {
        return "(<= %s %s %s)"
                .formatted(constant(Long.SIZE, variable.min), variable.name(), constant(Long.SIZE, variable.max));
    }

    @Override
    public String test(Operator operator, Term a, Term b) {
        String relation =
                switch (operator) {
                    case LT_S, LT_U -> "<";
                    case GT_S, GT_U -> ">";
                    case LE_S, LE_U -> "<=";
                    default -> ">=";
                };
        return operator.name().endsWith("_U")
                ? call(relation, unsigned(a), unsigned(b))
                : call(relation, a.name(), b.name());
    }

    @Override
    public String value(Term term, Term a, Term b) {
        String power = b.isConstant() ? power((int) b.min & (a.bits() - 1)) : null;
        String exact =
                switch (term.operator) {
                    case ADD -> call("+", a.name(), b.name());
                    case SUB -> call("-", a.name(), b.name());
                    case MUL -> call("*", a.name(), b.name());
                    case DIV_S -> truncated("div", a, b);
                    case REM_S -> truncated("mod", a, b);
                    case DIV_U -> call("div", unsigned(a), unsigned(b));
                    case REM_U -> call("mod", unsigned(a), unsigned(b));
                    case SHL -> power == null ? null : call("*", a.name(), power);
                    case SHR_S -> power == null ? null : call("div", a.name(), power);
                    case SHR_U -> power == null ? null : call("div", unsigned(a), power);
                    case AND -> a.isConstant() ? masked(b, a) : masked(a, b);
                    case EXTEND_U -> unsigned(a);
                    case WRAP, EXTEND_S, EXTEND8, EXTEND16, EXTEND32 -> a.name();
                    default -> null;
                };
        if (exact == null || !term.mayWrap) {
            return exact;
        }
        int bits = Bounds.resultBits(term.operator, a);
        return call("-", call("mod", call("+", exact, power(bits - 1)), power(bits)), power(bits - 1));
    }

    /** SMT-LIB's division is Euclidean, and WebAssembly's rounds towards zero. */
    private static String truncated(String function, Term a, Term b) {
        String natural = call(function, a.name(), b.name());
        return a.min >= 0
                ? natural
                : "(ite (>= %s 0) %s (- %s))"
                        .formatted(a.name(), natural, call(function, "(- " + a.name() + ")", b.name()));
    }

    /** Masks of the lowest bits, or of all but those. */
    private static String masked(Term value, Term mask) {
        if (mask.isConstant() && mask.min >= 0 && Long.bitCount(mask.min + 1) == 1) {
            return call("mod", value.name(), power(Long.bitCount(mask.min)));
        }
        if (mask.isConstant() && mask.min < 0 && Long.bitCount(-mask.min) == 1) {
            return call("-", value.name(), call("mod", value.name(), power(Long.numberOfTrailingZeros(mask.min))));
        }
        return null;
    }

    private static String unsigned(Term term) {
        return term.min >= 0
                ? term.name()
                : "(ite (< %1$s 0) (+ %1$s %2$s) %1$s)".formatted(term.name(), power(term.bits()));
    }

    private static String power(int exponent) {
        return BigInteger.TWO.pow(exponent).toString();
    }

    private static String call(String function, String a, String b) {
        return "(" + function + " " + a + " " + b + ")";
    }
}
