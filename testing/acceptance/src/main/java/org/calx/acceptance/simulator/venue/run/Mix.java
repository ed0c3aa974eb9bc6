package org.calx.acceptance.simulator.venue.run;

import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.calx.acceptance.simulator.venue.story.Action;
import org.calx.acceptance.simulator.venue.story.Setup;
import org.calx.acceptance.simulator.venue.story.Trait;

/**
 * Which actions a story may have, and how many steps.
 *
 * @param only prefixes of actions' names, all of which take part; if it is empty, the seed draws the actions. One that is named in full
 *     happens at least once. {@code NAME@ROUND} is one step in that round, counted from 0
 * @param without prefixes of actions that take no part
 * @param pace multiplies the number of steps
 */
record Mix(List<String> only, List<String> without, boolean hasFaults, double pace) {
    private static final double OPTIONAL_SHARE = 0.7;
    private static final double FAULT_SHARE = 0.5;
    private static final List<Double> EMPHASES = List.of(0.5, 1.0, 1.0, 2.0);

    /** In UTC: twice in the session, shortly before its settlement window, and outside it. */
    private static final List<String> ROUNDS = List.of("09:00", "14:00", "20:30", "22:00");

    private static final List<String> CHINA_ROUNDS = List.of("02:00", "03:00", "06:30", "10:00");

    /** The steps in order of time. Each action has its own generator, so a new action leaves the others' steps alone. */
    List<Step> draw(Setup setup, List<Action> actions) {
        List<Step> steps = new ArrayList<>();
        List<Set<Trait>> cast = setup.cast();
        List<String> rounds = setup.isChina() ? CHINA_ROUNDS : ROUNDS;
        for (Action action : actions) {
            RandomGenerator random = setup.random(action.name());
            int[] fitting = IntStream.range(0, cast.size())
                    .filter(index -> cast.get(index).containsAll(action.traits()))
                    .toArray();
            if (!includes(action, random.nextDouble())
                    || fitting.length == 0
                    || setup.isSmall() && action.needsWholeVenue()) {
                continue;
            }
            double perDay = action.perDay() * pace * EMPHASES.get(random.nextInt(EMPHASES.size()));
            double firstDay = random.nextExponential() / perDay;
            if (only.contains(action.name()) && firstDay >= setup.days()) {
                firstDay %= setup.days();
            }
            for (double day = firstDay; day < setup.days(); day += random.nextExponential() / perDay) {
                // The last round gets half as many steps as each other one.
                LocalTime round = LocalTime.parse(rounds.get(random.nextInt(2 * rounds.size() - 1) / 2));
                Instant time =
                        setup.firstDate().plusDays((long) day).atTime(round).toInstant(ZoneOffset.UTC);
                steps.add(new Step(time, action.name(), fitting[random.nextInt(fitting.length)], random.nextLong()));
            }
        }
        steps.sort(Comparator.comparing(Step::seed));
        steps.addAll(0, scripted(setup, actions, rounds));
        steps.sort(Comparator.comparing(Step::time));
        return steps;
    }

    /** Returns whether an element of {@link #only} scripts a step of an action. */
    static boolean scripts(String element, String action) {
        return element.matches(Pattern.quote(action) + "@\\d{1,4}");
    }

    /** Returns the scripted steps in their given order. The first customer who fits takes each. */
    private List<Step> scripted(Setup setup, List<Action> actions, List<String> rounds) {
        List<Step> steps = new ArrayList<>();
        Map<String, RandomGenerator> generators = new HashMap<>();
        List<Set<Trait>> cast = setup.cast();
        for (String element : only) {
            for (Action action : actions) {
                if (scripts(element, action.name())) {
                    int round = Integer.parseInt(element.substring(action.name().length() + 1));
                    Instant time = setup.firstDate()
                            .plusDays(round / rounds.size())
                            .atTime(LocalTime.parse(rounds.get(round % rounds.size())))
                            .toInstant(ZoneOffset.UTC);
                    long seed =
                            generators.computeIfAbsent(element, setup::random).nextLong();
                    cast.stream()
                            .filter(traits -> traits.containsAll(action.traits()))
                            .findFirst()
                            .ifPresent(traits -> steps.add(new Step(time, action.name(), cast.indexOf(traits), seed)));
                }
            }
        }
        return steps;
    }

    private boolean includes(Action action, double draw) {
        if (without.stream().anyMatch(action.name()::startsWith) || action.kind() == Action.Kind.FAULT && !hasFaults) {
            return false;
        }
        if (!only.isEmpty()) {
            return only.stream().anyMatch(action.name()::startsWith);
        }
        return switch (action.kind()) {
            case BASIC -> true;
            case ON_REQUEST -> false;
            case OPTIONAL -> draw < OPTIONAL_SHARE;
            case FAULT -> draw < FAULT_SHARE;
        };
    }
}
