package org.calx.sdk;

import tools.jackson.databind.JsonNode;

/** Reads each message as a type. */
record TypedListener<T>(Class<T> type, Listener<T> listener) implements Listener<JsonNode> {
    @Override
    public void onMessage(JsonNode data) {
        listener.onMessage(Json.MAPPER.treeToValue(data, type));
    }

    @Override
    public void onLost() {
        listener.onLost();
    }

    @Override
    public void onGap() {
        listener.onGap();
    }

    @Override
    public void onEnd(CalxException cause) {
        listener.onEnd(cause);
    }
}
