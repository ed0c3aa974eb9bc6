package org.calx.acceptance.simulator.model;

import java.util.Deque;
import java.util.List;
import org.calx.acceptance.simulator.load.Request;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.ClearingOrder.StepInterest;
import org.calx.model.ClearingOrder.StepSettlement;
import org.calx.model.Currency;
import org.calx.model.Fixing;
import org.calx.model.RejectReason;
import org.calx.model.SenderRole;

/** The door to the model: one command after the other, as the log has them. */
public final class ModelVenue {
    private final ModelState state = new ModelState();
    private final ModelMargin margin = new ModelMargin(state);
    private final ModelBrackets brackets = new ModelBrackets(state);
    private final ModelChecks checks = new ModelChecks(state, margin, brackets);
    private final ModelStops stops = new ModelStops(state);
    private final ModelAuctions auctions = new ModelAuctions(state);
    private final ModelFunding funding = new ModelFunding(state);
    private final ModelHalts halts = new ModelHalts(state, stops, funding);
    private final ModelVolatility volatility = new ModelVolatility(state, halts);
    private final ModelMatching matching = new ModelMatching(state, margin, stops, brackets, volatility);
    private final ModelTrading trading = new ModelTrading(
            state, checks, new ModelRefusals(state, checks, margin), stops, auctions, matching, brackets);
    private final ModelLiquidations liquidations =
            new ModelLiquidations(state, margin, checks, trading, matching, volatility);
    private final ModelStopAttempts attempts = new ModelStopAttempts(state, checks, trading, matching, liquidations);
    private final ModelMassCancels massCancels = new ModelMassCancels(state, matching);
    private final ModelPortfolioAuctions portfolios = new ModelPortfolioAuctions(state, margin, matching);
    private final ModelCalls calls = new ModelCalls(state, margin, massCancels);
    private final ModelInterest interest = new ModelInterest(state);
    private final ModelBlocks blocks = new ModelBlocks(state, checks, matching);
    private final ModelFees fees = new ModelFees(state);
    private final ModelQuoteRequests requests = new ModelQuoteRequests(state, checks);
    private final ModelErrors errors = new ModelErrors(state, matching);
    private final ModelQuotes quotes = new ModelQuotes(state, margin, matching);
    private final ModelMassQuotes massQuotes = new ModelMassQuotes(state, checks, trading, matching);
    private final ModelLiveness liveness = new ModelLiveness(state, matching);
    private final ModelParameters parameters = new ModelParameters(state);
    private final ModelProposals proposals = new ModelProposals(state);
    private final ModelKeeping keeping = new ModelKeeping(state);
    private final ModelClock clock = new ModelClock(keeping);
    private final ModelLimits limits = new ModelLimits(state, halts);

    private final ModelOperator operator = new ModelOperator(state, margin, limits, funding);
    private final ModelHouse house = new ModelHouse(state, margin, matching, operator, portfolios);
    private final ModelPayments payments = new ModelPayments(state, margin);
    private final ModelDefaults defaults = new ModelDefaults(state, margin, portfolios, house, payments);
    private final ModelDay day =
            new ModelDay(state, matching, auctions, parameters, keeping, limits, volatility, funding, house);

    private final ModelFacts facts = new ModelFacts(
            state, liveness, keeping, parameters, proposals, blocks, requests, payments, portfolios, margin, house);
    private boolean opens;
    private int accountsCounted;

    /**
     * Carries out a command.
     *
     * @param timestampNs the time at which the log took it
     * @param newOrderIds the ids that the exchange gave to the orders that it accepted: they are the exchange's to choose
     * @return all that must be told, the command's result last
     */
    public List<ExchangeEvent> carryOut(
            Request request, int senderId, int epoch, long sequence, long timestampNs, Deque<Long> newOrderIds) {
        state.nowNs = clock.advance(timestampNs);
        state.newOrderIds = newOrderIds;
        state.said.clear();
        opens = false;
        if (request instanceof Request.OpenVenue opening && state.limits == null) {
            open(opening, senderId);
        }
        ModelAnswer answer = answer(request, senderId, epoch, sequence, newOrderIds);
        state.say(new ExchangeEvent.CommandResult(
                senderId, epoch, sequence, answer.reason(), answer.reference(), answer.repeated()));
        return state.said;
    }

    /**
     * The log's timer fires. Whose margin is stale, and how many accounts a step revalues, is not modelled: whatever is told of
     * them must be true, and at the end all must have been told.
     *
     * @param toldSteps the steps that the exchange has told, 0 if it has told nothing
     * @param newOrderIds as above
     * @return all that must be told
     */
    public List<ExchangeEvent> onTimer(long timestampNs, int toldSteps, Deque<Long> newOrderIds) {
        state.newOrderIds = newOrderIds;
        state.said.clear();
        accountsCounted = 0;
        long nextNs = Math.min(
                Math.min(Math.min(liveness.nextNs(), portfolios.nextNs()), trading.nextDateNs()),
                Math.min(
                        Math.min(limits.nextNs(), volatility.nextNs()),
                        margin.collateral().nextNs()));
        boolean due = trading.isAnyDue() || clock.at(timestampNs) >= Math.min(nextNs, attempts.nextNs());
        if (clock.hasReached(timestampNs) && (due || toldSteps > 0)) {
            state.nowNs = clock.advance(timestampNs);
            int steps = liveness.step()
                    + trading.endDated()
                    + limits.step()
                    + volatility.step(auctions)
                    + portfolios.step()
                    + margin.collateral().step()
                    + trading.goOn();
            steps += attempts.step(steps > 0);
            lookAtPrices();
            accountsCounted = Math.clamp((long) toldSteps - steps, 0, state.accounts.size());
            state.say(steps + accountsCounted == 0 ? null : new ExchangeEvent.TimerFired(steps + accountsCounted));
        }
        return state.said;
    }

    /** Halts and calls begin where prices have gone too far. */
    private void lookAtPrices() {
        limits.look();
        volatility.look();
        auctions.look();
    }

    /** How many accounts the last step of the timer has revalued. */
    public int accountsCounted() {
        return accountsCounted;
    }

    /** How many instruments have ended a date at a limit since this was last asked. */
    public int takeLockedDays() {
        return limits.takeLockedDays();
    }

    /** The log has a new leader. @return all that must be told: nothing */
    public List<ExchangeEvent> onNewLeader(long timestampNs) {
        state.said.clear();
        long nowNs = clock.beginTerm(timestampNs);
        state.nowNs = keeping.timeRunsOn() ? nowNs : state.nowNs;
        liveness.onNewLeader(nowNs);
        return state.said;
    }

    private void open(Request.OpenVenue opening, int senderId) {
        opens = true;
        state.limits = opening.limits();
        int window = opening.limits().commandWindow();
        state.senders.put(senderId, new ModelSender(senderId, SenderRole.OPERATOR, 0, window));
        state.say(new ExchangeEvent.VenueOpened(senderId, opening.limits()));
    }

    private ModelAnswer answer(Request request, int senderId, int epoch, long sequence, Deque<Long> newOrderIds) {
        ModelSender sender = state.senders.get(senderId);
        if (sender == null) {
            return ModelAnswer.refused(
                    state.limits == null ? RejectReason.VENUE_NOT_OPEN : RejectReason.UNKNOWN_SENDER);
        }
        if (request instanceof Request.Query query) {
            return query(sender, query);
        }
        ModelSender.Remembered before = sender.find(epoch, sequence);
        if (before != null) {
            return new ModelAnswer(before.reason(), before.reference(), true);
        }
        RejectReason unknown = sender.check(epoch, sequence);
        if (unknown != RejectReason.NONE) {
            return ModelAnswer.refused(unknown);
        }
        ModelAnswer answer = answer(sender, request, epoch, newOrderIds);
        sender.remember(new ModelSender.Remembered(epoch, sequence, answer.reason(), answer.reference()));
        return answer;
    }

    private ModelAnswer answer(ModelSender sender, Request request, int epoch, Deque<Long> newOrderIds) {
        boolean isLater = keeping.isLater(request);
        if (!isLater && !isAllowed(sender, request)) {
            return ModelAnswer.refused(RejectReason.NOT_AUTHORISED);
        }
        ModelAnswer answer = isLater
                ? ModelAnswer.refused(RejectReason.LATER_PROTOCOL_VERSION)
                : carryOut(request, sender.senderId, epoch, newOrderIds);
        if (!answer.repeated()) {
            trading.endCommand();
            attempts.step(true);
            lookAtPrices();
        }
        return answer;
    }

    private ModelAnswer query(ModelSender sender, Request.Query query) {
        ModelSender.Remembered found = sender.find(query.epoch(), query.sequence());
        if (found == null) {
            return ModelAnswer.refused(RejectReason.OUTCOME_UNKNOWN);
        }
        state.say(new ExchangeEvent.OutcomeFound(
                sender.senderId, query.epoch(), query.sequence(), found.reason(), found.reference()));
        return ModelAnswer.done(0);
    }

    /** An operator may do everything, a gateway orders for any account, a participant for its one account. */
    private static boolean isAllowed(ModelSender sender, Request request) {
        int accountId =
                switch (request) {
                    case Request.Submit r -> r.order().accountId();
                    case Request.Amend r -> r.accountId();
                    case Request.Cancel r -> r.accountId();
                    case Request.MassCancel r -> r.accountId();
                    case Request.OpenSession r -> r.accountId();
                    case Request.ResumeSession r -> r.accountId();
                    case Request.CancelAllAfter r -> r.accountId();
                    case Request.SetCancelOnDisconnect r -> r.accountId();
                    case Request.Quote r -> r.quotes().accountId();
                    case Request.SetQuoteGroup r -> r.accountId();
                    case Request.SetKillSwitch r -> r.accountId();
                    case Request.CancelOrders r -> r.accountId();
                    case Request.AskForQuote r -> r.accountId();
                    case Request.ProposeBlock r -> r.accountId();
                    case Request.ConfirmBlock r -> r.accountId();
                    case Request.WithdrawBlock r -> r.accountId();
                    case Request.RequestWithdrawal r -> r.accountId();
                    case Request.CancelWithdrawal r -> r.accountId();
                    case Request.BidForPortfolio r -> r.accountId();
                    case Request.ResetQuoteGroup r -> r.accountId();
                    case Request.OfAccount r -> r.command().accountId();
                    default -> 0;
                };
        if (request instanceof Request.EndSession || request instanceof Request.Heartbeat) {
            return true;
        }
        boolean isService = request instanceof Request.Image || request instanceof Request.RetainEvents;
        return switch (sender.role) {
            case OPERATOR -> true;
            case GATEWAY -> accountId != 0 || isService;
            case PARTICIPANT -> accountId != 0 && accountId == sender.accountId;
            case SERVICE -> isService || request instanceof Request.OfAccount;
            case PUBLISHER, EMERGENCY -> throw new IllegalStateException("not simulated: " + sender.role);
        };
    }

    private ModelAnswer carryOut(Request request, int senderId, int epoch, Deque<Long> newOrderIds) {
        return switch (request) {
            case Request.Submit r -> {
                ModelAnswer answer = trading.submit(
                        r.order(),
                        r.protective(),
                        liveness.sessionId(r.order(), senderId),
                        newOrderIds.isEmpty() ? 0 : newOrderIds.getFirst());
                if (answer.reason() == RejectReason.NONE && !answer.repeated()) {
                    newOrderIds.pollFirst();
                }
                yield answer;
            }
            case Request.Quote r ->
                massQuotes.replace(r.quotes(), liveness.sessionId(r.inSession(), senderId), newOrderIds);
            case Request.Amend r -> trading.amend(r.accountId(), r.orderId(), r.priceTicks(), r.quantityLots());
            case Request.Cancel r -> trading.cancel(r.accountId(), r.orderId());
            case Request.MassCancel r -> massCancels.massCancel(r.accountId(), r.instrumentId());
            case Request.SetQuoteGroup r -> quotes.set(r);
            case Request.AskForQuote r -> requests.ask(r);
            case Request.ProposeBlock r -> blocks.propose(r);
            case Request.ConfirmBlock r -> blocks.confirm(r);
            case Request.WithdrawBlock r -> blocks.withdraw(r);
            case Request.RequestWithdrawal r -> payments.request(r);
            case Request.CancelWithdrawal r -> ModelAnswer.of(payments.cancel(r));
            case Request.CancelOrders r -> massCancels.cancel(r.accountId(), r.selection());
            case Request.SetKillSwitch r ->
                ModelAnswer.of(liveness.setKillSwitch(r, state.senders.get(senderId).role == SenderRole.OPERATOR));
            case Request.ResetQuoteGroup r -> quotes.reset(r);
            case Request.OpenSession r -> liveness.open(r, senderId, epoch);
            case Request.ResumeSession r -> liveness.resume(r, senderId, epoch);
            case Request.EndSession r -> liveness.end(r, senderId);
            case Request.Heartbeat unused -> {
                liveness.heard(senderId, epoch);
                yield ModelAnswer.done(0);
            }
            case Request.CancelAllAfter r -> ModelAnswer.of(liveness.countDown(r));
            case Request.SetCancelOnDisconnect r -> ModelAnswer.of(liveness.setDefault(r));
            case Request.OfAccount r -> house.carryOut(r.command());
            case Request.RetainEvents r -> ModelAnswer.of(keeping.retain(r, senderId));
            default -> {
                ModelAnswer waits = proposals.admit(request, senderId);
                yield waits == null ? ModelAnswer.of(direct(request)) : waits;
            }
        };
    }

    private RejectReason direct(Request request) {
        return switch (request) {
            case Request.OpenVenue unused -> opens ? RejectReason.NONE : RejectReason.VENUE_ALREADY_OPEN;
            case Request.SetProtocolVersion r -> keeping.goTo(r.version());
            case Request.RegisterSender r -> operator.register(r);
            case Request.DefineMarket r -> operator.define(r);
            case Request.DefineProduct r -> operator.define(r);
            case Request.SetParameters r -> operator.set(r);
            case Request.SetRiskRules r -> operator.set(r);
            case Request.BustTrade r -> errors.bust(r.trade());
            case Request.AdjustTrade r -> errors.adjust(r.trade(), r.newPriceTicks());
            case Request.OfHouse(StepSettlement(int id, int date)) ->
                new ModelSettlement(state, day).settle(id, date, true);
            case Request.OfHouse(StepInterest step) -> interest.step(step);
            case Request.OfHouse r -> new ModelCapacity(state, house, parameters, blocks, requests).carryOut(r.order());
            case Request.OfDefault r -> ofDefault(r);
            case Request.SetInterestRate r -> interest.set(r);
            case Request.PayInterest r -> interest.pay(r);
            case Request.OfCollateral r -> margin.collateral().carryOut(r, margin);
            case Request.SetMakerDuty r -> fees.set(r.duty());
            case Request.SetFeeTier r -> fees.set(r.fees());
            case Request.SetAccountFeeTier r -> fees.setTier(r.accountId(), r.productId(), r.tier());
            case Request.SetBlockRules r -> blocks.set(r.rules());
            case Request.SetMatching r -> operator.set(r);
            case Request.SetMarginPolicy r -> operator.set(r);
            case Request.SetGuards r -> operator.set(r);
            case Request.ListInstrument r -> operator.list(r);
            case Request.OpenAccount r -> operator.open(r);
            case Request.Deposit r -> payments.deposit(r.accountId(), r.currency(), r.amountMicros());
            case Request.Withdraw r -> payments.withdraw(r.accountId(), r.currency(), r.amountMicros());
            case Request.BookDeposit r -> payments.book(r);
            case Request.SettleWithdrawal r -> payments.settle(r);
            case Request.SetMark r -> {
                RejectReason reason = operator.mark(r);
                if (reason == RejectReason.NONE) {
                    stops.noteMark(state.instruments.get(r.instrumentId()));
                }
                yield reason;
            }
            case Request.SetRiskArray r -> operator.set(r);
            case Request.StageParameters r -> parameters.stage(r.part());
            case Request.ActivateParameters r -> parameters.activate(r.version(), r.digest());
            case Request.CancelParameters r -> parameters.cancel(r.version());
            case Request.PublishFixing r -> publish(r.fixing());
            case Request.SetPhase r -> day.setPhase(r.marketId(), r.businessDay(), r.phase(), stops);
            case Request.SetHalt r -> halts.set(r, auctions, matching);
            case Request.Settle r -> new ModelSettlement(state, day).settle(r.instrumentId(), r.businessDay(), false);
            case Request.PayFunding r -> day.fund(r.instrumentId(), r.businessDay());
            case Request.Expire r -> day.expire(r.instrumentId(), r.businessDay());
            default -> RejectReason.NONE;
        };
    }

    private RejectReason publish(Fixing fixing) {
        RejectReason reason = day.publish(fixing);
        if (reason == RejectReason.NONE) {
            stops.noteFixing(fixing);
        }
        return reason;
    }

    private RejectReason ofDefault(Request.OfDefault request) {
        return switch (request) {
            case Request.Liquidate r -> {
                RejectReason reason = portfolios.isAuctioned(r.accountId())
                        ? RejectReason.AUCTION_RUNNING
                        : liquidations.step(r.accountId());
                portfolios.noteLiquidation(r.accountId(), reason);
                yield reason;
            }
            case Request.BeginPortfolioAuction r -> portfolios.begin(r);
            case Request.CancelPortfolioAuction r -> portfolios.cancel(r.accountId());
            case Request.BidForPortfolio r -> portfolios.bid(r);
            case Request.SetFundContribution r -> defaults.set(r);
            case Request.SetHouseCapital r -> defaults.set(r);
            case Request.SetMarginCallTime r -> calls.set(r);
            case Request.CallMargin r -> calls.call(r);
            case Request.CloseDefault r -> defaults.close(r);
        };
    }

    /** The log's time of the last command, never before an earlier command's. */
    public long nowNs() {
        return state.nowNs;
    }

    /** What an account must hold. */
    public long requirementMicros(int accountId, Currency currency) {
        return margin.requirementMicros(state.accounts.get(accountId), currency);
    }

    /** Sum of all balances: zero, or money was made or lost. */
    public long moneyMicros() {
        return state.money.sumMicros();
    }

    /** Who is called to cover what he must hold. */
    public ModelCalls calls() {
        return calls;
    }

    /** What covers margin besides cash. */
    public ModelCollateral collateral() {
        return margin.collateral();
    }

    /** What is known of the present state. */
    public ModelFacts facts() {
        return facts;
    }
}
