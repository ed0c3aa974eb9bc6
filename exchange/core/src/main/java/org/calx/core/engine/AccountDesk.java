package org.calx.core.engine;

import org.calx.core.clearing.Holds;
import org.calx.core.clearing.Payments;
import org.calx.core.member.Members;
import org.calx.core.trading.Trading;
import org.calx.model.ApiKey;
import org.calx.model.BlockTerms;
import org.calx.model.Currency;
import org.calx.model.GapKind;
import org.calx.model.KeyKind;
import org.calx.model.KeyTerms;
import org.calx.model.OrderSelection;
import org.calx.model.Privilege;
import org.calx.model.ProtocolVersion;
import org.calx.model.PublicKey;
import org.calx.model.QuoteGroupLimits;
import org.calx.model.QuoteRequest;
import org.calx.model.RejectReason;
import org.calx.model.TransferPurpose;

/** The part of the {@link Exchange}'s door at which accounts are protected, and trade beside the book. */
public final class AccountDesk {
    private final CommandEnvelope envelope;
    private final End end;
    private Trading trading;
    private LivenessDesk liveness;
    private Payments payments;
    private AuctionDesk auctions;
    private ClearingDesk house;
    private AccessDesk access;
    private Outflows outflows;

    /** How a command ends that was carried out or refused. */
    @FunctionalInterface
    interface End {
        void finish(RejectReason reason, long reference);
    }

    AccountDesk(CommandEnvelope envelope, End end) {
        this.envelope = envelope;
        this.end = end;
    }

    /** The venue has opened. */
    void open(Venue venue, LivenessDesk newLiveness, AuctionDesk newAuctions) {
        trading = venue.trading;
        liveness = newLiveness;
        auctions = newAuctions;
        house = venue.house;
        access = venue.access;
        outflows = venue.outflows;
        access.open(newLiveness);
        payments = venue.clearing.payments();
    }

    /** Repeats a sender's note on an account's next commands in the event stream. Takes no place in the window of commands. */
    public void noteBatch(CommandHeader header, int subject, long detail, long firstCommand) {
        envelope.repeatNote(header, subject, detail, firstCommand);
    }

    /** Notes that a gateway or a service serves customers, and records the outage that this ends. */
    public void reportPresence(CommandHeader header, long servedNs) {
        if (envelope.beginService(header)) {
            RejectReason reason = house.gaps.reportPresence(envelope.sender(), servedNs, envelope.nowNs());
            end.finish(reason, house.gaps.gatewaysPresentNs());
        }
    }

    /** Records that the history after a log time was lost. */
    public void recordLoss(CommandHeader header, GapKind kind, long fromNs) {
        if (envelope.beginService(header)) {
            end.finish(house.gaps.recordLoss(envelope.sender(), kind, fromNs, envelope.nowNs()), 0);
        }
    }

    /** Sets, makes or takes away the account's quote group of this name. */
    public void setQuoteGroup(CommandHeader header, int accountId, QuoteGroupLimits limits, String name) {
        setVegaQuoteGroup(header, accountId, limits, 0, name);
    }

    /** The same with a limit on vega: what the lots of a window gain or lose when volatility rises by its scan range, 0 for none. */
    public void setVegaQuoteGroup(
            CommandHeader header, int accountId, QuoteGroupLimits limits, long vegaMicros, String name) {
        if (envelope.beginOrders(header, accountId)) {
            end.finish(
                    trading.quotes().setGroup(accountId, name, limits, vegaMicros),
                    trading.quotes().groupNumber());
        }
    }

    /** Lets a quote group that is frozen take orders again, and forgets what it has traded. */
    public void resetQuoteGroup(CommandHeader header, int accountId, int quoteGroup) {
        if (envelope.beginOrders(header, accountId)) {
            end.finish(trading.quotes().resetGroup(accountId, quoteGroup), 0);
        }
    }

    /** Cancels those of an account's orders that fit a selection, oldest first. */
    public void cancelOrders(CommandHeader header, int accountId, OrderSelection selection) {
        if (envelope.beginCancel(header, accountId)) {
            end.finish(trading.massCancels().cancel(accountId, selection), 0);
        }
    }

    /** Asks everybody in an instrument for prices. */
    public void requestQuote(
            CommandHeader header,
            int accountId,
            int instrumentId,
            int sides,
            long quantityLots,
            long durationNs,
            boolean anonymous) {
        if (envelope.beginOrders(header, accountId)) {
            QuoteRequest request = new QuoteRequest(instrumentId, sides, quantityLots, durationNs, anonymous);
            end.finish(
                    trading.quoteRequests().ask(accountId, request),
                    trading.quoteRequests().lastId());
        }
    }

    /** Takes one side of a trade that was agreed outside the book. */
    public void proposeBlock(CommandHeader header, int accountId, BlockTerms terms, long nonceHigh, long nonceLow) {
        if (envelope.beginOrders(header, accountId)) {
            end.finish(
                    trading.blocks().propose(accountId, terms, nonceHigh, nonceLow),
                    trading.blocks().reference());
        }
    }

    /** Takes the other side, and clears the trade. */
    public void confirmBlock(
            CommandHeader header, int accountId, long blockId, BlockTerms terms, long nonceHigh, long nonceLow) {
        if (envelope.beginOrders(header, accountId)) {
            end.finish(
                    trading.blocks().confirm(accountId, blockId, terms, nonceHigh, nonceLow),
                    trading.blocks().reference());
        }
    }

    /** Withdraws a side that nobody has confirmed. */
    public void withdrawBlock(CommandHeader header, int accountId, long blockId) {
        if (envelope.beginOrders(header, accountId)) {
            end.finish(trading.blocks().withdraw(accountId, blockId), 0);
        }
    }

    /** Sets whether an account keeps long and short lots apart. */
    public void setPositionMode(CommandHeader header, int accountId, boolean lotsApart) {
        if (envelope.beginOrders(header, accountId)) {
            end.finish(trading.setPositionMode(accountId, lotsApart), 0);
        }
    }

    /** Pulls an account's kill switch, by which all its orders are cancelled and no others taken, or lifts it. */
    public void setKillSwitch(CommandHeader header, int accountId, boolean pulled) {
        Privilege ofVenue = pulled ? Privilege.PULL_KILL_SWITCH : Privilege.LIFT_KILL_SWITCH;
        if (envelope.beginProtection(header, accountId, ofVenue)) {
            end.finish(liveness.setKillSwitch(accountId, pulled, envelope.isOfVenue(), envelope.nowNs()), 0);
        }
    }

    /** Creates an API key or a session. {@link KeyTerms} describes the parameters. */
    public void createApiKey(
            CommandHeader header,
            int accountId,
            int scopes,
            KeyKind kind,
            PublicKey verifier,
            long expiresMs,
            int personId,
            String keyId,
            String allowedIps) {
        if (envelope.beginProtection(header, accountId, Privilege.REGISTER_API_KEY)) {
            KeyTerms terms = new KeyTerms(kind, verifier, expiresMs, personId, allowedIps);
            end.finish(
                    access.createKey(
                            new ApiKey(keyId, accountId, scopes), terms, envelope.isOfVenue(), envelope.nowNs()),
                    0);
        }
    }

    /** Creates an API key on behalf of another key or a session. */
    public void createChildApiKey(
            CommandHeader header,
            int accountId,
            int scopes,
            KeyKind kind,
            PublicKey verifier,
            long expiresMs,
            boolean replacesParent,
            String keyId,
            String allowedIps,
            String parentKeyId) {
        if (envelope.beginProtection(header, accountId, Privilege.REGISTER_API_KEY)) {
            KeyTerms terms = new KeyTerms(kind, verifier, expiresMs, 0, allowedIps);
            end.finish(
                    access.createChildKey(
                            new ApiKey(keyId, accountId, scopes), terms, parentKeyId, replacesParent, envelope.nowNs()),
                    0);
        }
    }

    /** Revokes an API key with its descendants or ends a session, and optionally cancels the account's orders and pending withdrawals. */
    public void revokeApiKey(CommandHeader header, int accountId, boolean cancel, String keyId) {
        if (envelope.beginProtection(header, accountId, Privilege.REGISTER_API_KEY)) {
            end.finish(access.revokeKey(accountId, keyId, cancel, envelope.isOfVenue(), envelope.nowNs()), 0);
        }
    }

    /** Rejects the command unless the check has passed. */
    private boolean passes(RejectReason check) {
        if (check != RejectReason.NONE) {
            end.finish(check, 0);
        }
        return check == RejectReason.NONE;
    }

    /** Asks to have money paid out, which is held back at once. */
    public void requestWithdrawal(
            CommandHeader header, int accountId, Currency currency, long amountMicros, String address) {
        long micros = outflows.payableMicros(currency, amountMicros);
        if (envelope.beginOwnOrGranted(header, accountId, Privilege.REQUEST_WITHDRAWAL)
                && passes(access.checkMoneyOut(accountId, currency, micros))) {
            end.finish(payments.request(accountId, currency, micros, address, envelope.nowNs()), payments.lastId());
        }
    }

    /** Bids for a defaulter's portfolio, in place of the account's earlier bid. */
    public void bidForPortfolio(CommandHeader header, int accountId, long auctionId, long amountMicros) {
        if (envelope.beginOrders(header, accountId)) {
            end.finish(auctions.bid(accountId, auctionId, amountMicros, envelope.nowNs()), 0);
        }
    }

    /** Moves cash between accounts of one clearing member. */
    public void transferCash(
            CommandHeader header,
            int accountId,
            int fromAccountId,
            int toAccountId,
            long amountMicros,
            Currency currency,
            TransferPurpose purpose) {
        if (envelope.beginOwn(header, accountId)
                && passes(access.checkTransfer(accountId, fromAccountId, toAccountId))
                && passes(outflows.checkTransfer(fromAccountId, toAccountId, currency, amountMicros))) {
            end.finish(
                    house.members.transfer(
                            accountId,
                            new Members.Transfer(fromAccountId, toAccountId, amountMicros, currency, purpose),
                            outflows.venue().protocol.has(ProtocolVersion.SAFE_RESENDS)),
                    0);
        }
    }

    /** Offers another account lots of a position at their average entry price; the outcome's reference is the offer's number. */
    public void giveUp(CommandHeader header, int accountId, int instrumentId, long quantityLots, int takerAccountId) {
        if (envelope.beginOwn(header, accountId)) {
            end.finish(
                    house.giveUps.offer(accountId, instrumentId, quantityLots, takerAccountId), house.giveUps.lastId());
        }
    }

    /** Takes such an offer, or as either side does away with it. */
    public void takeUp(CommandHeader header, int accountId, long giveUpId, boolean accepted) {
        if (envelope.beginOwn(header, accountId)) {
            end.finish(house.giveUps.answer(accountId, giveUpId, accepted), 0);
        }
    }

    /** Exercises lots of an American option at once. */
    public void exerciseOption(CommandHeader header, int accountId, int instrumentId, long quantityLots) {
        if (envelope.beginOrders(header, accountId)) {
            end.finish(house.exercises.exercise(accountId, instrumentId, quantityLots), 0);
        }
    }

    /** Says how many lots of an option are exercised at its expiry, in the money or not. */
    public void instructExercise(CommandHeader header, int accountId, int instrumentId, long quantityLots) {
        if (envelope.beginOrders(header, accountId)) {
            end.finish(house.exercises.instruct(accountId, instrumentId, quantityLots), 0);
        }
    }

    /** Offers to take positions of accounts that cannot cover their margin. */
    public void setBackstop(CommandHeader header, int accountId, int productId, long quantityLots, int discountBps) {
        if (envelope.beginOwn(header, accountId) && passes(outflows.checkOpen(accountId, accountId))) {
            end.finish(house.backstops.set(accountId, productId, quantityLots, discountBps), 0);
        }
    }

    /** Sets the account's guarantee for another's stress margin, which its own funds cover. */
    public void giveGuarantee(
            CommandHeader header, int accountId, int beneficiaryId, Currency currency, long amountMicros) {
        if (envelope.beginOwn(header, accountId)) {
            end.finish(house.backing.guarantees.give(accountId, beneficiaryId, currency, amountMicros), 0);
        }
    }

    /** Sets how much more of the account's cash a service may hold. */
    public void setAllowance(
            CommandHeader header, int accountId, int agentSenderId, long amountMicros, Currency currency) {
        // Withdrawing an allowance is always possible.
        if (envelope.beginOwn(header, accountId)
                && (amountMicros == 0 || passes(access.checkHold(accountId, agentSenderId, null, 0)))) {
            Holds.Key key = new Holds.Key(accountId, agentSenderId, currency);
            end.finish(
                    envelope.isAgent(agentSenderId)
                            ? house.holds.setAllowance(key, amountMicros)
                            : RejectReason.INVALID_PARAMETER,
                    0);
        }
    }

    /** Moves the account's withdrawable cash into the sender's hold. */
    public void holdFunds(CommandHeader header, int accountId, long amountMicros, Currency currency, long reference) {
        if (!envelope.beginAgent(header)) {
            return;
        }
        int serviceId = envelope.sender().senderId();
        if (outflows.mayCollect(serviceId, accountId, currency, amountMicros)) {
            end.finish(house.holds.seize(ownHold(accountId, currency), amountMicros, reference), 0);
        } else if (passes(access.checkHold(accountId, serviceId, currency, amountMicros))) {
            end.finish(house.holds.hold(ownHold(accountId, currency), amountMicros, reference), 0);
        }
    }

    /** Returns cash that the sender holds to the account. */
    public void releaseFunds(
            CommandHeader header, int accountId, long amountMicros, Currency currency, long reference) {
        payFunds(header, accountId, accountId, amountMicros, currency, reference);
    }

    /** Pays cash that the sender holds for one account to another. */
    public void payFunds(
            CommandHeader header,
            int accountId,
            int toAccountId,
            long amountMicros,
            Currency currency,
            long reference) {
        if (envelope.beginAgent(header) && passes(outflows.checkOpen(accountId, toAccountId))) {
            Holds.Key hold = ownHold(accountId, currency);
            end.finish(
                    outflows.isFee(toAccountId)
                            ? house.holds.payFee(hold, amountMicros, reference)
                            : house.holds.pay(hold, toAccountId, amountMicros, reference),
                    0);
        }
    }

    /** Has a delivery pay another account than its seller, until its payments have reached a total. */
    public void assignDelivery(CommandHeader header, long deliveryId, int toAccountId, long untilPaidMicros) {
        if (envelope.beginAgent(header) && passes(outflows.checkOpen(toAccountId, toAccountId))) {
            end.finish(
                    house.deliveries.assign(
                            deliveryId,
                            toAccountId,
                            untilPaidMicros,
                            house.holds,
                            envelope.sender().senderId()),
                    0);
        }
    }

    /** Repeats a service's note in the event stream. */
    public void logNote(CommandHeader header, String note) {
        if (envelope.beginAgent(header)) {
            envelope.logNote(note);
            end.finish(RejectReason.NONE, 0);
        }
    }

    private Holds.Key ownHold(int accountId, Currency currency) {
        return new Holds.Key(accountId, envelope.sender().senderId(), currency);
    }

    /** Takes a withdrawal back that is not paid yet. */
    public void cancelWithdrawal(CommandHeader header, int accountId, long withdrawalId) {
        if (envelope.beginOwn(header, accountId)) {
            end.finish(payments.cancel(accountId, withdrawalId), 0);
        }
    }
}
