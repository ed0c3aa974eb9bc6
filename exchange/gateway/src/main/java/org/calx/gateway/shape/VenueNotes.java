package org.calx.gateway.shape;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the venue wants every user to read, and in a demonstration the clock and the market maker that they may set.
 *
 * @param notice what kind of venue this is, empty for nothing to say
 * @param translations the same in other languages, by their codes, such as {@code zh}
 * @param attribution who must be named for the data behind the benchmarks
 * @param pace how fast a demonstration's days pass; empty everywhere else
 * @param demoMaker a demonstration's market maker; empty everywhere else
 * @param makerPages origins, such as {@code http://127.0.0.1:9301}, at which the web page may ask its user's own market maker
 */
public record VenueNotes(
        String notice,
        Map<String, String> translations,
        List<String> attribution,
        Optional<DayPace> pace,
        Optional<DemoMaker> demoMaker,
        List<String> makerPages) {
    /** Nothing to say. */
    public static final VenueNotes NONE = new VenueNotes("", List.of());

    public VenueNotes {
        translations = Map.copyOf(translations);
        attribution = List.copyOf(attribution);
        makerPages = List.copyOf(makerPages);
    }

    /** Notes of a venue whose page shows no market maker. */
    public VenueNotes(
            String notice, Map<String, String> translations, List<String> attribution, Optional<DayPace> pace) {
        this(notice, translations, attribution, pace, Optional.empty(), List.of());
    }

    /** Notes of a venue whose time nobody sets. */
    public VenueNotes(String notice, Map<String, String> translations, List<String> attribution) {
        this(notice, translations, attribution, Optional.empty());
    }

    /** Notes in one language. */
    public VenueNotes(String notice, List<String> attribution) {
        this(notice, Map.of(), attribution);
    }
}
