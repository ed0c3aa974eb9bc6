package org.calx.gateway.rpc;

import java.util.concurrent.CompletionStage;
import org.calx.gateway.json.Json;
import org.calx.model.ProtocolVersion;
import org.calx.view.SideView;
import tools.jackson.databind.JsonNode;

/** Whether the caller's account keeps long and short lots apart. */
final class PositionModeMethods {
    private static final String MODE = "mode";
    private static final String NET = "net";
    private static final String LONG_SHORT = "long_short";

    private final RpcContext context;
    private final OrderCommands commands;

    PositionModeMethods(RpcContext context) {
        this.context = context;
        commands = new OrderCommands(context);
    }

    void register(MethodRegistry methods) {
        methods.bind("private/set_position_mode", this::set).bind("private/get_position_mode", this::get);
    }

    private CompletionStage<JsonNode> get(Call call) {
        return context.readAccount(call.identity(), account -> result(SideView.areKeptBy(account)));
    }

    private CompletionStage<JsonNode> set(Call call) {
        boolean isApart =
                switch (call.params().text(MODE)) {
                    case NET -> false;
                    case LONG_SHORT -> true;
                    default -> throw RpcException.invalid(MODE, "must be net or long_short");
                };
        // An older venue would not answer the command.
        if (context.mirror().venue().protocolVersion() < ProtocolVersion.THIN_VENUE.number()) {
            if (isApart) {
                throw RpcException.ofParam(ErrorCode.NOT_IMPLEMENTED, MODE, "this venue has only net positions yet");
            }
            return get(call);
        }
        int accountId = call.identity().accountId();
        return OrderCommands.send(() -> context.clientFor(call).setPositionMode(accountId, isApart))
                .thenApply(outcome -> {
                    commands.accepted(outcome);
                    return result(isApart);
                });
    }

    private static JsonNode result(boolean isApart) {
        return Json.object().put(MODE, isApart ? LONG_SHORT : NET);
    }
}
