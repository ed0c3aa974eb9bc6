package org.calx.supervision.screening;

import java.util.Arrays;

/** Distances between romanised words. */
final class Spelling {
    private static final String[] SOUNDS =
            "tsch ch tch ch sch sh ph f kh h gh g dh d th t dj j ck k ou u oo u ee i x ks q k w v y i".split(" ");
    private static final int HALVES = 2;

    private Spelling() {}

    /** The word with the spellings of one sound made equal, and doubled letters single. */
    static String fold(String word) {
        String text = word;
        for (int i = 0; i < SOUNDS.length; i += 2) {
            text = text.replace(SOUNDS[i], SOUNDS[i + 1]);
        }
        return single(text);
    }

    /** The consonants that Arabic and Hebrew script would write, with the letters that they confuse made equal. */
    static String skeleton(String folded) {
        StringBuilder out = new StringBuilder();
        for (char c : folded.toCharArray()) {
            if ("aeiouvh".indexOf(c) < 0) {
                int at = "gjcpz".indexOf(c);
                out.append(at < 0 ? c : "kkkbs".charAt(at));
            }
        }
        return single(out.toString());
    }

    /** Edits that turn one word into the other; swapping two neighbours is one edit. */
    static double edits(String a, String b) {
        return distance(a, b, HALVES);
    }

    /** As {@link #edits}, but exchanging one vowel for another counts half. */
    static double soundEdits(String a, String b) {
        return distance(a, b, 1);
    }

    /** Counts in half edits, because a minimum of integers is several times faster than one of doubles. */
    private static double distance(String a, String b, int vowelHalves) {
        int[] older = new int[b.length() + 1];
        int[] last = new int[b.length() + 1];
        int[] row = new int[b.length() + 1];
        Arrays.setAll(last, j -> HALVES * j);
        for (int i = 1; i <= a.length(); i++) {
            row[0] = HALVES * i;
            char x = a.charAt(i - 1);
            int forVowel = isVowel(x) ? vowelHalves : HALVES;
            for (int j = 1; j <= b.length(); j++) {
                char y = b.charAt(j - 1);
                int change = x == y ? 0 : forVowel != HALVES && isVowel(y) ? forVowel : HALVES;
                row[j] = Math.min(last[j - 1] + change, Math.min(last[j], row[j - 1]) + HALVES);
                if (i > 1 && j > 1 && x == b.charAt(j - 2) && y == a.charAt(i - 2)) {
                    row[j] = Math.min(row[j], older[j - 2] + HALVES);
                }
            }
            int[] free = older;
            older = last;
            last = row;
            row = free;
        }
        return (double) last[b.length()] / HALVES;
    }

    private static boolean isVowel(char c) {
        return c == 'a' || c == 'e' || c == 'i' || c == 'o' || c == 'u';
    }

    private static String single(String text) {
        StringBuilder out = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            if (i == 0 || text.charAt(i) != text.charAt(i - 1) || Character.isDigit(text.charAt(i))) {
                out.append(text.charAt(i));
            }
        }
        return out.toString();
    }
}
