package org.calx.gateway.session;

import org.calx.gateway.channel.Frame;

/** A message that waits to be written to one WebSocket. */
sealed interface Outgoing {

    /** What it counts for while it waits, characters. */
    int size();

    /** Called when it is its turn. */
    Frame frame();

    /**
     * An answer.
     *
     * @param first what happens before anyone can have read it
     */
    record Text(String text, Runnable first) implements Outgoing {
        @Override
        public int size() {
            return text.length();
        }

        @Override
        public Frame frame() {
            first.run();
            return Frame.text(text);
        }
    }

    /** A message that others may get too. */
    record Ready(Frame frame) implements Outgoing {
        @Override
        public int size() {
            return frame.bytes().length;
        }
    }

    /** The last one. */
    record Close(int code, String reason) implements Outgoing {
        @Override
        public int size() {
            return 0;
        }

        @Override
        public Frame frame() {
            return FrameWriter.close(code, reason);
        }
    }
}
