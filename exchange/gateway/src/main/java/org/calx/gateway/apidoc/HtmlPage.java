package org.calx.gateway.apidoc;

import java.util.List;

/** Writes a self-contained HTML page with a table of contents and no script. */
final class HtmlPage implements Markup {
    private static final String TEMPLATE = """
            <!doctype html>
            <html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
            <title>%s</title>
            <style>
            :root { color-scheme: light dark; font: 15px/1.5 system-ui, sans-serif; }
            body { margin: 0; display: grid; grid-template-columns: 23rem minmax(0, 60rem); }
            nav { position: sticky; top: 0; height: 100vh; overflow: auto; box-sizing: border-box; padding: 1rem; background: #8881; }
            nav a { display: block; color: inherit; font-size: 0.85rem; text-decoration: none; overflow-wrap: anywhere; }
            nav .h2 { margin-top: 0.8rem; font-size: 1rem; font-weight: 600; }
            main { padding: 0 2rem 4rem; }
            h3 { margin-top: 2.5rem; font-family: monospace; overflow-wrap: anywhere; }
            table { display: block; overflow: auto; border-collapse: collapse; }
            th, td { padding: 0.25rem 1rem 0.25rem 0; border-bottom: 1px solid #8884; text-align: left; vertical-align: top; }
            pre { padding: 0.6rem; border-radius: 6px; background: #8882; white-space: pre-wrap; overflow-wrap: anywhere; }
            @media (max-width: 60rem) { body { display: block; } nav { position: static; height: 30vh; } }
            </style></head>
            <body><nav aria-label="Contents">
            %s</nav><main>
            <p><a href="/api/openapi.json">OpenAPI</a> · <a href="/api/openrpc.json">OpenRPC</a> ·
            <a href="/api/asyncapi.json">AsyncAPI</a> · <a href="/api/reference.md">Markdown</a></p>
            %s</main></body></html>
            """;

    private final StringBuilder contents = new StringBuilder();
    private final StringBuilder body = new StringBuilder();

    @Override
    public void heading(int level, String text) {
        String anchor = Markup.anchor(text);
        body.append("<h%d id=\"%s\">%s</h%1$d>\n".formatted(level, anchor, escape(text)));
        if (level > 1) {
            contents.append("<a class=\"h%d\" href=\"#%s\">%s</a>\n".formatted(level, anchor, escape(text)));
        }
    }

    @Override
    public void paragraph(String text) {
        body.append("<p>").append(inline(text)).append("</p>\n");
    }

    @Override
    public void table(List<String> header, List<List<String>> rows) {
        body.append("<table>");
        row("th", header);
        rows.forEach(row -> row("td", row));
        body.append("</table>\n");
    }

    private void row(String tag, List<String> cells) {
        body.append("<tr>");
        cells.forEach(cell -> body.append("<%s>%s</%1$s>".formatted(tag, inline(cell))));
        body.append("</tr>\n");
    }

    @Override
    public void json(String text) {
        body.append("<pre>").append(escape(text)).append("</pre>\n");
    }

    @Override
    public String finish() {
        return TEMPLATE.formatted(Documents.TITLE, contents, body);
    }

    private static String inline(String markdown) {
        return escape(markdown)
                .replaceAll("`([^`]+)`", "<code>$1</code>")
                .replaceAll("\\[([^\\[\\]]+)]\\((#[\\w-]+)\\)", "<a href=\"$2\">$1</a>");
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
