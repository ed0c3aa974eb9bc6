package org.calx.convert;

import java.util.List;
import java.util.stream.Stream;

/**
 * One value of a flattened message.
 *
 * @param path elements, blocks or a tag, separated by slashes. {@code A@B} joins a value and its qualifier, whose text is "qualifier value"
 */
record Leaf(String path, String value) {
    /** A message before a layout has read it. @param type such as {@code mt300}, {@code pacs.009} or {@code fix-8} */
    record Message(Syntax syntax, String type, List<Leaf> leaves) {}

    /** Splits a batch into one list for each entry, each with the leaves that come before or outside the entries. */
    static List<List<Leaf>> split(List<Leaf> common, List<List<Leaf>> entries) {
        return entries.isEmpty()
                ? List.of(common)
                : entries.stream()
                        .map(entry ->
                                Stream.concat(common.stream(), entry.stream()).toList())
                        .toList();
    }
}
