package org.calx.lab.scenario;

import org.calx.api.internal.file.Unchecked;

/** Where a scenario's commands and events are written, line by line. */
abstract class EventLines {
    private final Appendable out;
    private String announced;

    EventLines(Appendable out) {
        this.out = out;
    }

    /** Writes one line as it is. */
    final void line(String text) {
        Unchecked.run(() -> out.append(text).append('\n'));
    }

    /** Writes a line before the next event, unless another takes its place before. */
    final void announce(String text) {
        announced = text;
    }

    /** Writes an event. */
    final void event(String text) {
        if (announced != null) {
            line(announced);
            announced = null;
        }
        line("  " + text);
    }
}
