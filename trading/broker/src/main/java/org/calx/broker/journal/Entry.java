package org.calx.broker.journal;

import java.time.Instant;
import java.util.List;
import org.calx.broker.client.BrokerException;
import org.calx.broker.core.Broker;
import org.calx.broker.core.Input;
import org.calx.broker.evidence.Decision;

/** One input, with the decisions that a replay must make again. */
public record Entry(long timeNs, Input input, List<Decision> decisions) {
    /**
     * Applies it to a broker that is catching up, which sends nothing.
     *
     * @throws IllegalStateException if the broker now decides differently
     */
    public void replay(Broker broker) {
        try {
            broker.apply(timeNs, input);
        } catch (BrokerException e) {
            if (!(input instanceof Input.Request)) {
                throw e;
            }
        }
        broker.actions().clear();
        if (!broker.decisions().equals(decisions)) {
            throw new IllegalStateException("the decisions at " + Instant.EPOCH.plusNanos(timeNs)
                    + " differ from the journal's; replay it with the version that wrote it");
        }
    }
}
