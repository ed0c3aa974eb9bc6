package org.calx.view;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.ApiKey;

/** The keys that the exchange has registered and not revoked. May be read by any thread. */
public final class ApiKeys {
    private final Map<String, ApiKey> byId = new ConcurrentHashMap<>();

    boolean apply(ExchangeEvent event, long sequence, long timestampNs) {
        if (event instanceof ExchangeEvent.ApiKeyRegistered(var key)) {
            byId.compute(key.keyId(), (_, _) -> key.isRevoked() ? null : key);
            return true;
        }
        return false;
    }

    /** All keys, by account and id. */
    public List<ApiKey> all() {
        return byId.values().stream()
                .sorted(Comparator.comparingInt(ApiKey::accountId).thenComparing(ApiKey::keyId))
                .toList();
    }

    /** The key with this id. */
    public Optional<ApiKey> find(String keyId) {
        return Optional.ofNullable(byId.get(keyId));
    }
}
