package org.calx.supervision.surveillance;

import com.google.api.expr.v1alpha1.Decl;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.projectnessie.cel.Env;
import org.projectnessie.cel.EnvOption;
import org.projectnessie.cel.Program;
import org.projectnessie.cel.checker.Decls;

/** An officer's condition in the Common Expression Language. Macros are off, so it has no loops and its cost is bounded by its length. */
public final class CelRule {
    /** The longest expression. */
    public static final int MAX_CHARACTERS = 1_000;

    private static final int MAX_BRACKETS = 40;
    private static final Pattern MATCHES = Pattern.compile("\\bmatches\\b");
    private static final List<String> TEXTS = List.of("event", "side", "symbol", "product", "phase");
    private static final List<String> WHOLE =
            List.of("account", "group", "lots", "position", "open_interest", "age_ms");
    private static final List<String> REAL = List.of("price", "mark");

    private final Program program;

    /** @throws IllegalArgumentException if it is too long, does not compile or is not a condition */
    public CelRule(String expression) {
        if (expression.length() > MAX_CHARACTERS) {
            throw new IllegalArgumentException("a rule may have " + MAX_CHARACTERS + " characters");
        }
        if (expression.chars().filter(c -> "([{".indexOf(c) >= 0).count() > MAX_BRACKETS) {
            throw new IllegalArgumentException("a rule may have " + MAX_BRACKETS + " pairs of brackets");
        }
        // This implementation's regular expressions backtrack, so one rule could stop the service.
        if (MATCHES.matcher(expression).find()) {
            throw new IllegalArgumentException("matches is off; use startsWith, endsWith or contains");
        }
        Env env = Env.newEnv(
                EnvOption.clearMacros(),
                EnvOption.declarations(Stream.of(
                                TEXTS.stream().map(name -> Decls.newVar(name, Decls.String)),
                                WHOLE.stream().map(name -> Decls.newVar(name, Decls.Int)),
                                REAL.stream().map(name -> Decls.newVar(name, Decls.Double)),
                                Stream.of("<", "<=", ">", ">=").map(CelRule::mixedComparison),
                                Stream.of(Measure.values()).map(measure -> Decls.newVar(measure.key(), Decls.Int)))
                        .flatMap(declarations -> declarations)
                        .toList()));
        Env.AstIssuesTuple compiled = env.compile(expression);
        if (compiled.hasIssues()) {
            throw new IllegalArgumentException(compiled.getIssues().toString());
        }
        if (!compiled.getAst().getResultType().equals(Decls.Bool)) {
            throw new IllegalArgumentException("a rule must be a condition, such as: cancels > 20 * fills");
        }
        program = env.program(compiled.getAst());
    }

    /** The specification allows {@code price > 2}, but the type checker lacks the overloads. */
    private static Decl mixedComparison(String operator) {
        return Decls.newFunction(
                "_" + operator + "_",
                Decls.newOverload("int" + operator + "double", List.of(Decls.Int, Decls.Double), Decls.Bool),
                Decls.newOverload("double" + operator + "int", List.of(Decls.Double, Decls.Int), Decls.Bool));
    }

    /** An error, such as a division by zero, is no hit. */
    boolean holds(Map<String, Object> variables) {
        try {
            return Boolean.TRUE.equals(program.eval(variables).getVal().value());
        } catch (RuntimeException error) {
            return false;
        }
    }
}
