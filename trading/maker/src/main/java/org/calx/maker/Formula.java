package org.calx.maker;

import com.google.api.expr.v1alpha1.Type;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.projectnessie.cel.Env;
import org.projectnessie.cel.EnvOption;
import org.projectnessie.cel.Program;
import org.projectnessie.cel.ProgramOption;
import org.projectnessie.cel.checker.Decls;
import org.projectnessie.cel.common.types.DoubleT;
import org.projectnessie.cel.common.types.Err;
import org.projectnessie.cel.common.types.ref.Val;
import org.projectnessie.cel.interpreter.Activation;
import org.projectnessie.cel.interpreter.Interpretable;

/**
 * A user's formula over named doubles, in the Common Expression Language. Thread-safe.
 *
 * <p>cel-java orders doubles like {@link Double#compare}: NaN is above every number and -0.0 below 0.0, so a comparison with either would depend on
 * how it is written. Here every input and intermediate result that is not finite is an error, which CEL propagates, and zero has no sign.
 */
final class Formula {
    /** Nested macros such as {@code all} can take exponential time, on the thread that quotes. */
    private static final int MAX_OPERATIONS = 10_000;

    private final Program program;
    private final Type type;
    private int operations;

    /** @throws IllegalArgumentException if it does not compile or is too costly; the message has the place in it */
    Formula(String text, Collection<String> names) {
        Env env = Env.newEnv(EnvOption.declarations(
                names.stream().map(name -> Decls.newVar(name, Decls.Double)).toList()));
        Env.AstIssuesTuple parsed = env.parse(text);
        if (parsed.hasIssues()) {
            throw new IllegalArgumentException("parse failed: " + parsed.getIssues());
        }
        Env.AstIssuesTuple checked = env.check(parsed.getAst());
        if (checked.hasIssues()) {
            throw new IllegalArgumentException("check failed: " + checked.getIssues());
        }
        type = checked.getAst().getResultType();
        program = env.program(
                checked.getAst(),
                ProgramOption.customDecorator(
                        step -> step instanceof Interpretable.InterpretableCall ? new Guarded(step) : step));
        Map<String, Double> ones = new HashMap<>();
        names.forEach(name -> ones.put(name, 1.0));
        evaluate(ones);
        if (operations > MAX_OPERATIONS) {
            throw new IllegalArgumentException("it takes more than " + MAX_OPERATIONS + " operations; simplify it");
        }
    }

    /** Whether its result may be true or false. */
    boolean isCondition() {
        return type.equals(Decls.Bool) || type.equals(Decls.Dyn);
    }

    /** Whether its result may be a double. */
    boolean isNumber() {
        return type.equals(Decls.Double) || type.equals(Decls.Dyn);
    }

    /** Returns its value, or nothing if it cannot be computed. */
    synchronized Optional<Object> evaluate(Map<String, Double> inputs) {
        Map<String, Object> variables = new HashMap<>();
        inputs.forEach((name, value) -> variables.put(name, finite(value)));
        operations = 0;
        try {
            Val result = program.eval(variables).getVal();
            return Err.isError(result) ? Optional.empty() : Optional.ofNullable(result.value());
        } catch (RuntimeException _) {
            return Optional.empty();
        }
    }

    private static Val finite(double value) {
        return Double.isFinite(value) ? DoubleT.doubleOf(value + 0.0) : Err.newErr("not a finite number");
    }

    /** An operator or function whose result is checked. */
    private final class Guarded implements Interpretable {
        private final Interpretable step;

        private Guarded(Interpretable step) {
            this.step = step;
        }

        @Override
        public long id() {
            return step.id();
        }

        @Override
        public Val eval(Activation variables) {
            if (++operations > MAX_OPERATIONS) {
                // An error value would not end the loops around it.
                throw new IllegalStateException("too many operations");
            }
            Val result = step.eval(variables);
            return result instanceof DoubleT number ? finite(number.doubleValue()) : result;
        }
    }
}
