package org.calx.maker;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.json.JsonMapper;

/** Settings as one line of text, exact to the last bit, so that a recording needs no other file. */
final class SettingsText {
    private static final int NUMBERS = 14;

    /** Begins a number that older recordings have not, and that is 0 there. */
    private static final String HEDGE_COST = "hedge-cost=";

    /** Begins a line with all {@link Parameters}: the first one, and one for each change. */
    static final String PARAMETERS = "parameters ";

    private SettingsText() {}

    static String write(MakerSettings settings) {
        return PARAMETERS + JsonMapper.shared().writeValueAsString(Parameters.of(settings));
    }

    /** Begins the line of a rule, which follows the settings. */
    static final String RULE = "rule ";

    static String write(Rule rule) {
        return RULE + rule.name() + " " + rule.action().word() + " " + rule.condition();
    }

    /** @throws IllegalArgumentException if the line has no rule */
    static Rule readRule(String line) {
        String[] words = line.split(" ", 4);
        if (words.length < 4) {
            throw new IllegalArgumentException("a rule has a name, an action and a condition");
        }
        return new Rule(words[1], words[3], Limit.Action.of(words[2]));
    }

    /** @throws IllegalArgumentException if the line has no settings */
    static MakerSettings read(String line) {
        return line.startsWith(PARAMETERS)
                ? Parameters.read(Parameters.ofJson(line.substring(PARAMETERS.length())))
                : readNumbers(line);
    }

    /** Older recordings have numbers in a row. */
    private static MakerSettings readNumbers(String line) {
        String[] words = line.split(" ");
        if (words.length <= NUMBERS || !words[0].equals("settings")) {
            throw new IllegalArgumentException("a recording begins with a maker's settings");
        }
        boolean hasHedgeCost = words.length > NUMBERS + 1 && words[NUMBERS + 1].startsWith(HEDGE_COST);
        double hedgeCost = hasHedgeCost ? Double.parseDouble(words[NUMBERS + 1].substring(HEDGE_COST.length())) : 0;
        List<Limit> limits = new ArrayList<>();
        for (int i = NUMBERS + (hasHedgeCost ? 2 : 1); i < words.length; i++) {
            String[] parts = words[i].toUpperCase(Locale.ROOT).split(":");
            limits.add(new Limit(
                    Limit.Kind.valueOf(parts[0]), Double.parseDouble(parts[1]), Limit.Action.valueOf(parts[2])));
        }
        return new MakerSettings(
                List.of(words[1].split(",")),
                Long.parseLong(words[2]),
                Double.parseDouble(words[3]),
                Double.parseDouble(words[4]),
                new InventoryQuotes(
                        Double.parseDouble(words[5]),
                        Double.parseDouble(words[6]),
                        Double.parseDouble(words[7]),
                        Double.parseDouble(words[8])),
                Integer.parseInt(words[9]),
                hedgeCost,
                Long.parseLong(words[10]),
                Long.parseLong(words[11]),
                Double.parseDouble(words[12]),
                Long.parseLong(words[13]),
                Integer.parseInt(words[14]),
                limits,
                Tactics.NONE);
    }
}
