package org.calx.grid.protocol.internal;

import java.io.InputStream;
import java.io.OutputStream;

/** One end of a byte stream through the venue. One thread may send while another receives. */
public interface Duplex {
    /** Sends a stream until it or this one ends. */
    void send(InputStream in);

    /**
     * Says that nothing more is sent.
     *
     * @param reason empty for an ordinary end
     */
    void end(String reason);

    /**
     * Passes on what arrives, until either stream ends.
     *
     * @return why; empty for an ordinary end
     */
    String receive(OutputStream out);
}
