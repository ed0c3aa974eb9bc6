package org.calx.maker.port;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Requests that a port has heard and not given out yet: the last {@value #MOST}. */
public final class QuoteRequests {
    static final int MOST = 1_024;

    private final Deque<QuoteRequest> heard = new ArrayDeque<>();

    public void add(QuoteRequest request) {
        if (heard.size() == MOST) {
            heard.removeFirst();
        }
        heard.addLast(request);
    }

    /** Gives them out, once. */
    public List<QuoteRequest> drain() {
        List<QuoteRequest> all = List.copyOf(heard);
        heard.clear();
        return all;
    }
}
