package org.calx.broker.journal;

import java.util.List;
import java.util.Map;
import org.calx.broker.client.BrokerException;
import org.calx.broker.client.OrderView;
import org.calx.broker.core.Action;
import org.calx.broker.core.Broker;
import org.calx.broker.core.Input;
import org.calx.broker.venue.VenuePort;

/** Joins a broker to its journal and its venues, so that nothing is sent before its cause is stored. */
public final class Engine {
    private final Broker broker;
    private final Journal journal;
    private final Map<String, ? extends VenuePort> ports;
    private boolean unflushed;

    public Engine(Broker broker, Journal journal, Map<String, ? extends VenuePort> ports) {
        this.broker = broker;
        this.journal = journal;
        this.ports = ports;
    }

    public Broker broker() {
        return broker;
    }

    /** As {@link Broker#apply}. A rejected request is journalled too; an input that breaks the broker is not. */
    public OrderView apply(long nowNs, Input input) {
        OrderView result;
        try {
            result = broker.apply(nowNs, input);
        } catch (BrokerException e) {
            if (input instanceof Input.Request) {
                append(nowNs, input);
            }
            throw e;
        }
        append(nowNs, input);
        return result;
    }

    private void append(long nowNs, Input input) {
        journal.append(new Entry(nowNs, input, List.copyOf(broker.decisions())));
        unflushed = true;
    }

    /**
     * Flushes the journal, and then calls the venues.
     *
     * @param answers whether a client is about to be told something
     */
    public void commit(boolean answers) {
        List<Action> actions = broker.actions();
        if (unflushed) {
            journal.flush(answers || !actions.isEmpty());
            unflushed = false;
        }
        for (Action action : actions) {
            action.call().accept(ports.get(action.venue()));
        }
        actions.clear();
    }
}
