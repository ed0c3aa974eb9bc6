package org.calx.broker.journal;

/** Where entries go. */
public interface Journal {
    /** Takes a copy, which a crash may still lose. */
    void append(Entry entry);

    /** @param durable whether the entries must also survive a loss of power, because something will be sent */
    void flush(boolean durable);
}
