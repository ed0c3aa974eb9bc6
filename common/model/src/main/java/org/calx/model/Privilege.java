package org.calx.model;

import java.util.List;

/**
 * What only some senders may do, who they are, and how many people it takes. {@code docs/operating/privileges.md} is this table
 * in words, and a test holds the two together.
 */
public enum Privilege {
    /** Opens the venue. */
    OPEN_VENUE(1, SenderRole.OPERATOR),
    /** Sets, replaces or revokes the key of a sender that signs. */
    SET_OPERATOR_KEY(2, SenderRole.OPERATOR),
    /** Lets a participant send commands. */
    REGISTER_PARTICIPANT(1, SenderRole.OPERATOR),
    /** Lets any other sender send commands, such as a gateway, which acts for every account. */
    REGISTER_SENDER(2, SenderRole.OPERATOR),
    /** Opens an account. */
    OPEN_ACCOUNT(1, SenderRole.OPERATOR),
    /** Lets a key be used at gateways. */
    REGISTER_API_KEY(1, SenderRole.OPERATOR),
    /** Says how venue time runs. */
    SET_VENUE_CLOCK(2, SenderRole.OPERATOR),
    /** Defines a market. */
    DEFINE_MARKET(1, SenderRole.OPERATOR),
    /** Defines a product. */
    DEFINE_PRODUCT(1, SenderRole.OPERATOR),
    /** Sets a product's parameters. */
    SET_PRODUCT_PARAMETERS(2, SenderRole.OPERATOR),
    /** Lists an instrument. */
    LIST_INSTRUMENT(1, SenderRole.OPERATOR, SenderRole.SERVICE),
    /** Books cash received. */
    DEPOSIT(1, SenderRole.OPERATOR),
    /** Pays cash out. */
    WITHDRAW(2, SenderRole.OPERATOR),
    /** Publishes a fixing. */
    PUBLISH_FIXING(1, SenderRole.OPERATOR, SenderRole.SERVICE),
    /** Moves a market to another phase than halted, and lifts halts. */
    SET_MARKET_PHASE(1, SenderRole.OPERATOR, SenderRole.SERVICE),
    /** Settles an instrument for a day. */
    SETTLE_INSTRUMENT(1, SenderRole.OPERATOR, SenderRole.SERVICE),
    /** Settles an instrument finally. */
    EXPIRE_INSTRUMENT(1, SenderRole.OPERATOR, SenderRole.SERVICE),
    /** Sets a mark. */
    SET_MARK(1, SenderRole.OPERATOR, SenderRole.SERVICE, SenderRole.PUBLISHER),
    /** Sets a risk array. */
    SET_RISK_ARRAY(1, SenderRole.OPERATOR, SenderRole.SERVICE, SenderRole.PUBLISHER),
    /** Halts a market. */
    HALT_MARKET(1, SenderRole.OPERATOR, SenderRole.SERVICE, SenderRole.EMERGENCY),
    /** Sets a product's risk rules. */
    SET_RISK_RULES(2, SenderRole.OPERATOR),
    /** Sets an account's rating and limits. */
    SET_ACCOUNT_RISK(2, SenderRole.OPERATOR),
    /** Takes the venue to the next version of its protocol. */
    SET_PROTOCOL_VERSION(2, SenderRole.OPERATOR),
    /** Sets a product's charges by tiers and deliveries. */
    SET_MARGIN_CHARGES(2, SenderRole.OPERATOR),
    /** Sets the spreads between products. */
    SET_COMMODITY_SPREADS(2, SenderRole.OPERATOR),
    /** Stages a part of a set of margin parameters. */
    STAGE_PARAMETERS(1, SenderRole.OPERATOR, SenderRole.SERVICE),
    /** Activates a staged set on its date. */
    ACTIVATE_PARAMETERS(2, SenderRole.OPERATOR),
    /** Withdraws a staged set. */
    CANCEL_PARAMETERS(1, SenderRole.OPERATOR),
    /** Sets a product's margin policy. */
    SET_MARGIN_POLICY(2, SenderRole.OPERATOR),
    /** Sets how a product's market is protected. */
    SET_MARKET_GUARDS(2, SenderRole.OPERATOR),
    /** Cancels an account's orders and takes none of it, for the venue. */
    PULL_KILL_SWITCH(1, SenderRole.OPERATOR, SenderRole.SERVICE, SenderRole.EMERGENCY),
    /** Takes orders of an account again that the venue had stopped. */
    LIFT_KILL_SWITCH(1, SenderRole.OPERATOR, SenderRole.SERVICE),
    /** Sets which blocks are cleared in a product. */
    SET_BLOCK_RULES(2, SenderRole.OPERATOR),
    /** Takes back a trade that was an error, or gives it another price. */
    CORRECT_TRADE(2, SenderRole.OPERATOR),
    /** Sets what accounts of a tier pay for fills in a product. */
    SET_FEE_TIER(2, SenderRole.OPERATOR),
    /** Puts an account into a tier of fees in a product. */
    SET_ACCOUNT_FEE_TIER(1, SenderRole.OPERATOR, SenderRole.SERVICE),
    /** Sets what a market maker owes in a product. */
    SET_MAKER_DUTY(2, SenderRole.OPERATOR),
    /** Takes the next step of an account's liquidation. */
    LIQUIDATE_ACCOUNT(1, SenderRole.OPERATOR, SenderRole.SERVICE),
    /** Calls an account's contribution to the default fund, or pays it back. */
    SET_FUND_CONTRIBUTION(1, SenderRole.OPERATOR, SenderRole.SERVICE),
    /** Pays in or out the house's own capital against defaults. */
    SET_HOUSE_CAPITAL(2, SenderRole.OPERATOR),
    /** Has others bear what an account owes. */
    CLOSE_DEFAULT(2, SenderRole.OPERATOR),
    /** Says that a requested withdrawal is paid, or gives the money back. */
    SETTLE_WITHDRAWAL(1, SenderRole.OPERATOR),
    /** Sets how long accounts have to meet margin calls. */
    SET_MARGIN_CALL_TIME(1, SenderRole.OPERATOR),
    /** Calls accounts that have less than they must hold. */
    CALL_MARGIN(1, SenderRole.OPERATOR, SenderRole.SERVICE),
    /** Sets the yearly interest on cash in a currency. */
    SET_INTEREST_RATE(2, SenderRole.OPERATOR),
    /** Has interest on cash booked for a business date. */
    PAY_INTEREST(1, SenderRole.OPERATOR, SenderRole.SERVICE),
    /** Withdraws what waits for a second operator. */
    WITHDRAW_PROPOSAL(1, SenderRole.OPERATOR),
    /** Begins or cancels the auction of a defaulter's portfolio. */
    AUCTION_PORTFOLIO(2, SenderRole.OPERATOR),
    /** Says what counts as collateral, and for how much. */
    SET_COLLATERAL(2, SenderRole.OPERATOR),
    /** Sets the price of a kind of collateral. */
    PRICE_COLLATERAL(1, SenderRole.OPERATOR, SenderRole.SERVICE),
    /** Books collateral received. */
    DEPOSIT_COLLATERAL(1, SenderRole.OPERATOR),
    /** Gives collateral back. */
    WITHDRAW_COLLATERAL(2, SenderRole.OPERATOR),
    /** Has a clearing member stand for an account. */
    ASSIGN_ACCOUNT(2, SenderRole.OPERATOR),
    /** Orders a daily settlement price. */
    SET_SETTLEMENT_PRICE(2, SenderRole.OPERATOR),
    /** Ends positions or deliveries without their holders. */
    CLOSE_OUT(2, SenderRole.OPERATOR),
    /** Lets GPUs stand for deliveries. */
    CERTIFY_CAPACITY(2, SenderRole.OPERATOR),
    /** Says what was delivered in an hour. */
    METER_DELIVERY(1, SenderRole.OPERATOR, SenderRole.SERVICE),
    /** Says that a step of a day's end is done. */
    FINISH_DAY_STEP(1, SenderRole.OPERATOR, SenderRole.SERVICE),
    /** Lets a day's end go on without a step. */
    WAIVE_DAY_STEP(2, SenderRole.OPERATOR),
    /** Sets after how many days a product's settlements can be paid out. */
    SET_PAYMENT_TERM(2, SenderRole.OPERATOR),
    /** Recognises an account as a hedger in a product. */
    SET_HEDGER(2, SenderRole.OPERATOR),
    /** Restricts, freezes or reactivates an account. */
    SET_ACCOUNT_STATUS(1, SenderRole.OPERATOR),
    /** Closes an empty account permanently. */
    CLOSE_ACCOUNT(2, SenderRole.OPERATOR),
    /** Raises the venue's capacities. */
    RAISE_LIMITS(2, SenderRole.OPERATOR),
    /** Stages a part of a payoff's module. */
    STAGE_PAYOFF_CODE(1, SenderRole.OPERATOR),
    /** Lists a programmable payoff. */
    LIST_PAYOFF(2, SenderRole.OPERATOR),
    /** Sets the quorum, time lock and bounds of changes. */
    SET_GOVERNANCE(2, SenderRole.OPERATOR),
    /** Holds cash of a restricted or frozen account, to pay its existing debts. Only a service that was granted it can use it. */
    COLLECT_DEBTS(1, SenderRole.OPERATOR),
    /** Clears an exchange for physical between two accounts at the latest fixing. */
    EXCHANGE_FOR_PHYSICAL(2, SenderRole.OPERATOR),
    /** Requests a withdrawal that its account has scheduled. Only a service that was granted it can use it. */
    REQUEST_WITHDRAWAL(1, SenderRole.OPERATOR);

    private static final Privilege[] VALUES = values();

    private final int people;
    private final List<SenderRole> roles;

    Privilege(int people, SenderRole... roles) {
        this.people = people;
        this.roles = List.of(roles);
    }

    /** How many operators must order it: 1, or 2 once the venue has two. */
    public int people() {
        return people;
    }

    /** The roles that have it. */
    public List<SenderRole> roles() {
        return roles;
    }

    /** Whether operators may grant it to a service, which then uses it without a second person. */
    public boolean isGrantable() {
        return switch (this) {
            case OPEN_ACCOUNT,
                    REGISTER_API_KEY,
                    SET_ACCOUNT_RISK,
                    SET_ACCOUNT_STATUS,
                    CLOSE_ACCOUNT,
                    CERTIFY_CAPACITY,
                    STAGE_PAYOFF_CODE,
                    LIST_PAYOFF,
                    SETTLE_WITHDRAWAL,
                    REQUEST_WITHDRAWAL,
                    COLLECT_DEBTS,
                    EXCHANGE_FOR_PHYSICAL,
                    SET_MARGIN_POLICY,
                    SET_RISK_RULES,
                    SET_MARKET_GUARDS -> true;
            default -> roles.contains(SenderRole.SERVICE);
        };
    }

    /** Whether a venue at this protocol version can grant it. */
    public boolean existsIn(int protocolVersion) {
        return switch (this) {
            case COLLECT_DEBTS, EXCHANGE_FOR_PHYSICAL, SET_MARGIN_POLICY, SET_RISK_RULES, SET_MARKET_GUARDS ->
                protocolVersion >= ProtocolVersion.DEFAULTER_PAYS_FIRST.number();
            case STAGE_PAYOFF_CODE, LIST_PAYOFF, REQUEST_WITHDRAWAL ->
                protocolVersion >= ProtocolVersion.KEPT_PROMISES.number();
            case CLOSE_ACCOUNT -> protocolVersion >= ProtocolVersion.THIN_VENUE.number();
            default -> true;
        };
    }

    /** Whether it changes parameters or rules, and so waits for the time lock of the {@link GovernanceRules}. */
    public boolean isTimeLocked() {
        return switch (this) {
            case SET_PRODUCT_PARAMETERS,
                    SET_RISK_RULES,
                    SET_PROTOCOL_VERSION,
                    SET_MARGIN_CHARGES,
                    SET_COMMODITY_SPREADS,
                    ACTIVATE_PARAMETERS,
                    SET_MARGIN_POLICY,
                    SET_MARKET_GUARDS,
                    SET_BLOCK_RULES,
                    SET_FEE_TIER,
                    SET_INTEREST_RATE,
                    SET_COLLATERAL,
                    SET_PAYMENT_TERM,
                    LIST_PAYOFF,
                    SET_GOVERNANCE -> true;
            default -> false;
        };
    }

    /** The constant with this {@link #ordinal()}, as carried on the wire; new constants are appended. */
    public static Privilege of(int code) {
        return VALUES[code];
    }
}
