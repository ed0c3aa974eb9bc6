package org.calx.gateway.rpc;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.calx.gateway.forward.Services;
import org.calx.gateway.rpc.Method.Access;
import org.calx.gateway.rpc.Method.Handler;
import org.calx.gateway.rpc.Method.Weight;

/** All methods by name. Filled before the first request, not changed afterwards. */
public final class MethodRegistry {
    private final Map<String, Method> methods = new LinkedHashMap<>();
    private Services services;

    /** Also finds the methods of these services, and adds the method that lists them. */
    public MethodRegistry withServices(Services forwarded) {
        services = forwarded;
        return query(
                "public/calx.get_services",
                Access.PUBLIC,
                "Lists the venue's services and whether each is available.",
                call -> CompletableFuture.completedFuture(forwarded.status()));
    }

    /** Adds a method that asks. */
    MethodRegistry query(String name, Access access, String summary, Handler handler) {
        return add(new Method(name, access, Weight.QUERY, summary, handler));
    }

    /** Adds a method that enters or changes orders; it takes no parameter that it does not know. */
    MethodRegistry order(String name, String summary, Handler handler) {
        return add(new Method(name, Access.TRADE, Weight.ORDER, summary, OrderParameters.checked(name, handler)));
    }

    /** Adds a method that cancels orders; it takes no parameter that it does not know. */
    MethodRegistry cancel(String name, String summary, Handler handler) {
        return add(new Method(name, Access.TRADE, Weight.CANCEL, summary, OrderParameters.checked(name, handler)));
    }

    /** Adds a method by which those who run the venue act; it has the rate of cancellations, so that no question holds up a halt. */
    MethodRegistry operate(String name, String summary, Handler handler) {
        return add(new Method(name, Access.PUBLIC, Weight.CANCEL, summary, handler));
    }

    private MethodRegistry add(Method method) {
        if (methods.put(method.name(), method) != null) {
            throw new IllegalArgumentException("method twice: " + method.name());
        }
        return this;
    }

    /** The method, or null. */
    Method find(String name) {
        Method own = methods.get(name);
        return own != null || services == null ? own : ForwardedMethod.find(services, name);
    }

    /** All methods in the order of the documentation. */
    public Collection<Method> all() {
        return methods.values();
    }
}
