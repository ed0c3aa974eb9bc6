package org.calx.supervision.screening;

import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** An XML element by local names, since issuers change their namespaces. */
record Element(String name, Map<String, String> attributes, StringBuilder content, List<Element> children) {
    private static final int MAX_DEPTH = 40;

    /** Streams a document, and builds only the elements with these names. Document types are not resolved. */
    static void read(InputStream in, Set<String> names, Consumer<Element> taker) throws XMLStreamException {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty("jdk.xml.maxGeneralEntitySizeLimit", 0);
        factory.setProperty("jdk.xml.totalEntitySizeLimit", 0);
        XMLStreamReader xml = factory.createXMLStreamReader(in);
        while (xml.hasNext()) {
            if (xml.next() == XMLStreamConstants.START_ELEMENT && names.contains(xml.getLocalName())) {
                taker.accept(build(xml, 0));
            }
        }
    }

    private static Element build(XMLStreamReader xml, int depth) throws XMLStreamException {
        if (depth > MAX_DEPTH) {
            throw new XMLStreamException("elements are nested deeper than " + MAX_DEPTH, xml.getLocation());
        }
        Element element = new Element(xml.getLocalName(), new HashMap<>(), new StringBuilder(), new ArrayList<>());
        for (int i = 0; i < xml.getAttributeCount(); i++) {
            element.attributes.put(xml.getAttributeLocalName(i), xml.getAttributeValue(i));
        }
        for (int event = xml.next(); event != XMLStreamConstants.END_ELEMENT; event = xml.next()) {
            if (event == XMLStreamConstants.START_ELEMENT) {
                element.children.add(build(xml, depth + 1));
            } else if (event == XMLStreamConstants.CHARACTERS || event == XMLStreamConstants.CDATA) {
                element.content.append(xml.getText());
            }
        }
        return element;
    }

    String text() {
        return content.toString().strip();
    }

    /** The texts of the children with these names, in the order of the names. */
    String text(String... names) {
        return Stream.of(names)
                .flatMap(wanted -> children.stream().filter(child -> child.name.equals(wanted)))
                .map(Element::text)
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(" "));
    }

    String attribute(String key) {
        return attributes.getOrDefault(key, "");
    }

    /** The descendants with this name. */
    Stream<Element> all(String wanted) {
        return children.stream().flatMap(child -> child.name.equals(wanted) ? Stream.of(child) : child.all(wanted));
    }

    Stream<String> texts(String wanted) {
        return all(wanted).map(Element::text);
    }
}
