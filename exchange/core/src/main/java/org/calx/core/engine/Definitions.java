package org.calx.core.engine;

import java.util.List;
import org.calx.core.event.ExchangeEvents;
import org.calx.model.ApiKey;
import org.calx.model.Fixing;
import org.calx.model.InstrumentKind;
import org.calx.model.InstrumentSpec;
import org.calx.model.MarketSpec;
import org.calx.model.ProductSpec;
import org.calx.model.ProtocolVersion;
import org.calx.model.RejectReason;
import org.calx.model.SenderRole;

/** What is listed and who takes part: each definition is checked, put into its table and told. */
final class Definitions {
    private final Venue venue;
    private final ExchangeEvents events;

    Definitions(Venue venue) {
        this.venue = venue;
        events = venue.events;
    }

    RejectReason registerSender(int senderId, SenderRole role, int accountId) {
        boolean isParticipant = role == SenderRole.PARTICIPANT;
        if (role == null || (!isParticipant && accountId != 0) || mustHaveKey(role)) {
            return RejectReason.INVALID_PARAMETER;
        }
        RejectReason reason = venue.senders.check(senderId);
        if (reason == RejectReason.NONE && isParticipant && !venue.accounts.exists(accountId)) {
            reason = RejectReason.UNKNOWN_ACCOUNT;
        }
        if (reason == RejectReason.NONE) {
            venue.senders.register(senderId, role, accountId);
            events.senderRegistered(senderId, role, accountId);
        }
        return reason;
    }

    /** Who signs is registered with a key, once the venue has keys. */
    private boolean mustHaveKey(SenderRole role) {
        return venue.senders.isKeyed() && role.signs();
    }

    RejectReason defineMarket(MarketSpec market) {
        RejectReason reason = venue.markets.checkDefine(market);
        if (reason == RejectReason.NONE) {
            venue.markets.define(market);
            events.marketDefined(market);
        }
        return reason;
    }

    RejectReason defineProduct(ProductSpec product) {
        RejectReason reason = venue.products.checkDefine(product, venue.markets);
        if (reason == RejectReason.NONE) {
            venue.products.define(product);
            events.productDefined(product);
        }
        return reason;
    }

    /** A payoff needs two operators, so it cannot be listed this way. */
    RejectReason listInstrument(InstrumentSpec instrument) {
        return instrument.payoff() == null ? list(instrument) : RejectReason.INVALID_PARAMETER;
    }

    RejectReason listPayoff(InstrumentSpec instrument) {
        if (instrument.payoff() == null) {
            return RejectReason.INVALID_PARAMETER;
        }
        int secondId = instrument.payoff().secondProductId();
        if (secondId != 0 && !venue.products.exists(secondId)) {
            return RejectReason.UNKNOWN_INDEX;
        }
        int id = instrument.instrumentId() == 0 ? freeId() : instrument.instrumentId();
        return instrument.unitsPerLot() != 1
                ? RejectReason.INVALID_PARAMETER
                : list(InstrumentSpec.payoff(
                        id,
                        instrument.symbol(),
                        instrument.productId(),
                        instrument.firstFixingDay(),
                        instrument.lastFixingDay(),
                        instrument.lastTradingDay(),
                        instrument.referencePriceMicros(),
                        instrument.payoff()));
    }

    /** The id above the highest, else the lowest free one. An id chosen by the proposer could be taken during the time lock. */
    private int freeId() {
        int id = venue.instruments.highestId() < venue.limits.maxInstruments() ? venue.instruments.highestId() + 1 : 1;
        while (venue.instruments.exists(id)) {
            id++;
        }
        return id;
    }

    private RejectReason list(InstrumentSpec instrument) {
        RejectReason reason = venue.instruments.checkList(instrument);
        if (reason == RejectReason.NONE) {
            // Only a product's first option changes how its margin is kept; older versions sum it up again for each.
            boolean keepsMargin = venue.protocol.has(ProtocolVersion.OPEN_VENUE)
                    && venue.products.spreads().hasOptions(instrument.productId());
            venue.instruments.list(instrument);
            countFixedDays(instrument);
            venue.orders.addBook(instrument.instrumentId());
            if (!keepsMargin) {
                venue.clearing.rules().noteListed(instrument);
            }
            venue.delisting.noteListing(instrument.instrumentId());
            events.instrumentListed(instrument);
            venue.trading.halts().noteListing();
            venue.trading.dailyLimits().begin(instrument.instrumentId());
            venue.funding.begin(instrument.instrumentId());
            venue.bounds.update(instrument.instrumentId());
        }
        return reason;
    }

    RejectReason openAccount(int accountId, String name) {
        RejectReason reason = venue.accounts.checkOpen(accountId, name);
        if (reason == RejectReason.NONE) {
            venue.accounts.open(accountId, name);
            venue.trading.clientOrderIds().open(accountId);
            events.accountOpened(accountId, name);
        }
        return reason;
    }

    RejectReason registerApiKey(ApiKey key) {
        if (venue.access.setsVersion(key)) {
            return venue.access.setVersion(key);
        }
        RejectReason reason = venue.apiKeys.checkRegister(key, venue.accounts, venue.protocol.version());
        if (reason == RejectReason.NONE) {
            List<ApiKey> changed = key.isRevoked()
                    ? venue.apiKeys.withDescendants(key).stream()
                            .map(ApiKey::revoked)
                            .toList()
                    : List.of(key);
            for (ApiKey each : changed) {
                venue.apiKeys.register(each);
                events.apiKeyRegistered(each);
            }
        }
        return reason;
    }

    RejectReason publishFixing(Fixing fixing) {
        RejectReason reason = venue.fixings.checkRecord(fixing, venue.products, venue.markets);
        if (reason == RejectReason.NONE) {
            Fixing replaced = venue.fixings.on(fixing.productId(), fixing.day());
            Fixing previous = venue.products.row(fixing.productId()).lastFixing();
            venue.fixings.record(fixing);
            venue.products.row(fixing.productId()).noteFixing(fixing);
            events.fixingPublished(fixing);
            if (replaced == null || replaced.priceMicros() != fixing.priceMicros()) {
                venue.marks.outdate(fixing.productId(), previous == null ? 0 : previous.priceMicros());
            }
            if (venue.protocol.has(ProtocolVersion.THIN_VENUE)) {
                venue.trading.quotes().expireAtFixing(fixing.productId());
            }
            venue.clearing.rules().noteFixing(fixing, venue.fixings);
            venue.trading.triggers().noteFixing(fixing);
        }
        return reason;
    }

    /** A month that is listed within its period has fixed days already. Before protocol version 13 they count from the next fixing. */
    private void countFixedDays(InstrumentSpec listed) {
        if (venue.protocol.has(ProtocolVersion.THIN_VENUE) && listed.kind() == InstrumentKind.MONTH_FUTURE) {
            int first = listed.firstFixingDay();
            int last = listed.lastFixingDay();
            venue.instruments.setFinalFixings(
                    listed.instrumentId(),
                    venue.fixings.count(listed.productId(), first, last)
                            - venue.fixings.countPreliminary(listed.productId(), first, last));
        }
    }
}
