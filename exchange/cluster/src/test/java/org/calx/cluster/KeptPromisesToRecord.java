package org.calx.cluster;

import static org.calx.cluster.OrdersToRecord.done;
import static org.calx.cluster.OrdersToRecord.refused;

import org.calx.model.ApiKey;
import org.calx.model.Currency;
import org.calx.model.GapKind;
import org.calx.model.KeyKind;
import org.calx.model.ProtocolVersion;
import org.calx.model.PublicKey;
import org.calx.model.RejectReason;
import org.calx.model.internal.ApiVersion;

/** The commands of protocol version 14 in the recorded day. */
final class KeptPromisesToRecord {
    private KeptPromisesToRecord() {}

    static void run(DayToRecord day) {
        int scopes = ApiVersion.V1.scopesOfNewKey(ApiKey.TRADE, ProtocolVersion.KEPT_PROMISES.number());
        done(day.first, c -> c.createApiKey(1, scopes, KeyKind.HMAC, PublicKey.NONE, 0, 0, "early", ""));
        done(day.first, c -> c.registerApiKey(ApiVersion.V2.assignedTo(new ApiKey("early", 1, scopes))));
        refused(
                day.first,
                c -> c.registerApiKey(ApiVersion.V1.assignedTo(new ApiKey("early", 2, scopes))),
                RejectReason.UNKNOWN_API_KEY);
        done(day.first, c -> c.publishIndexState(1, 20_800, 2_600_000, 900, 5_000));
        refused(day.first, c -> c.settleDefault(1, Currency.USD, 0, true), RejectReason.NOTHING_OWED);
        day.both(c -> c.declareDefault(1, false));
        done(day.first, c -> c.settleDefault(1, Currency.USD, 0, true));
        done(day.gateway, c -> c.reportPresence(0));
        done(day.gateway, c -> c.recordLoss(GapKind.TAKEOVER, Long.MAX_VALUE));
    }
}
