package org.calx.sdk;

import java.util.Collections;
import java.util.function.Consumer;
import org.calx.sdk.api.Changes;
import org.calx.sdk.api.TradingApi;
import tools.jackson.databind.JsonNode;

/** Notifications only say when to ask. The data comes from {@code calx.get_changes}, which goes on from a sequence number. */
final class AccountListener implements Listener<JsonNode> {
    private final CalxClient client;
    private final Consumer<Changes> onChanges;
    private long since;

    AccountListener(CalxClient client, long since, Consumer<Changes> onChanges) {
        this.client = client;
        this.since = since;
        this.onChanges = onChanges;
    }

    @Override
    public void onMessage(JsonNode data) {
        onGap();
    }

    @Override
    public void onGap() {
        Changes changes = client.send(TradingApi.getChanges(since));
        since = Math.max(since, changes.sequence());
        Collections.reverse(changes.trades());
        onChanges.accept(changes);
    }
}
