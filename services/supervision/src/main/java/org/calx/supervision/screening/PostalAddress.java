package org.calx.supervision.screening;

import java.text.Normalizer;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A postal address in Latin letters, as the words and numbers that identify its place, in any order. */
record PostalAddress(Set<String> parts) {
    /** A district, a postal code or the country may be missing. */
    private static final double MIN_SHARE = 0.7;

    private static final Pattern PART = Pattern.compile("\\d+|\\p{L}{2,}");
    private static final Pattern ORDINAL = Pattern.compile("(?<=\\d)(st|nd|rd|th)\\b");
    private static final Set<String> FILLERS = Set.of(
            "room",
            "rm",
            "unit",
            "flat",
            "suite",
            "ste",
            "office",
            "floor",
            "fl",
            "flr",
            "level",
            "no",
            "number",
            "the",
            "of",
            "and",
            "road",
            "rd",
            "street",
            "st",
            "avenue",
            "ave",
            "building",
            "bldg",
            "block",
            "blk");
    private static final Map<String, String> SPELLINGS = Map.of(
            "center",
            "centre",
            "ctr",
            "centre",
            "twr",
            "tower",
            "ind",
            "industrial",
            "comm",
            "commercial",
            "kln",
            "kowloon");

    static PostalAddress of(String written) {
        String plain = Normalizer.normalize(written, Normalizer.Form.NFKD)
                .replaceAll("\\p{M}", "")
                .toLowerCase(Locale.ROOT)
                .replaceAll("hong\\s*kong", "hk");
        return new PostalAddress(PART.matcher(ORDINAL.matcher(plain).replaceAll(""))
                .results()
                .map(MatchResult::group)
                .filter(part -> !FILLERS.contains(part))
                .map(part -> SPELLINGS.getOrDefault(part, part.replaceFirst("^0+(?=.)", "")))
                .collect(Collectors.toSet()));
    }

    /** Whether it has most of a listed address, and one of its numbers if that has any. */
    boolean isAt(PostalAddress listed) {
        Set<String> shared = listed.parts.stream().filter(parts::contains).collect(Collectors.toSet());
        return !shared.isEmpty()
                && shared.size() >= MIN_SHARE * listed.parts.size()
                && hasNumber(shared) == hasNumber(listed.parts);
    }

    private static boolean hasNumber(Set<String> parts) {
        return parts.stream().anyMatch(part -> Character.isDigit(part.charAt(0)));
    }
}
