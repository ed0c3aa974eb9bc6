package org.calx.acceptance.reference;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** Renders the commands and events of the message catalogue as Markdown. */
final class CataloguePage {
    private static final String INTRODUCTION = """
            # Log commands and events

            This page is [generated](../../CONTRIBUTING.md#documentation) from the \
            [message catalogue](../../common/catalogue/calx.xml), which also describes each field and type. \
            [Event stream](../internals/event-stream.md) explains the order of events, and [wire format](../internals/wire-format.md) their encoding. \
            The id is the SBE template id.
            """;

    private final Document catalogue;

    CataloguePage(Path file) throws IOException {
        try {
            catalogue =
                    DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file.toFile());
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException(file + " is not valid XML", e);
        }
    }

    String render() {
        return INTRODUCTION + table("Commands", "commandEnvelope") + table("Events", "eventEnvelope");
    }

    /** The catalogue's elements with this tag, or all of them for {@code *}. */
    List<Element> elements(String tag) {
        return elements(catalogue.getElementsByTagName(tag));
    }

    private String table(String heading, String envelope) {
        return "\n## " + heading + "\n\n| Name | Id | Meaning | Fields |\n| --- | --- | --- | --- |\n"
                + elements("sbe:message").stream()
                        .filter(message ->
                                fields(message).stream().anyMatch(field -> envelope.equals(field.getAttribute("type"))))
                        .sorted(Comparator.comparing(message -> message.getAttribute("name")))
                        .map(CataloguePage::row)
                        .collect(Collectors.joining());
    }

    private static String row(Element message) {
        String fields = fields(message).stream()
                .skip(1)
                .map(field -> "`" + field.getAttribute("name") + "`")
                .collect(Collectors.joining(", "));
        return "| `%s` | %s | %s | %s |\n"
                .formatted(
                        message.getAttribute("name"),
                        message.getAttribute("id"),
                        message.getAttribute("description"),
                        fields);
    }

    private static List<Element> fields(Element message) {
        return elements(message.getChildNodes());
    }

    private static List<Element> elements(NodeList nodes) {
        return IntStream.range(0, nodes.getLength())
                .mapToObj(nodes::item)
                .filter(Element.class::isInstance)
                .map(Element.class::cast)
                .toList();
    }
}
