package org.calx.acceptance.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static java.util.Map.entry;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Which package of the core may use which other; {@code engine}, the door, uses them all and is used by none. */
final class CoreRules {
    private static final Map<String, List<String>> PACKAGES = new TreeMap<>(Map.ofEntries(
            entry("event", List.of()),
            entry("book", List.of("snapshot")),
            entry("risk", List.of("clearing", "margin", "reference")),
            entry("clearing", List.of("contract", "event", "ledger", "margin", "position", "reference", "snapshot")),
            entry("contract", List.of("event", "snapshot")),
            entry("ledger", List.of("contract", "event", "snapshot")),
            entry("position", List.of()),
            entry("margin", List.of("contract", "event", "position", "reference", "snapshot")),
            entry(
                    "defaults",
                    List.of("clearing", "contract", "event", "ledger", "member", "reference", "risk", "snapshot")),
            entry("member", List.of("clearing", "contract", "event", "reference", "risk", "snapshot")),
            entry("delivery", List.of("clearing", "contract", "event", "ledger", "position", "reference", "snapshot")),
            entry("settlement", List.of("clearing", "contract", "event", "reference", "snapshot")),
            entry(
                    "trading",
                    List.of(
                            "book",
                            "clearing",
                            "contract",
                            "defaults",
                            "event",
                            "liveness",
                            "margin",
                            "reference",
                            "risk",
                            "snapshot")),
            entry("authority", List.of("reference", "snapshot")),
            entry("liveness", List.of("snapshot")),
            entry("reference", List.of("contract", "snapshot")),
            entry("snapshot", List.of())));

    private final String root;
    private final String core;

    CoreRules(String root) {
        this.root = root;
        core = root + ".core";
    }

    List<Rule> all() {
        List<Rule> rules = new ArrayList<>();
        PACKAGES.forEach((name, uses) -> rules.add(onlyUses(name, uses)));
        rules.add(ModuleRules.of(noClasses()
                .that()
                .resideOutsideOfPackage(root + ".acceptance..")
                .should()
                .dependOnClassesThat()
                .haveFullyQualifiedName(core + ".book.NaiveOrderBook")
                .as("nothing that trades uses the naive book")));
        return rules;
    }

    private Rule onlyUses(String name, List<String> uses) {
        List<String> allowed =
                new ArrayList<>(uses.stream().map(used -> core + "." + used).toList());
        allowed.add(core + "." + name);
        return ModuleRules.of(classes()
                .that()
                .resideInAPackage(core + "." + name + "..")
                .should()
                .onlyDependOnClassesThat(describe(
                        "are permitted",
                        used -> !ModuleRules.within(used, core)
                                || allowed.stream().anyMatch(a -> ModuleRules.within(used, a))))
                .as("core." + name + " uses " + (uses.isEmpty() ? "no other package" : uses + " alone")
                        + " of the core"));
    }
}
