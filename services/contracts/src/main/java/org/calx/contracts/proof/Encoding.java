package org.calx.contracts.proof;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.calx.contracts.wasm.Operator;

/** Writes terms in one theory of SMT-LIB. */
interface Encoding {
    String sort();

    String constant(int bits, long value);

    /** The formula that a variable is within its bounds. */
    String range(Term variable);

    /** The formula of an {@link Operator#isTest() test}. */
    String test(Operator operator, Term a, Term b);

    /** The value of any other operator's term, or null if the theory cannot express it. */
    String value(Term term, Term a, Term b);

    /** A script that is satisfiable exactly if the condition can hold; null if the theory cannot express it. */
    default String script(Term condition, List<Term> variables) {
        StringBuilder script = new StringBuilder();
        for (Term variable : variables) {
            script.append("(declare-const %s %s)\n(assert %s)\n".formatted(variable.name(), sort(), range(variable)));
        }
        script.append("(assert\n");
        int open = 1;
        for (Term term : reachedFrom(condition)) {
            if (term.kind != Term.Kind.VARIABLE) {
                String definition = define(term);
                if (definition == null) {
                    return null;
                }
                script.append("(let ((")
                        .append(term.name())
                        .append(' ')
                        .append(definition)
                        .append("))\n");
                open++;
            }
        }
        return script.append(isTrue(condition))
                .append(")".repeat(open))
                .append("\n(check-sat)\n")
                .toString();
    }

    private String define(Term term) {
        if (term.isConstant()) {
            return constant(term.bits(), term.min);
        }
        Term a = term.operands.getFirst();
        Term b = term.operands.getLast();
        if (term.kind == Term.Kind.SELECT) {
            return "(ite %s %s %s)".formatted(isTrue(a), term.operands.get(1).name(), b.name());
        }
        String formula =
                switch (term.operator) {
                    case EQZ -> "(not " + isTrue(a) + ")";
                    case EQ -> "(= %s %s)".formatted(a.name(), b.name());
                    case NE -> "(distinct %s %s)".formatted(a.name(), b.name());
                    case AND, OR, XOR ->
                        a.isBit() && b.isBit()
                                ? "(%s %s %s)"
                                        .formatted(term.operator.name().toLowerCase(Locale.ROOT), isTrue(a), isTrue(b))
                                : null;
                    default -> term.operator.isTest() ? test(term.operator, a, b) : null;
                };
        return formula == null
                ? value(term, a, b)
                : "(ite %s %s %s)".formatted(formula, constant(term.bits(), 1), constant(term.bits(), 0));
    }

    private String isTrue(Term term) {
        return "(not (= %s %s))".formatted(term.name(), constant(term.bits(), 0));
    }

    /** The term and all that it is made of, operands first. */
    private static Collection<Term> reachedFrom(Term root) {
        TreeMap<Integer, Term> reached = new TreeMap<>(Map.of(root.id, root));
        for (Map.Entry<Integer, Term> at = reached.lastEntry(); at != null; at = reached.lowerEntry(at.getKey())) {
            at.getValue().operands.forEach(operand -> reached.put(operand.id, operand));
        }
        return reached.values();
    }
}
