package org.calx.contracts.proof;

import java.util.LongSummaryStatistics;
import java.util.function.LongBinaryOperator;
import java.util.stream.LongStream;
import org.calx.contracts.wasm.Operator;

/** The range of a term's signed value, by interval arithmetic. It holds on every path that has not trapped. */
record Bounds(long min, long max, boolean mayWrap) {

    static Bounds of(long min, long max) {
        return new Bounds(min, max, false);
    }

    private static Bounds any(int bits) {
        return new Bounds(Long.MIN_VALUE >> (Long.SIZE - bits), Long.MAX_VALUE >> (Long.SIZE - bits), true);
    }

    static Bounds of(Operator operator, Term a, Term b) {
        try {
            Bounds exact = unwrapped(operator, a, b);
            Bounds type = any(resultBits(operator, a));
            return exact != null && exact.min >= type.min && exact.max <= type.max ? exact : type;
        } catch (ArithmeticException overflow) {
            return any(resultBits(operator, a));
        }
    }

    /** The signed range that the result is reduced to. */
    static int resultBits(Operator operator, Term a) {
        return switch (operator) {
            case EXTEND8 -> Byte.SIZE;
            case EXTEND16 -> Short.SIZE;
            case EXTEND32 -> Integer.SIZE;
            default -> operator.returnsWide(a.isWide) ? Long.SIZE : Integer.SIZE;
        };
    }

    /** Null if nothing is known. */
    private static Bounds unwrapped(Operator operator, Term a, Term b) {
        boolean areNatural = a.min >= 0 && b.min >= 0;
        int shift = (int) b.min & (a.bits() - 1);
        return switch (operator) {
            case EQZ -> test(false, a.min > 0 || a.max < 0);
            case EQ -> test(a == b, a.max < b.min || b.max < a.min);
            case NE -> test(a.max < b.min || b.max < a.min, a == b);
            case LT_S -> test(a.max < b.min, a.min >= b.max || a == b);
            case GT_S -> test(a.min > b.max, a.max <= b.min || a == b);
            case LE_S -> test(a.max <= b.min || a == b, a.min > b.max);
            case GE_S -> test(a.min >= b.max || a == b, a.max < b.min);
            case LT_U, GT_U, LE_U, GE_U -> of(0, 1);
            case CLZ, CTZ, POPCNT -> of(0, a.bits());
            case ADD -> of(Math.addExact(a.min, b.min), Math.addExact(a.max, b.max));
            case SUB -> of(Math.subtractExact(a.min, b.max), Math.subtractExact(a.max, b.min));
            case MUL -> corners(a, b.min, b.max, Math::multiplyExact);
            case DIV_S -> b.min > 0 || b.max < 0 ? corners(a, b.min, b.max, Math::divideExact) : within(a);
            case DIV_U -> areNatural ? of(0, a.max / Math.max(1, b.min)) : null;
            case REM_S, REM_U -> areNatural ? of(0, Math.min(a.max, b.max)) : null;
            case AND ->
                a.min >= 0 || b.min >= 0
                        ? of(0, Math.min(a.min >= 0 ? a.max : b.max, b.min >= 0 ? b.max : a.max))
                        : null;
            case OR, XOR -> areNatural ? of(0, -1L >>> Long.numberOfLeadingZeros(a.max | b.max | 1)) : null;
            case SHL ->
                b.isConstant() && shift < Long.SIZE - 1
                        ? corners(a, 1L << shift, 1L << shift, Math::multiplyExact)
                        : null;
            case SHR_S -> b.isConstant() ? of(a.min >> shift, a.max >> shift) : null;
            case SHR_U -> b.isConstant() && a.min >= 0 ? of(a.min >> shift, a.max >> shift) : null;
            case ROTL, ROTR -> null;
            case EXTEND_U -> a.min >= 0 ? of(a.min, a.max) : of(0, 0xFFFF_FFFFL);
            case WRAP, EXTEND_S, EXTEND8, EXTEND16, EXTEND32 -> of(a.min, a.max);
        };
    }

    private static Bounds test(boolean isAlways, boolean isNever) {
        return of(isAlways ? 1 : 0, isNever ? 0 : 1);
    }

    private static Bounds within(Term a) {
        long magnitude = Math.max(Math.absExact(a.min), Math.absExact(a.max));
        return of(-magnitude, magnitude);
    }

    private static Bounds corners(Term a, long low, long high, LongBinaryOperator operation) {
        LongSummaryStatistics corners = LongStream.of(a.min, a.max)
                .flatMap(end -> LongStream.of(operation.applyAsLong(end, low), operation.applyAsLong(end, high)))
                .summaryStatistics();
        return of(corners.getMin(), corners.getMax());
    }
}
