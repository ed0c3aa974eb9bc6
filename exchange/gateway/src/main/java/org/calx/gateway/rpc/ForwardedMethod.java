package org.calx.gateway.rpc;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.calx.gateway.forward.ServiceLink;
import org.calx.gateway.forward.Services;
import org.calx.model.AccountStatus;
import org.calx.service.method.ApiException;
import org.calx.service.method.MethodDeclaration;
import org.calx.service.method.Validator;
import org.calx.service.method.Wire;
import tools.jackson.databind.JsonNode;

/** The handler of a service's method: checks the parameters and the account's standing against the service's declaration, and passes the call on. */
record ForwardedMethod(RpcContext context, ServiceLink link, MethodDeclaration declaration) implements Method.Handler {

    /**
     * The service's method of that name, or null.
     *
     * @throws RpcException if the name is in the namespace of a service that has not yet said which methods it has
     */
    static Method find(RpcContext context, Services services, String name) {
        ServiceLink link = services.owner(name).orElse(null);
        if (link == null) {
            return null;
        }
        for (MethodDeclaration method :
                link.declaration().orElseThrow(link::unavailable).methods()) {
            if (method.name().equals(name)) {
                return new Method(
                        name,
                        Method.Access.of(method.access(), method.webSocketOnly()),
                        Method.Weight.valueOf(method.rate().name()),
                        method.summary(),
                        new ForwardedMethod(context, link, method));
            }
        }
        return null;
    }

    @Override
    public CompletionStage<JsonNode> handle(Call call) {
        if (declaration.webSocketOnly() && call.session().connection() == null) {
            throw new RpcException(ErrorCode.WEBSOCKET_ONLY, declaration.name() + " needs a WebSocket");
        }
        JsonNode params;
        try {
            params = Validator.read(declaration.params(), call.params().withoutCredentials());
        } catch (ApiException e) {
            throw RpcException.invalid(e.param().orElseThrow(), e.reason());
        }
        Wire.Call forwarded = new Wire.Call(declaration.name(), call.caller(declaration.access()), params);
        Wire.Standing standing = link.standing();
        if (!standing.needsCheck(forwarded)) {
            return link.call(forwarded, call.remainingNs());
        }
        return context.loop()
                .ask(() -> context.account(call.identity()).status())
                .thenComposeAsync(
                        status -> status == AccountStatus.ACTIVE
                                ? link.call(forwarded, call.remainingNs())
                                : CompletableFuture.failedFuture(
                                        RpcException.of(Wire.Failure.of(standing.rejection()))),
                        Thread::startVirtualThread);
    }
}
