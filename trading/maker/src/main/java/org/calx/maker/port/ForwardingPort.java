package org.calx.maker.port;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.calx.maker.Decision;
import org.calx.maker.Flow;
import org.calx.maker.ListedInstrument;
import org.calx.maker.Picture;
import org.calx.maker.ProtectionMirror;
import org.calx.model.Side;

/** Hands everything on to another port; for those that add something to it. */
abstract class ForwardingPort implements Port {
    final Port port;

    ForwardingPort(Port port) {
        this.port = port;
    }

    @Override
    public int poll(long nowNs) {
        return port.poll(nowNs);
    }

    @Override
    public boolean begin(long nowNs) {
        return port.begin(nowNs);
    }

    @Override
    public void keepAlive(long nowNs) {
        port.keepAlive(nowNs);
    }

    @Override
    public boolean isReady() {
        return port.isReady();
    }

    @Override
    public long heardNs() {
        return port.heardNs();
    }

    @Override
    public Picture take(long ageNs) {
        return port.take(ageNs);
    }

    @Override
    public Picture takeFutures(long ageNs) {
        return port.takeFutures(ageNs);
    }

    @Override
    public List<String> notices() {
        return port.notices();
    }

    @Override
    public void keepFlow() {
        port.keepFlow();
    }

    @Override
    public List<Flow> flow() {
        return port.flow();
    }

    @Override
    public ProtectionMirror protection() {
        return port.protection();
    }

    @Override
    public long bestTicks(int futureId, Side side) {
        return port.bestTicks(futureId, side);
    }

    @Override
    public ListedInstrument instrument(int instrumentId) {
        return port.instrument(instrumentId);
    }

    @Override
    public Picture.Quote quoted(int instrumentId, Side side) {
        return port.quoted(instrumentId, side);
    }

    @Override
    public boolean isBusy(int instrumentId, Side side) {
        return port.isBusy(instrumentId, side);
    }

    @Override
    public void quote(int instrumentId, Side side, long priceTicks, long lots) {
        port.quote(instrumentId, side, priceTicks, lots);
    }

    @Override
    public void take(Decision.Take decision) {
        port.take(decision);
    }

    @Override
    public List<QuoteRequest> requests() {
        return port.requests();
    }

    @Override
    public void answer(QuoteRequest request) {
        port.answer(request);
    }

    @Override
    public CompletableFuture<?> cancelAll() {
        return port.cancelAll();
    }

    @Override
    public void close() {
        port.close();
    }
}
