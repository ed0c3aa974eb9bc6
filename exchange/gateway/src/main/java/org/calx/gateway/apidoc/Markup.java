package org.calx.gateway.apidoc;

import java.util.List;
import java.util.Locale;

/** A page being written. Text is Markdown, limited to {@code `code`} and links to the page's own headings. */
interface Markup {

    void heading(int level, String text);

    void paragraph(String text);

    void table(List<String> header, List<List<String>> rows);

    void json(String text);

    String finish();

    /** The fragment that GitHub gives a heading. */
    static String anchor(String heading) {
        return heading.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-');
    }

    /** A link to a heading. */
    static String link(String heading) {
        return "[" + heading + "](#" + anchor(heading) + ")";
    }
}
