package org.calx.core.engine;

import java.util.Collection;
import org.calx.core.authority.Proposal;
import org.calx.core.event.ExchangeEvents;
import org.calx.core.ledger.HouseAccount;
import org.calx.core.liveness.Countdowns;
import org.calx.core.liveness.Defaults;
import org.calx.core.reference.Fixings;
import org.calx.core.reference.InstrumentPrices;
import org.calx.core.reference.Instruments;
import org.calx.core.reference.Markets;
import org.calx.core.reference.Products;
import org.calx.core.reference.RiskArrays;
import org.calx.model.Fixing;
import org.calx.model.HaltSubject;
import org.calx.model.InstrumentSpec;
import org.calx.model.MakerDuty;
import org.calx.model.MarginPolicy;
import org.calx.model.PrivilegeSet;
import org.calx.model.ProtocolVersion;

/** The rows of a state image, section by section: what is defined before what refers to it. */
final class ImageRows {
    /** Sections before the orders. */
    static final int SECTIONS = 11;

    private static final int VENUE = 0;
    private static final int SENDERS = 1;
    private static final int MARKETS = 2;
    private static final int PRODUCTS = 3;
    private static final int SPREADS = 4;
    private static final int FIXINGS = 5;
    static final int INSTRUMENTS = 6;
    private static final int ACCOUNTS = 7;
    private static final int KEYS = 8;
    private static final int PARAMETERS = 9;
    private static final int CLEARING = 10;

    /** Snapshots in the midst of an image count its places by these, whatever other house accounts there are. */
    private static final int HOUSE_PLACES = 4;

    private final Venue venue;
    private final ExchangeEvents events;
    private final ParameterImage parameters;

    ImageRows(Venue venue) {
        this.venue = venue;
        events = venue.events;
        parameters = new ParameterImage(venue);
    }

    /** How many places a section has; not every place has a row. */
    int count(int section) {
        return switch (section) {
            case VENUE, SPREADS -> 1;
            case SENDERS -> venue.senders.count();
            case MARKETS -> Markets.CAPACITY;
            case PARAMETERS -> ParameterImage.PLACES;
            case PRODUCTS, FIXINGS -> Products.CAPACITY;
            case INSTRUMENTS -> venue.instruments.highestId();
            case ACCOUNTS -> venue.accounts.highestId();
            case KEYS -> venue.apiKeys.size();
            case CLEARING -> HOUSE_PLACES + venue.accounts.highestId();
            default -> throw new IllegalArgumentException("no image section " + section);
        };
    }

    /** Tells the rows at a place, from 0. @return how many there were */
    int tell(int section, int index) {
        return switch (section) {
            case VENUE -> venue();
            case SENDERS -> sender(venue.senders.at(index));
            case MARKETS -> market(index + 1);
            case PRODUCTS -> product(index + 1);
            case SPREADS -> venue.clearing.collateral().tellKinds() + spreads();
            // There are as many module slots as products, and old snapshots count the sections.
            case FIXINGS ->
                fixings(index + 1) + venue.instruments.payoffModules().writeImage(index, events);
            case INSTRUMENTS -> instrument(index + 1);
            case ACCOUNTS -> account(index + 1);
            case KEYS -> key(index);
            case PARAMETERS -> parameters.tell(index);
            case CLEARING -> clearing(index);
            default -> throw new IllegalArgumentException("no image section " + section);
        };
    }

    private int venue() {
        events.venueOpened(venue.senders.at(0).senderId(), venue.growth.limits());
        venue.protocol.tell();
        venue.clock.tell();
        return 3
                + venue.calls.tellTime()
                + venue.interest.tell()
                + venue.governance.writeImage()
                + proposals()
                + venue.house.gaps.writeImage();
    }

    /** Tells again what waits for a second operator. */
    private int proposals() {
        if (!venue.protocol.has(ProtocolVersion.ORDER_TERMS)) {
            return 0;
        }
        int told = 0;
        for (Proposal proposal : venue.proposals.waiting()) {
            told += Approvals.tellMade(venue, proposal) + venue.governance.writeImage(proposal);
        }
        return told;
    }

    private int sender(Sender sender) {
        events.senderRegistered(sender.senderId(), sender.role(), sender.accountId());
        if (sender.hasKey()) {
            events.operatorKeySet(sender.senderId(), sender.role(), sender.key());
        }
        PrivilegeSet granted = venue.senders.grants().of(sender.senderId());
        if (granted != null) {
            events.privilegesSet(sender.senderId(), granted);
        }
        return (granted == null ? 1 : 2) + venue.retainedEvents.tell(sender.senderId());
    }

    private int market(int marketId) {
        if (!venue.markets.exists(marketId)) {
            return 0;
        }
        events.marketDefined(venue.markets.spec(marketId));
        events.marketPhaseChanged(marketId, venue.markets.businessDay(marketId), venue.markets.phase(marketId));
        return 2
                + venue.trading.halts().tellOf(HaltSubject.MARKET, marketId)
                + venue.house.dayEnds.tellOf(marketId)
                + venue.house.holidays.writeImage(marketId);
    }

    private int product(int productId) {
        if (!venue.products.exists(productId)) {
            return 0;
        }
        events.productDefined(venue.products.spec(productId));
        int rows = 1;
        if (venue.products.parameters(productId) != null) {
            events.productParametersSet(venue.products.parameters(productId));
            rows++;
        }
        if (venue.products.hasOwnRules(productId)) {
            events.riskRulesSet(venue.products.riskRules(productId));
            rows++;
        }
        if (!venue.products.policy(productId).equals(MarginPolicy.defaults(productId))) {
            events.marginPolicySet(venue.products.policy(productId));
            rows++;
        }
        if (venue.products.guards().has(productId)) {
            events.marketGuardsSet(venue.products.guards().of(productId));
            rows++;
        }
        if (venue.trading.blocks().table().areOffered(productId)) {
            events.blockRulesSet(venue.trading.blocks().table().rules(productId));
            rows++;
        }
        if (venue.trading.allocations().areInProduct(productId)) {
            events.matchingRulesSet(venue.trading.allocations().rules(productId));
            rows++;
        }
        if (venue.products.spreads().hasCharges(productId)) {
            events.marginChargesSet(venue.products.spreads().charges(productId).charges());
            rows++;
        }
        return rows
                + venue.trading.halts().tellOf(HaltSubject.PRODUCT, productId)
                + venue.clearing.fees().tellOfProduct(productId)
                + venue.house.paymentTerms.tellOfProduct(productId)
                + venue.house.priceShares.writeImage(productId)
                + venue.house.indexStates.writeImage(productId);
    }

    private int spreads() {
        if (venue.products.spreads().credits().places() == 0) {
            return 0;
        }
        events.commoditySpreadsSet(venue.products.spreads().credits().spreads());
        return 1;
    }

    /** Tells a product's remembered fixings from the oldest day on. */
    private int fixings(int productId) {
        if (!venue.products.exists(productId)) {
            return 0;
        }
        int businessDay =
                venue.markets.businessDay(venue.products.spec(productId).marketId());
        int rows = 0;
        for (int day = businessDay - Fixings.DAYS_BEHIND; day <= businessDay + Fixings.DAYS_AHEAD; day++) {
            Fixing fixing = venue.fixings.on(productId, day);
            if (fixing != null) {
                events.fixingPublished(fixing);
                rows++;
            }
        }
        return rows;
    }

    private int instrument(int instrumentId) {
        Instruments instruments = venue.instruments;
        if (!instruments.exists(instrumentId)) {
            return 0;
        }
        int rows = listing(instruments.spec(instrumentId)) + prices(instrumentId, instruments.prices());
        if (instruments.riskArrays().isPublished(instrumentId)) {
            RiskArrays arrays = instruments.riskArrays();
            events.riskArraySet(instrumentId, arrays.version(instrumentId), arrays.published(instrumentId));
            rows++;
        }
        return rows
                + venue.trading.halts().tellOf(HaltSubject.INSTRUMENT, instrumentId)
                + venue.trading.dailyLimits().tell(instrumentId)
                + venue.trading.volatilityCalls().tell(instrumentId)
                + venue.funding.tell(instrumentId)
                + venue.marks.writeImage(instrumentId)
                + venue.house.tellOfInstrument(instrumentId);
    }

    /** Reused ids are in no order, so an underlying or leg that the walk has not reached is listed first. */
    private int listing(InstrumentSpec spec) {
        int rows = 1;
        if (spec.option() != null) {
            rows += listingAhead(spec.option().underlyingId(), spec);
        } else if (spec.spread() != null) {
            rows += listingAhead(spec.spread().firstLegId(), spec)
                    + listingAhead(spec.spread().secondLegId(), spec);
        }
        events.instrumentListed(spec);
        return rows;
    }

    private int listingAhead(int neededId, InstrumentSpec by) {
        if (neededId < by.instrumentId() || !venue.protocol.has(ProtocolVersion.OPEN_VENUE)) {
            return 0;
        }
        events.instrumentListed(venue.instruments.spec(neededId));
        return 1;
    }

    private int prices(int instrumentId, InstrumentPrices prices) {
        int rows = 0;
        if (prices.hasMark(instrumentId)) {
            events.markSet(instrumentId, prices.markMicros(instrumentId));
            rows++;
            if (venue.protocol.has(ProtocolVersion.SPREADS_AND_PROTECTIONS)) {
                events.markDated(instrumentId, prices.markSetNs(instrumentId));
                rows++;
            }
        }
        long known = prices.hasMark(instrumentId)
                ? prices.markMicros(instrumentId)
                : venue.instruments.spec(instrumentId).referencePriceMicros();
        if (prices.valuationMicros(instrumentId) != known) {
            events.valuationSet(instrumentId, prices.valuationMicros(instrumentId));
            rows++;
        }
        if (venue.instruments.isExpired(instrumentId)) {
            events.instrumentExpired(
                    instrumentId,
                    prices.settledDay(instrumentId),
                    prices.settlementMicros(instrumentId),
                    prices.fixingCount(instrumentId));
            rows++;
        } else if (prices.settledDay(instrumentId) != InstrumentPrices.NEVER) {
            events.settlementPriceSet(
                    instrumentId,
                    prices.settledDay(instrumentId),
                    prices.settlementMicros(instrumentId),
                    prices.settlementTier(instrumentId));
            rows++;
        }
        return rows;
    }

    private int account(int accountId) {
        if (!venue.accounts.exists(accountId)) {
            return 0;
        }
        events.accountOpened(accountId, venue.accounts.name(accountId));
        int rows = 1;
        long graceNs = venue.liveness.defaults().graceNs(accountId);
        if (graceNs != Defaults.NONE) {
            events.cancelOnDisconnectSet(accountId, true, graceNs);
            rows++;
        }
        Countdowns countdowns = venue.liveness.countdowns();
        if (countdowns.dueNs(accountId) != 0) {
            events.countdownSet(accountId, countdowns.durationNs(accountId), countdowns.dueNs(accountId));
            rows++;
        }
        if (venue.accounts.hasOwnRisk(accountId)) {
            events.accountRiskSet(venue.accounts.risk(accountId));
            rows++;
        }
        return rows
                + venue.clearing.fees().tellOfAccount(accountId)
                + venue.clearing.payments().tellOf(accountId)
                + venue.clearing.collateral().tellOf(accountId)
                + venue.clearing.variation().writeGainsImage(accountId)
                + venue.calls.tellOf(accountId)
                + venue.auctions.tellOf(accountId)
                + duties(accountId)
                + venue.house.tellOf(accountId)
                + venue.trading.killSwitches().tellOf(accountId)
                + venue.trading.blocks().tellOf(accountId)
                + venue.trading.quoteRequests().tellOf(accountId)
                + venue.trading.quoteGroups().tellOf(accountId);
    }

    private int duties(int accountId) {
        Collection<MakerDuty> owed = venue.duties.of(accountId);
        if (!owed.isEmpty()) {
            owed.forEach(events::makerDutySet);
        }
        return owed.size();
    }

    private int key(int index) {
        return AccessDesk.emitKey(venue.apiKeys, index, events);
    }

    /** House accounts first, then the accounts. */
    private int clearing(int index) {
        int accountId = index + 1 - HOUSE_PLACES;
        if (accountId < 0) {
            return venue.clearing.snapshot().writeHouseImage(-1 - index);
        }
        if (accountId == 0) {
            return lastHouseAccounts();
        }
        if (!venue.accounts.exists(accountId)) {
            return 0;
        }
        int rows = venue.clearing.snapshot().writeAccountImage(accountId, venue.protocol.version())
                + venue.clearing.transfers().sides().writeImage(accountId);
        return venue.protocol.has(ProtocolVersion.DEFAULTER_PAYS_FIRST)
                ? rows + venue.clearing.transfers().todayLots().writeImage(accountId)
                : rows;
    }

    private int lastHouseAccounts() {
        int rows = 0;
        for (int id = -HOUSE_PLACES; id >= -HouseAccount.COUNT; id--) {
            rows += venue.clearing.snapshot().writeHouseImage(id);
        }
        return rows;
    }
}
