package org.calx.analytics.internal.bill;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.calx.analytics.internal.bill.BillFormat.Role;

/**
 * Finds exports that overlap, without keeping their rows. The parts of one export share days and accounts, so only a charge that occurs
 * twice shows an overlap. Each file gives a hash of each day's first charge, in an order that is the same for all files. The first charge
 * of a day that two exports cover is thus given by one part of each, however they are split.
 */
final class Fingerprints {
    private static final long MULTIPLIER = 0x9e3779b97f4a7c15L;
    private static final String SEPARATOR = ":";
    private static final List<Role> CHARGE = List.of(Role.START, Role.TEXT, Role.KIND, Role.OWNER, Role.RESOURCE);
    private static final List<Role> AMOUNTS = List.of(Role.QUANTITY, Role.COST, Role.LINE);
    private static final Comparator<First> ORDER =
            Comparator.comparing(First::start).thenComparing(First::fingerprint);

    private final Map<String, First> firstByDay = new HashMap<>();

    private record First(String start, String fingerprint) {}

    /**
     * Two bills with a charge in common.
     *
     * @param earlier the place of one in the list
     * @param later that of the other
     * @param isCertain false if the amounts differ, or if the charge names no resource and so may be that of a second, equal machine
     */
    record Overlap(int earlier, int later, boolean isCertain) {}

    void add(String day, BillRow row) {
        String start = row.text(Role.START);
        First known = firstByDay.get(day);
        if (known != null && known.start.compareTo(start) < 0) {
            return;
        }
        String fingerprint = hash(row, CHARGE) + SEPARATOR;
        if (!row.text(Role.RESOURCE).isEmpty() || !row.text(Role.LINE).isEmpty()) {
            fingerprint += hash(row, AMOUNTS);
        }
        First next = new First(start, fingerprint);
        if (known == null || ORDER.compare(next, known) < 0) {
            firstByDay.put(day, next);
        }
    }

    private static String hash(BillRow row, List<Role> roles) {
        long hash = 0;
        for (Role role : roles) {
            // A report gains columns during a month, so empty cells must not count.
            for (int place : row.places(role)) {
                String cell = row.cell(place);
                hash = cell.isEmpty() ? hash : (hash + cell.hashCode()) * MULTIPLIER;
            }
        }
        return Long.toUnsignedString(hash, Character.MAX_RADIX);
    }

    /** Those of the last days, as many as a bill takes. */
    List<String> list() {
        return new TreeMap<>(firstByDay)
                .reversed().values().stream()
                        .map(First::fingerprint)
                        .limit(CloudBill.MAX_USAGE)
                        .toList();
    }

    /** A certain overlap if there is one, or else a possible one. */
    static Optional<Overlap> find(List<CloudBill> bills) {
        Map<String, Integer> billByFingerprint = new HashMap<>();
        Map<String, Integer> billByCharge = new HashMap<>();
        Optional<Overlap> possible = Optional.empty();
        for (int at = 0; at < bills.size(); at++) {
            for (String fingerprint : bills.get(at).fingerprints().orElse(List.of())) {
                Integer same = billByFingerprint.putIfAbsent(fingerprint, at);
                if (same != null && same != at && !fingerprint.endsWith(SEPARATOR)) {
                    return Optional.of(new Overlap(same, at, true));
                }
                Integer similar = billByCharge.putIfAbsent(fingerprint.split(SEPARATOR, 2)[0], at);
                if (similar != null && similar != at) {
                    possible = Optional.of(new Overlap(similar, at, false));
                }
            }
        }
        return possible;
    }
}
