package org.calx.supervision.screening;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Screens parties against lists. An index of letter triples finds candidates, whose words are then aligned. Thread-safe. */
public final class Screener {
    private static final int CANDIDATES = 120;
    /** A number with five characters or more, or a BIC, which may have no digit. */
    private static final Pattern IDENTIFIER = Pattern.compile("(?=.*\\d).{5,}|[A-Z]{8}([A-Z]{3})?");

    private static final Pattern LABEL = Pattern.compile("\\bIMO\\b|\\b\\p{L}?\\p{Ll}+\\b\\.?|[(),;]");

    /**
     * Who is screened.
     *
     * @param birthYear 0 if unknown
     * @param country an ISO 3166 two-letter code or an English name; may be empty
     */
    public record Party(String name, int birthYear, String country, List<String> identifiers) {
        /** A party of which only the name is known. */
        public static Party named(String name) {
            return new Party(name, 0, "", List.of());
        }
    }

    /** A listed party that may be the screened one. @param matchedName the name or alias that matched */
    public record Hit(ListEntry entry, String matchedName, double score, List<String> reasons) {}

    private record Listed(ListEntry entry, Name name, boolean weak) {}

    private final List<Listed> names = new ArrayList<>();
    /** How many keys each name has. An array, because a query reads most of them. */
    private final int[] keyCounts;

    private final Map<String, int[]> index = new HashMap<>();
    private final Map<String, List<ListEntry>> byIdentifier = new HashMap<>();

    /** Indexes these entries. */
    public Screener(List<ListEntry> entries) {
        Map<String, IntStream.Builder> postings = new HashMap<>();
        IntStream.Builder counts = IntStream.builder();
        for (ListEntry entry : entries) {
            Stream.concat(entry.names().stream(), entry.weakAliases().stream()).forEach(written -> {
                Name name = Name.of(written.substring(0, Math.min(written.length(), Name.MAX_CHARACTERS)));
                Set<String> keys = keys(name);
                keys.forEach(key -> postings.computeIfAbsent(key, absent -> IntStream.builder())
                        .add(names.size()));
                names.add(new Listed(entry, name, !entry.names().contains(written)));
                counts.add(keys.size());
            });
            withParts(entry.identifiers()).forEach(id -> byIdentifier
                    .computeIfAbsent(id, absent -> new ArrayList<>())
                    .add(entry));
        }
        postings.forEach((key, posting) -> index.put(key, posting.build().toArray()));
        keyCounts = counts.build().toArray();
    }

    /** The hits, best first, one for each listed party. */
    public List<Hit> screen(Party party) {
        Name name = Name.of(party.name());
        Map<String, Hit> best = new HashMap<>();
        Consumer<Hit> keep = hit -> best.merge(hit.entry().id(), hit, (x, y) -> y.score() > x.score() ? y : x);
        for (Listed listed : candidates(name)) {
            NameMatch match =
                    Alignment.compare(name, listed.name(), !listed.entry().person());
            if (match.match()) {
                adjusted(party, listed, match).ifPresent(keep);
            }
        }
        identifiers(party.identifiers()).forEach(id -> byIdentifier
                .getOrDefault(id, List.of())
                .forEach(entry -> keep.accept(new Hit(
                        entry,
                        entry.names().stream().findFirst().orElse(""),
                        1,
                        List.of("the same identifier: " + id)))));
        return best.values().stream()
                .sorted(Comparator.comparingDouble((Hit hit) -> -hit.score())
                        .thenComparing(hit -> hit.entry().id()))
                .toList();
    }

    private static Optional<Hit> adjusted(Party party, Listed listed, NameMatch match) {
        ListEntry entry = listed.entry();
        List<String> reasons = new ArrayList<>(match.reasons());
        double score = match.score();
        boolean born = entry.birthYears().stream().anyMatch(year -> Math.abs(year - party.birthYear()) <= 1);
        if (party.birthYear() != 0 && !entry.birthYears().isEmpty()) {
            score += born ? 0.05 : -0.2;
            reasons.add(
                    (born ? "the year of birth agrees with " : "the year of birth differs from ") + entry.birthYears());
        }
        String own = Countries.code(party.country());
        boolean country = !own.isEmpty()
                && entry.countries().stream().map(Countries::code).anyMatch(own::equals);
        if (country) {
            score += 0.03;
            reasons.add("the same country");
        }
        if (listed.weak()) {
            reasons.add("a weak alias");
        }
        return score < NameMatch.THRESHOLD || listed.weak() && !born && !country
                ? Optional.empty()
                : Optional.of(
                        new Hit(entry, listed.name().written(), Math.min(1, Math.round(score * 1e4) / 1e4), reasons));
    }

    /** The names that share most keys with this one; rare keys weigh more, and long names are not favoured. */
    private List<Listed> candidates(Name name) {
        float[] weights = new float[names.size()];
        Set<String> keys = keys(name);
        for (String key : keys) {
            int[] posting = index.getOrDefault(key, new int[0]);
            float weight =
                    (float) Math.log(1 + (double) names.size() / (1 + posting.length)) * (key.charAt(0) == '#' ? 2 : 1);
            for (int at : posting) {
                weights[at] += weight;
            }
        }
        PriorityQueue<Integer> top = new PriorityQueue<>(Comparator.comparingDouble(at -> weights[at]));
        float floor = 0;
        for (int at = 0; at < weights.length; at++) {
            if (weights[at] > 0) {
                weights[at] /= keys.size() + keyCounts[at];
                if (weights[at] > floor && top.add(at) && top.size() > CANDIDATES) {
                    floor = weights[top.remove()];
                }
            }
        }
        return top.stream().map(names::get).toList();
    }

    private static Set<String> keys(Name name) {
        Set<String> keys = new HashSet<>();
        for (Name.Word word : name.words()) {
            String padded = " " + word.folded() + " ";
            for (int i = 0; i + 3 <= padded.length(); i++) {
                keys.add(padded.substring(i, i + 3));
            }
            keys.add("#" + (word.text().startsWith("al") ? word.skeleton().substring(1) : word.skeleton()));
        }
        keys.add("#=" + Name.Word.of(name.joined()).skeleton());
        return keys;
    }

    private static Stream<String> identifiers(List<String> written) {
        return written.stream()
                .map(id -> id.toUpperCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}]", ""))
                .filter(IDENTIFIER.asMatchPredicate());
    }

    /** Lists put words around numbers, as in "IMO 9187629" or "Libyan Passport No. 96/184442", and several in one field. */
    private static Stream<String> withParts(List<String> written) {
        return identifiers(Stream.concat(
                                written.stream(),
                                written.stream()
                                        .filter(id -> LABEL.matcher(id).find())
                                        .flatMap(id -> Stream.of(LABEL.split(id))))
                        .toList())
                .distinct();
    }
}
