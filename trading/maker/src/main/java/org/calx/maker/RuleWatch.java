package org.calx.maker;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.projectnessie.cel.checker.Decls;
import org.projectnessie.cel.tools.Script;
import org.projectnessie.cel.tools.ScriptException;
import org.projectnessie.cel.tools.ScriptHost;

/** Looks whether the conditions of the user's rules are true, and tells when that changes. */
public final class RuleWatch {
    private record Checked(Rule rule, Script condition) {}

    private final List<Checked> rules = new ArrayList<>();
    private final Set<Rule> met = new HashSet<>();

    /** Figures that some condition names; the others are not computed. */
    private final List<String> named;

    /** Checks the rules. @throws IllegalArgumentException if a condition is wrong; the message names the rule and the place in it */
    public RuleWatch(List<Rule> rules) {
        named = Figures.BY_NAME.keySet().stream()
                .filter(name -> rules.stream().anyMatch(rule -> rule.condition().contains(name)))
                .toList();
        if (!rules.isEmpty()) {
            ScriptHost host = ScriptHost.newBuilder().build();
            rules.forEach(rule -> this.rules.add(new Checked(rule, check(host, rule))));
        }
    }

    private static Script check(ScriptHost host, Rule rule) {
        Map<String, Object> nothing = new TreeMap<>();
        Figures.BY_NAME.keySet().forEach(name -> nothing.put(name, 0.0));
        ScriptHost.ScriptBuilder builder = host.buildScript(rule.condition());
        nothing.keySet().forEach(name -> builder.withDeclarations(Decls.newVar(name, Decls.Double)));
        try {
            Script condition = builder.build();
            if (condition.execute(Object.class, nothing) instanceof Boolean) {
                return condition;
            }
        } catch (ScriptException e) {
            throw new IllegalArgumentException(
                    "rule " + rule.name() + ": " + e.getMessage() + "\nknown are " + String.join(", ", nothing.keySet())
                            + ", with numbers such as 10.0",
                    e);
        }
        throw new IllegalArgumentException("rule " + rule.name() + ": the condition must be true or false");
    }

    /** Names of those whose condition is true. */
    List<String> holding() {
        return met.stream().map(Rule::name).sorted().toList();
    }

    /** Restrains the quotes as the rules whose condition is true ask for. @param told takes what has changed */
    void check(Figures all, List<QuotedMonth> months, List<Decision> told) {
        Map<String, Object> figures = new HashMap<>();
        named.forEach(name -> figures.put(name, Figures.BY_NAME.get(name).applyAsDouble(all)));
        for (Checked each : rules) {
            Rule rule = each.rule();
            boolean isMet = isTrue(each, figures);
            if (isMet ? met.add(rule) : met.remove(rule)) {
                told.add(new Decision.RuleChanged(rule, isMet));
            }
            if (isMet) {
                months.forEach(month -> month.restrain(rule.action()));
            }
        }
    }

    /** What cannot be computed is taken for true: a rule guards. */
    private static boolean isTrue(Checked each, Map<String, Object> figures) {
        try {
            return each.condition().execute(Boolean.class, figures);
        } catch (ScriptException _) {
            return true;
        }
    }
}
