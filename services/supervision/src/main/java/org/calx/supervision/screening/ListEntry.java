package org.calx.supervision.screening;

import java.util.List;
import java.util.Optional;

/**
 * A listed person, organisation, vessel or aircraft.
 *
 * @param id the issuer and its number, such as {@code OFAC-2679}
 * @param names the primary name first, then the strong aliases
 * @param weakAliases names that never hit alone
 * @param birthYears all that the list gives
 * @param countries names or codes of citizenship, as the list writes them
 * @param identifiers numbers of passports and registrations
 */
public record ListEntry(
        String id,
        boolean person,
        List<String> names,
        List<String> weakAliases,
        List<Integer> birthYears,
        List<String> countries,
        List<String> identifiers,
        List<String> programs) {
    /** Among the programs, it marks an entry that is only a place, and whose names are its postal addresses. */
    static final String ADDRESS = "ADDRESS";

    /** Among the programs, it precedes the last day of a denial order. */
    static final String ENDS = "ENDS-";

    Optional<String> lastDay() {
        return programs.stream()
                .filter(each -> each.startsWith(ENDS))
                .map(each -> each.substring(ENDS.length()))
                .findFirst();
    }

    /** Without its last day, so that an officer's decision on a denial in force stays when it is extended. */
    ListEntry undated() {
        if (lastDay().isEmpty()) {
            return this;
        }
        return new ListEntry(
                id,
                person,
                names,
                weakAliases,
                birthYears,
                countries,
                identifiers,
                programs.stream().filter(each -> !each.startsWith(ENDS)).toList());
    }
}
