package org.calx.gateway.apidoc;

import java.util.Collections;
import java.util.List;

/** Writes GitHub-flavoured Markdown. */
final class MarkdownPage implements Markup {
    private final StringBuilder out = new StringBuilder();

    @Override
    public void heading(int level, String text) {
        paragraph("#".repeat(level) + " " + text);
    }

    @Override
    public void paragraph(String text) {
        out.append(text).append("\n\n");
    }

    @Override
    public void table(List<String> header, List<List<String>> rows) {
        row(header);
        row(Collections.nCopies(header.size(), "---"));
        rows.forEach(this::row);
        out.append('\n');
    }

    private void row(List<String> cells) {
        cells.forEach(cell -> out.append("| ")
                .append(cell.replace("|", "\\|").replace('\n', ' '))
                .append(' '));
        out.append("|\n");
    }

    @Override
    public void json(String text) {
        paragraph("```json\n" + text + "\n```");
    }

    @Override
    public String finish() {
        return out.toString().stripTrailing() + "\n";
    }
}
