package org.calx.provider.engine.local;

import java.util.List;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * What an image runs by itself.
 *
 * @param program its {@code ENTRYPOINT}
 * @param arguments its {@code CMD}
 * @param folder its {@code WORKDIR}; empty for the root
 */
record EntryPoint(List<String> program, List<String> arguments, String folder) {
    static final EntryPoint NONE = new EntryPoint(List.of(), List.of(), "");

    static EntryPoint of(JsonNode config) {
        return new EntryPoint(
                words(config.path("Entrypoint")),
                words(config.path("Cmd")),
                config.path("WorkingDir").asString(""));
    }

    private static List<String> words(JsonNode list) {
        return list.valueStream().map(word -> word.asString("")).toList();
    }

    /** Runs it as {@code docker run IMAGE ARGUMENTS} would. */
    String script() {
        return """
            #!/bin/sh
            [ $# != 0 ] || set -- %s
            set -- %s "$@"
            if [ $# = 0 ]; then
              [ -z "$CALX_ENTRY_POINT_OPTIONAL" ] || exit 0
              echo "the image has no ENTRYPOINT or CMD; give a command" >&2
              exit 127
            fi
            [ -d %3$s ] || mkdir -p %3$s
            cd %3$s && exec "$@"
            """.formatted(
                        quoted(arguments),
                        quoted(program),
                        ImageAdditions.quote(folder.startsWith("/") ? folder : "/" + folder));
    }

    private static String quoted(List<String> words) {
        return words.stream().map(ImageAdditions::quote).collect(Collectors.joining(" "));
    }
}
