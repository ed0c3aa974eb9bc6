package org.calx.fix.business;

import java.util.List;
import org.calx.api.event.ExchangeEvent;
import org.calx.fix.message.RequestType;

/** The events of one command or timer tick, and the request that caused them if it came through this acceptor. */
final class Execution {
    final long firstSequence;
    final long timestampNs;
    final List<ExchangeEvent> events;
    /** Null if the command came from elsewhere. */
    Request request;
    /** Whether the events have produced the execution report that answers the request. */
    boolean isAnswered;

    Execution(long firstSequence, long timestampNs, List<ExchangeEvent> events) {
        this.firstSequence = firstSequence;
        this.timestampNs = timestampNs;
        this.events = events;
    }

    long lastSequence() {
        return firstSequence + events.size() - 1;
    }

    /** Null for a timer tick. */
    ExchangeEvent.CommandResult result() {
        return events.getLast() instanceof ExchangeEvent.CommandResult result ? result : null;
    }

    <T> List<T> all(Class<T> kind) {
        return events.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    boolean isFor(RequestType type) {
        return request != null && request.type() == type;
    }

    boolean isNewOrder(long orderId) {
        return (isFor(RequestType.NEW_ORDER) || isFor(RequestType.NEW_MULTILEG)) && result().reference() == orderId;
    }

    boolean isReplace(long orderId) {
        return !isAnswered
                && (isFor(RequestType.REPLACE) || isFor(RequestType.REPLACE_MULTILEG))
                && result().reference() == orderId;
    }

    boolean isCancel(long orderId) {
        return !isAnswered && isFor(RequestType.CANCEL) && result().reference() == orderId;
    }
}
