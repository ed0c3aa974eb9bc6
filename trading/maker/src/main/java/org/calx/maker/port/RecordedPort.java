package org.calx.maker.port;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.calx.maker.Decision;
import org.calx.model.Side;

/** Puts the calls to a port into words for its recording, and makes them again from these. All go by the clock of the last poll, as their lines do. */
final class RecordedPort extends ForwardingPort {
    /** The last call of a session. */
    static final String CLOSE = "close";

    private final WireRecorder recorder;
    private boolean keepsFlow;

    RecordedPort(Port port, WireRecorder recorder) {
        super(port);
        this.recorder = recorder;
    }

    /** The call that words stand for, but for {@link #CLOSE}. @throws IllegalArgumentException if they stand for none */
    static Runnable call(Port port, String call, long nowNs) {
        String[] words = call.split(" ", call.startsWith("answer") ? 3 : -1);
        return switch (words[0] + "/" + (words.length - 1)) {
            case "begin/0" -> () -> port.begin(nowNs);
            case "alive/0" -> () -> port.keepAlive(nowNs);
            case "flow/0" -> port::keepFlow;
            case "cancel/0" -> port::cancelAll;
            case "quote/4", "take/4" -> order(port, words);
            case "answer/2" -> {
                QuoteRequest request = new QuoteRequest(words[2], id(port, words), 0);
                yield () -> port.answer(request);
            }
            default -> throw new IllegalArgumentException("is no call to a port");
        };
    }

    private static Runnable order(Port port, String[] words) {
        int id = id(port, words);
        Side side = Side.valueOf(words[2]);
        long ticks = Long.parseLong(words[3]);
        long lots = Long.parseLong(words[4]);
        return "quote".equals(words[0])
                ? () -> port.quote(id, side, ticks, lots)
                : () -> port.take(new Decision.Take(id, side, ticks, lots));
    }

    private static int id(Port port, String[] words) {
        int id = Integer.parseInt(words[1]);
        if (port.instrument(id) == null) {
            throw new IllegalArgumentException("names an instrument that the port does not know");
        }
        return id;
    }

    private void run(Supplier<String> words, Runnable work) {
        recorder.call(words, () -> {
            work.run();
            return null;
        });
    }

    @Override
    public int poll(long nowNs) {
        recorder.setTime(nowNs);
        return port.poll(nowNs);
    }

    @Override
    public boolean begin(long nowNs) {
        return recorder.call(() -> "begin", () -> {
            boolean hasBegun = port.begin(recorder.nowNs());
            if (hasBegun) {
                recorder.keepCall();
            }
            return hasBegun;
        });
    }

    @Override
    public void keepAlive(long nowNs) {
        run(() -> "alive", () -> port.keepAlive(recorder.nowNs()));
    }

    @Override
    public void keepFlow() {
        if (!keepsFlow) {
            keepsFlow = true;
            run(() -> "flow", recorder::keepCall);
            port.keepFlow();
        }
    }

    @Override
    public void quote(int instrumentId, Side side, long priceTicks, long lots) {
        // A mass quote leaves with the next poll, so the call is kept even if it sends nothing.
        run(() -> "quote " + instrumentId + " " + side + " " + priceTicks + " " + lots, recorder::keepCall);
        port.quote(instrumentId, side, priceTicks, lots);
    }

    @Override
    public void take(Decision.Take take) {
        run(
                () -> "take " + take.instrumentId() + " " + take.side() + " " + take.limitTicks() + " " + take.lots(),
                () -> port.take(take));
    }

    @Override
    public void answer(QuoteRequest request) {
        run(() -> "answer " + request.instrumentId() + " " + request.id(), () -> port.answer(request));
    }

    @Override
    public CompletableFuture<?> cancelAll() {
        return recorder.call(() -> "cancel", () -> {
            recorder.keepCall();
            return port.cancelAll();
        });
    }

    @Override
    public void close() {
        try {
            run(() -> CLOSE, port::close);
        } finally {
            recorder.close();
        }
    }
}
