package org.calx.index.input;

import java.util.List;
import org.calx.api.internal.file.Bundled;
import org.calx.index.ReferencePrices;

/** The tables that the module carries. */
public final class Resources {
    private Resources() {}

    /** The lines of a table without blank lines and lines that begin with #. */
    public static List<String> lines(String name) {
        return Bundled.text(ReferencePrices.class, name)
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
    }

    /** The rows of a comma-separated table, its header left out. */
    public static List<String[]> rows(String name) {
        return lines(name).stream().skip(1).map(line -> line.split(",", -1)).toList();
    }
}
