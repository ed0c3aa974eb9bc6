package org.calx.gateway.rpc;

import java.util.concurrent.CompletionStage;
import org.calx.gateway.json.Json;
import org.calx.view.KillSwitchView;
import tools.jackson.databind.JsonNode;

/** The kill switch of the caller's account. */
final class KillSwitchMethods {
    private static final String PULLED = "pulled";

    private final RpcContext context;
    private final OrderCommands commands;

    KillSwitchMethods(RpcContext context) {
        this.context = context;
        commands = new OrderCommands(context);
    }

    void register(MethodRegistry methods) {
        methods.bind("private/calx.set_kill_switch", this::set)
                .bind(
                        "private/calx.get_kill_switch",
                        call -> context.readAccount(call.identity(), account -> state(account.killSwitch())));
    }

    private CompletionStage<JsonNode> set(Call call) {
        call.params().text(PULLED);
        boolean pulled = call.params().flag(PULLED, false);
        int accountId = call.identity().accountId();
        return OrderCommands.send(() -> context.clientFor(call).setKillSwitch(accountId, pulled))
                .thenCompose(outcome -> {
                    commands.accepted(outcome, PULLED, "this venue has no kill switch yet");
                    return context.loop()
                            .ask(() -> state(context.account(call.identity()).killSwitch()));
                });
    }

    private static JsonNode state(KillSwitchView killSwitch) {
        return Json.object()
                .put(PULLED, killSwitch.isPulled())
                .put("by_account", killSwitch.byAccount())
                .put("by_venue", killSwitch.byVenue());
    }
}
