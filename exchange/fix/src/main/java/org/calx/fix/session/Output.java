package org.calx.fix.session;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** Something that waits for a connection's writer. */
interface Output {
    /** What it counts against the limit of a slow reader. */
    int sizeBytes();

    void writeTo(OutputStream out) throws IOException;

    /** One message. */
    record Text(String message) implements Output {
        @Override
        public int sizeBytes() {
            return message.length();
        }

        @Override
        public void writeTo(OutputStream out) throws IOException {
            out.write(message.getBytes(StandardCharsets.ISO_8859_1));
        }
    }
}
