package org.calx.core.clearing;

import org.calx.core.contract.NumericBounds;
import org.calx.core.event.ExchangeEvents;
import org.calx.core.ledger.HouseAccount;
import org.calx.core.ledger.Ledger;
import org.calx.core.margin.Margins;
import org.calx.core.reference.Accounts;
import org.calx.core.reference.Instrument;
import org.calx.core.reference.Names;
import org.calx.core.reference.Products;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.margin.ConcentrationCaps;
import org.calx.model.ClearingBounds;
import org.calx.model.CollateralOrder;
import org.calx.model.CollateralOrder.DepositCollateral;
import org.calx.model.CollateralOrder.SetCollateralExclusion;
import org.calx.model.CollateralOrder.SetCollateralKind;
import org.calx.model.CollateralOrder.SetCollateralPrice;
import org.calx.model.CollateralOrder.WithdrawCollateral;
import org.calx.model.Currency;
import org.calx.model.JournalKind;
import org.calx.model.RejectReason;

/**
 * What covers margin besides cash in its currency: securities, of which the custodian has the paper and the exchange the register, and cash in
 * other currencies, which the ledger keeps apart. Nothing of it is ever paid with. All times are venue time.
 */
public final class Collateral {
    private final Products products;
    private final Accounts accounts;
    private final CollateralRegister register;
    private final Ledger ledger;
    private final Funds funds;
    private final Margins margins;
    private final ExchangeEvents events;
    private long nextStaleNs = Long.MAX_VALUE;

    Collateral(
            Products products,
            Accounts accounts,
            CollateralRegister register,
            Ledger ledger,
            Funds funds,
            Margins margins,
            ExchangeEvents events) {
        this.products = products;
        this.accounts = accounts;
        this.register = register;
        this.ledger = ledger;
        this.funds = funds;
        this.margins = margins;
        this.events = events;
    }

    /** What an account's collateral counts for, after haircuts and caps. */
    public long countedMicros(int accountId, Currency currency) {
        return register.countedMicros(accountId, currency);
    }

    /** The same with an order in the instrument, for whose product some collateral may not count. */
    public long countedMicros(int accountId, Instrument instrument) {
        return register.countedMicros(accountId, instrument.currency(), instrument.productId());
    }

    /** Does it, or says why not and changes nothing. */
    public RejectReason carryOut(CollateralOrder order, long venueNs) {
        return switch (order) {
            case SetCollateralKind c -> setKind(c);
            case SetCollateralExclusion c -> exclude(c);
            case SetCollateralPrice c -> setPrice(c, venueNs);
            case DepositCollateral c -> deposit(c);
            case WithdrawCollateral c -> withdraw(c);
            default -> throw new IllegalArgumentException("BackingDesk executes " + order);
        };
    }

    // Kinds and prices

    /** Declares a kind, or gives it other terms; what it is and covers stays. */
    private RejectReason setKind(SetCollateralKind terms) {
        boolean isPossible = terms.kindId() >= 1
                && terms.kindId() <= ClearingBounds.MAX_COLLATERAL_KINDS
                && terms.asset() != null
                && terms.covers() != null
                && !(terms.isCash() && terms.asset() == terms.covers())
                && NumericBounds.isWithin(terms.haircutBps(), 0, ConcentrationCaps.WHOLE_BPS)
                && NumericBounds.isWithin(terms.maxShareBps(), 1, ConcentrationCaps.WHOLE_BPS)
                && NumericBounds.isWithin(terms.maxPriceAgeNs(), 1, ClearingBounds.MAX_PRICE_AGE_NS)
                && !Names.isNotName(terms.name());
        CollateralKind kind = register.kinds.get(terms.kindId());
        if (!isPossible || kind != null && !isSame(kind.terms, terms)) {
            return RejectReason.INVALID_PARAMETER;
        }
        if (kind == null) {
            kind = new CollateralKind(terms);
            register.kinds.put(terms.kindId(), kind);
        }
        kind.terms = terms;
        noteStaleNs();
        tell(terms);
        register.recount(kind);
        return RejectReason.NONE;
    }

    private static boolean isSame(SetCollateralKind one, SetCollateralKind other) {
        return one.asset() == other.asset() && one.covers() == other.covers() && one.isCash() == other.isCash();
    }

    private void tell(SetCollateralKind terms) {
        events.collateralKindSet(
                terms.kindId(),
                terms.asset(),
                terms.isCash(),
                terms.covers(),
                terms.haircutBps(),
                terms.maxShareBps(),
                terms.maxPriceAgeNs(),
                terms.name());
    }

    /** Lets a kind count for nothing while an account is exposed to a product, or lets it count again. */
    private RejectReason exclude(SetCollateralExclusion command) {
        CollateralKind kind = register.kinds.get(command.kindId());
        if (kind == null) {
            return RejectReason.UNKNOWN_COLLATERAL;
        }
        int productId = command.productId();
        if (!products.exists(productId)) {
            return RejectReason.UNKNOWN_PRODUCT;
        }
        if (products.spec(productId).currency() != kind.terms.covers()) {
            return RejectReason.INVALID_PARAMETER;
        }
        if (command.excluded()) {
            kind.excludedProducts.add(productId);
        } else {
            kind.excludedProducts.remove(productId);
        }
        events.collateralExclusionSet(command.kindId(), productId, command.excluded());
        register.recount(kind);
        return RejectReason.NONE;
    }

    /** Sets a price, which counts from now on. */
    private RejectReason setPrice(SetCollateralPrice command, long venueNs) {
        CollateralKind kind = register.kinds.get(command.kindId());
        if (kind == null) {
            return RejectReason.UNKNOWN_COLLATERAL;
        }
        if (!NumericBounds.isWithin(command.priceMicros(), 1, ClearingBounds.MAX_COLLATERAL_PRICE_MICROS)) {
            return RejectReason.INVALID_PARAMETER;
        }
        kind.priceMicros = command.priceMicros();
        kind.pricedNs = venueNs;
        kind.isPriced = true;
        noteStaleNs();
        tellPrice(kind);
        register.recount(kind);
        return RejectReason.NONE;
    }

    private void tellPrice(CollateralKind kind) {
        events.collateralPriceSet(kind.terms.kindId(), kind.priceMicros, kind.pricedNs, !kind.isPriced);
    }

    /** Venue time at which the next price is too old, {@link Long#MAX_VALUE} for none. */
    public long nextStaleNs() {
        return nextStaleNs;
    }

    private void noteStaleNs() {
        nextStaleNs = Long.MAX_VALUE;
        for (CollateralKind kind : register.kinds.values()) {
            nextStaleNs = Math.min(nextStaleNs, kind.staleNs());
        }
    }

    /** Lets the prices that are too old count no more. @return how many */
    public int step(long venueNs) {
        int steps = 0;
        if (nextStaleNs <= venueNs) {
            for (CollateralKind kind : register.kinds.values()) {
                if (kind.staleNs() <= venueNs) {
                    kind.isPriced = false;
                    tellPrice(kind);
                    register.recount(kind);
                    steps++;
                }
            }
            noteStaleNs();
        }
        return steps;
    }

    // Deposits

    /** Books what the custodian has received, or sets cash of the account aside that it does not need. */
    private RejectReason deposit(DepositCollateral command) {
        int accountId = command.accountId();
        long face = command.faceMicros();
        RejectReason reason = check(accountId, command.kindId(), face);
        if (reason != RejectReason.NONE) {
            return reason;
        }
        CollateralKind kind = register.kinds.get(command.kindId());
        if (kind.faceMicros(accountId) > NumericBounds.MAX_CASH_MICROS - face) {
            return RejectReason.INVALID_PARAMETER;
        }
        Currency asset = kind.terms.asset();
        if (kind.terms.isCash()) {
            if (face > funds.withdrawableMicros(accountId, asset) - funds.unpaidGainsMicros(accountId, asset)) {
                return RejectReason.INSUFFICIENT_CASH;
            }
            ledger.post(JournalKind.COLLATERAL, accountId, HouseAccount.COLLATERAL, asset, face);
            funds.notePaid(accountId, asset, -face);
        }
        register.setFace(accountId, kind, kind.faceMicros(accountId) + face);
        return RejectReason.NONE;
    }

    private RejectReason check(int accountId, int kindId, long faceMicros) {
        if (!NumericBounds.isWithin(faceMicros, 1, NumericBounds.MAX_CASH_MICROS)) {
            return RejectReason.INVALID_PARAMETER;
        }
        if (!accounts.exists(accountId)) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        return register.kinds.containsKey(kindId) ? RejectReason.NONE : RejectReason.UNKNOWN_COLLATERAL;
    }

    /** Gives back what the account does not need: what is left must cover its margin, and it must owe nothing. */
    private RejectReason withdraw(WithdrawCollateral command) {
        int accountId = command.accountId();
        long face = command.faceMicros();
        RejectReason reason = check(accountId, command.kindId(), face);
        if (reason != RejectReason.NONE) {
            return reason;
        }
        CollateralKind kind = register.kinds.get(command.kindId());
        long held = kind.faceMicros(accountId);
        if (face > held || !isCoveredWith(accountId, kind, held - face)) {
            return RejectReason.INSUFFICIENT_COLLATERAL;
        }
        register.setFace(accountId, kind, held - face);
        if (kind.terms.isCash()) {
            Currency asset = kind.terms.asset();
            ledger.post(JournalKind.COLLATERAL, HouseAccount.COLLATERAL, accountId, asset, face);
            funds.notePaid(accountId, asset, face);
        }
        return RejectReason.NONE;
    }

    private boolean isCoveredWith(int accountId, CollateralKind kind, long faceMicros) {
        Currency currency = kind.terms.covers();
        long equity = funds.equityMicros(accountId, currency);
        long counted = register.countedWithFaceMicros(accountId, kind, faceMicros);
        return equity >= 0 && equity + counted >= margins.retainedMicros(accountId, currency);
    }

    /**
     * Has the house take as much of an account's collateral as covers what it owes in a currency, kind by kind at the price after the haircut.
     *
     * @return whether it has taken anything
     */
    public boolean take(int accountId, Currency currency) {
        return take(accountId, currency, 0);
    }

    /** The same until its equity has reached a target. */
    boolean take(int accountId, Currency currency, long targetMicros) {
        boolean hasTaken = false;
        for (CollateralKind kind : register.kinds.values()) {
            long owed = targetMicros - funds.equityMicros(accountId, currency);
            long held = kind.faceMicros(accountId);
            if (owed > 0 && kind.terms.covers() == currency && kind.valueMicros(held) > 0) {
                long face = kind.faceFor(accountId, owed);
                long paid = Math.min(owed, kind.valueMicros(face));
                if (kind.terms.isCash()) {
                    int fromId = HouseAccount.COLLATERAL;
                    int toId = HouseAccount.TAKEN_COLLATERAL;
                    ledger.post(JournalKind.COLLATERAL_TAKEN, fromId, toId, kind.terms.asset(), face);
                }
                ledger.post(JournalKind.COLLATERAL_TAKEN, HouseAccount.TAKEN_COLLATERAL, accountId, currency, paid);
                funds.notePaid(accountId, currency, paid);
                register.setFace(accountId, kind, held - face);
                hasTaken = true;
            }
        }
        return hasTaken;
    }

    /** What turns a defaulter's collateral and other currencies into the cash that it owes. */
    public Seizures seizures() {
        return new Seizures(this, register, ledger, funds);
    }

    // Command end, audit, images, snapshot

    void endCommand() {
        register.endCommand();
    }

    void audit() {
        register.audit();
    }

    /** Tells the kinds again, with their prices. @return how many rows */
    public int tellKinds() {
        int rows = 0;
        for (CollateralKind kind : register.kinds.values()) {
            tell(kind.terms);
            kind.excludedProducts.forEach(
                    productId -> events.collateralExclusionSet(kind.terms.kindId(), productId, true));
            rows += 1 + kind.excludedProducts.size();
            if (kind.priceMicros != 0) {
                tellPrice(kind);
                rows++;
            }
        }
        return rows;
    }

    /** Tells what an account has deposited, and what it counts for. @return how many rows */
    public int tellOf(int accountId) {
        return register.tellOf(accountId);
    }

    /** Whether the account has deposited any. */
    public boolean isHeldBy(int accountId) {
        return register.isHeldBy(accountId);
    }

    /** Writes everything. */
    public void writeTo(SnapshotWriter writer) {
        CollateralSnapshot.write(writer, register);
    }

    /** Reads it; there is none yet, and ledger and margin are read. */
    public void readFrom(SnapshotReader reader) {
        CollateralSnapshot.read(reader, register);
        noteStaleNs();
    }
}
