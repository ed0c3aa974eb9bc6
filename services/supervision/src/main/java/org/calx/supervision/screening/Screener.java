package org.calx.supervision.screening;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;
import java.time.ZoneOffset;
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
import org.calx.api.internal.env.Environment;

/** Screens parties against lists. An index of letter triples finds candidates, whose words are then aligned. Thread-safe. */
public final class Screener {
    /** The lowest score of a hit that restricts an account. */
    public static final double RESTRICTING_SCORE = 0.9;

    private static final double MAX_DOUBTFUL_SCORE = 0.89;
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
    public record Hit(ListEntry entry, String matchedName, double score, List<String> reasons) {
        /** Whether it is strong enough to restrict an account before an officer has looked at it. */
        @JsonProperty
        public boolean restricts() {
            return score >= RESTRICTING_SCORE;
        }
    }

    /** @param personal the name read as a person's; the same object unless that differs */
    private record Listed(ListEntry entry, Name name, Name personal, boolean weak) {}

    private record Place(ListEntry entry, String written, PostalAddress address) {}

    private final List<Place> places = new ArrayList<>();
    private final List<Listed> names = new ArrayList<>();
    /** How many keys each name has. An array, because a query reads most of them. */
    private final int[] keyCounts;

    private final Map<String, int[]> index = new HashMap<>();
    private final Map<String, List<Listed>> byKoreanKey = new HashMap<>();
    private final Map<String, List<ListEntry>> byIdentifier = new HashMap<>();

    /** Indexes these entries. */
    public Screener(List<ListEntry> entries) {
        Map<String, IntStream.Builder> postings = new HashMap<>();
        IntStream.Builder counts = IntStream.builder();
        for (ListEntry entry : entries) {
            if (entry.programs().contains(ListEntry.ADDRESS)) {
                entry.names().forEach(written -> places.add(new Place(entry, written, PostalAddress.of(written))));
                continue;
            }
            Stream.concat(entry.names().stream(), entry.weakAliases().stream()).forEach(written -> {
                Name name = Name.of(written.substring(0, Math.min(written.length(), Name.MAX_CHARACTERS)));
                Set<String> keys = keys(name);
                keys.forEach(key -> postings.computeIfAbsent(key, absent -> IntStream.builder())
                        .add(names.size()));
                Listed listed = new Listed(
                        entry,
                        name,
                        entry.person() ? personal(name) : name,
                        !entry.names().contains(written));
                names.add(listed);
                listed.personal.koreanKeys().forEach(key -> byKoreanKey
                        .computeIfAbsent(key, _ -> new ArrayList<>())
                        .add(listed));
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
        Consumer<Hit> keep = hit -> best.merge(hit.entry().id(), dated(hit), (x, y) -> y.score() > x.score() ? y : x);
        Name personal = personal(name);
        List<Listed> candidates = new ArrayList<>(candidates(name));
        personal.koreanKeys().forEach(key -> candidates.addAll(byKoreanKey.getOrDefault(key, List.of())));
        for (Listed listed : candidates) {
            NameMatch match = compare(name, personal, listed);
            if (match.match()) {
                adjusted(party, listed.entry.person() ? personal : name, listed, match)
                        .ifPresent(keep);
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

    /** The entries that are only an address, and may be this postal one. None restricts, since it may be a neighbour's. */
    public List<Hit> screenAddress(String written) {
        PostalAddress address = PostalAddress.of(written);
        return places.stream()
                .filter(place -> address.isAt(place.address))
                .map(place -> new Hit(place.entry, place.written, MAX_DOUBTFUL_SCORE, List.of("a listed address")))
                .toList();
    }

    private static Name personal(Name name) {
        return name.company() ? Name.ofPerson(name.written()) : name;
    }

    /** A listed person is also compared as if no word were a legal form, and the better reading counts. */
    private static NameMatch compare(Name name, Name personal, Listed listed) {
        if (!listed.entry.person()) {
            return Alignment.compareToOrganisation(name, listed.name);
        }
        NameMatch plain = Alignment.compare(name, listed.name, false);
        NameMatch asPeople =
                name.company() || listed.name.company() ? Alignment.compare(personal, listed.personal, false) : plain;
        return asPeople.score() > plain.score() ? asPeople : plain;
    }

    private static Optional<Hit> adjusted(Party party, Name name, Listed listed, NameMatch match) {
        ListEntry entry = listed.entry();
        List<String> reasons = new ArrayList<>(match.reasons());
        double score = match.score();
        boolean born = entry.birthYears().stream().anyMatch(year -> Math.abs(year - party.birthYear()) <= 1);
        Certainty.Birth birth = Certainty.Birth.UNKNOWN;
        if (party.birthYear() != 0 && !entry.birthYears().isEmpty()) {
            birth = born ? Certainty.Birth.AGREES : Certainty.Birth.DIFFERS;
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
        if (score < NameMatch.THRESHOLD || listed.weak() && !born && !country) {
            return Optional.empty();
        }
        Optional<String> doubt = entry.person()
                ? Certainty.doubtOfPerson(name, listed.personal, match.score(), birth)
                : Certainty.doubtOfOrganisation(name, listed.name, match.score(), party.birthYear() != 0);
        doubt.ifPresent(reasons::add);
        score = doubt.isPresent() || listed.weak() && !born
                ? Math.min(score, MAX_DOUBTFUL_SCORE)
                : Math.clamp(score, RESTRICTING_SCORE, 1);
        return Optional.of(new Hit(entry, listed.name().written(), Math.round(score * 1e4) / 1e4, reasons));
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

    /** A denial that has ended is still a warning sign, so it is reported and does not restrict. */
    private static Hit dated(Hit hit) {
        String today = LocalDate.ofInstant(Environment.now(), ZoneOffset.UTC).toString();
        return hit.entry()
                .lastDay()
                .filter(day -> day.compareTo(today) < 0)
                .map(day -> new Hit(
                        hit.entry(),
                        hit.matchedName(),
                        Math.min(hit.score(), MAX_DOUBTFUL_SCORE),
                        Stream.concat(hit.reasons().stream(), Stream.of("the denial ended on " + day))
                                .toList()))
                .orElseGet(() -> new Hit(hit.entry().undated(), hit.matchedName(), hit.score(), hit.reasons()));
    }
}
