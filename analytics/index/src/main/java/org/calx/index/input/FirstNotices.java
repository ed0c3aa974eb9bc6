package org.calx.index.input;

import java.util.function.Consumer;

/** Passes on the first 20 rows that are left out, then once that there are more and where they are listed. */
public final class FirstNotices implements Consumer<String> {
    private static final int MOST_TOLD = 20;

    private final Consumer<String> notices;
    private int told;

    public FirstNotices(Consumer<String> notices) {
        this.notices = notices;
    }

    @Override
    public void accept(String notice) {
        if (told < MOST_TOLD) {
            notices.accept(notice);
        } else if (told == MOST_TOLD) {
            notices.accept("more rows are left out; rejected.csv of `calx index compute` lists them all");
        }
        told = Math.min(told + 1, MOST_TOLD + 1);
    }
}
