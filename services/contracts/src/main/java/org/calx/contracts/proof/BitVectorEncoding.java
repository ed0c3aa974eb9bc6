package org.calx.contracts.proof;

import java.util.HexFormat;
import java.util.Locale;
import org.calx.contracts.wasm.Operator;

/** Terms as bit-vectors, which express every operator. */
final class BitVectorEncoding implements Encoding {

    @Override
    public String sort() {
        return "(_ BitVec 64)";
    }

    @Override
    public String constant(int bits, long value) {
        return "#x" + HexFormat.of().toHexDigits(value, bits / 4);
    }

    @Override
    public String range(Term variable) {
        return "(and (bvsle %2$s %1$s) (bvsle %1$s %3$s))"
                .formatted(variable.name(), constant(Long.SIZE, variable.min), constant(Long.SIZE, variable.max));
    }

    @Override
    public String test(Operator operator, Term a, Term b) {
        return signed(operator, a, b);
    }

    /** LT_S is bvslt, DIV_U is bvudiv, and so on. */
    private static String signed(Operator operator, Term a, Term b) {
        String[] parts = operator.name().toLowerCase(Locale.ROOT).split("_");
        return "(bv%s%s %s %s)".formatted(parts[1], parts[0], a.name(), b.name());
    }

    @Override
    public String value(Term term, Term a, Term b) {
        int bits = a.bits();
        String shift = "(bvand %s %s)".formatted(b.name(), constant(bits, bits - 1));
        String rest = "(bvsub %s %s)".formatted(constant(bits, bits), shift);
        return switch (term.operator) {
            case DIV_S, DIV_U, REM_S, REM_U -> signed(term.operator, a, b);
            case SHL -> "(bvshl %s %s)".formatted(a.name(), shift);
            case SHR_S -> "(bvashr %s %s)".formatted(a.name(), shift);
            case SHR_U -> "(bvlshr %s %s)".formatted(a.name(), shift);
            case ROTL -> "(bvor (bvshl %1$s %2$s) (bvlshr %1$s %3$s))".formatted(a.name(), shift, rest);
            case ROTR -> "(bvor (bvlshr %1$s %2$s) (bvshl %1$s %3$s))".formatted(a.name(), shift, rest);
            case CLZ, CTZ, POPCNT -> count(term.operator, a);
            case WRAP -> "((_ extract 31 0) %s)".formatted(a.name());
            case EXTEND_S -> "((_ sign_extend 32) %s)".formatted(a.name());
            case EXTEND_U -> "((_ zero_extend 32) %s)".formatted(a.name());
            case EXTEND8, EXTEND16, EXTEND32 -> {
                int kept = Bounds.resultBits(term.operator, a);
                yield "((_ sign_extend %s) ((_ extract %s 0) %s))".formatted(bits - kept, kept - 1, a.name());
            }
            default -> "(bv%s %s %s)".formatted(term.operator.name().toLowerCase(Locale.ROOT), a.name(), b.name());
        };
    }

    private String count(Operator operator, Term a) {
        int bits = a.bits();
        String count = constant(bits, operator == Operator.POPCNT ? 0 : bits);
        for (int i = 0; i < bits; i++) {
            String isSet = "(= ((_ extract %1$s %1$s) %2$s) #b1)"
                    .formatted(operator == Operator.CTZ ? bits - 1 - i : i, a.name());
            count = operator == Operator.POPCNT
                    ? "(bvadd %s (ite %s %s %s))".formatted(count, isSet, constant(bits, 1), constant(bits, 0))
                    : "(ite %s %s %s)".formatted(isSet, constant(bits, bits - 1 - i), count);
        }
        return count;
    }
}
