package org.calx.core.authority;

import org.calx.core.reference.BlockRows;
import org.calx.core.reference.ClearingRows;
import org.calx.core.reference.CollateralRows;
import org.calx.core.reference.DutyTable;
import org.calx.core.reference.FeeTable;
import org.calx.core.reference.GuardTable;
import org.calx.core.reference.MatchingRows;
import org.calx.core.reference.ParameterRows;
import org.calx.core.reference.PolicyRows;
import org.calx.core.reference.Products;
import org.calx.core.reference.RiskRows;
import org.calx.core.reference.SpreadRows;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.AccessOrder;
import org.calx.model.ClearingOrder;
import org.calx.model.CollateralOrder;
import org.calx.model.Currency;
import org.calx.model.ErrorTrade;
import org.calx.model.OperatorCommand;
import org.calx.model.OperatorCommand.ActivateParameters;
import org.calx.model.OperatorCommand.AdjustTrade;
import org.calx.model.OperatorCommand.BeginPortfolioAuction;
import org.calx.model.OperatorCommand.BustTrade;
import org.calx.model.OperatorCommand.CancelPortfolioAuction;
import org.calx.model.OperatorCommand.CloseDefault;
import org.calx.model.OperatorCommand.RegisterSender;
import org.calx.model.OperatorCommand.SetAccountRisk;
import org.calx.model.OperatorCommand.SetBlockRules;
import org.calx.model.OperatorCommand.SetCommoditySpreads;
import org.calx.model.OperatorCommand.SetFeeTier;
import org.calx.model.OperatorCommand.SetHouseCapital;
import org.calx.model.OperatorCommand.SetInterestRate;
import org.calx.model.OperatorCommand.SetMakerDuty;
import org.calx.model.OperatorCommand.SetMarginCharges;
import org.calx.model.OperatorCommand.SetMarginPolicy;
import org.calx.model.OperatorCommand.SetMarketGuards;
import org.calx.model.OperatorCommand.SetMatchingRules;
import org.calx.model.OperatorCommand.SetOperatorKey;
import org.calx.model.OperatorCommand.SetProductParameters;
import org.calx.model.OperatorCommand.SetProtocolVersion;
import org.calx.model.OperatorCommand.SetRiskRules;
import org.calx.model.OperatorCommand.SetVenueClock;
import org.calx.model.OperatorCommand.Withdraw;
import org.calx.model.SenderRole;

/** The commands that need two operators, in a snapshot: a number of the kind, then the fields. */
final class ProposedCommands {
    private static final int SET_OPERATOR_KEY = 1;
    private static final int REGISTER_SENDER = 2;
    private static final int SET_VENUE_CLOCK = 3;
    private static final int SET_PRODUCT_PARAMETERS = 4;
    private static final int WITHDRAW = 5;
    private static final int SET_RISK_RULES = 6;
    private static final int SET_ACCOUNT_RISK = 7;
    private static final int SET_PROTOCOL_VERSION = 8;
    private static final int SET_MARGIN_CHARGES = 9;
    private static final int SET_COMMODITY_SPREADS = 10;
    private static final int ACTIVATE_PARAMETERS = 11;
    private static final int SET_MARGIN_POLICY = 14;
    private static final int SET_MARKET_GUARDS = 15;

    private static final int SET_BLOCK_RULES = 20;
    private static final int BUST_TRADE = 21;
    private static final int ADJUST_TRADE = 22;
    private static final int SET_MATCHING_RULES = 23;
    private static final int SET_FEE_TIER = 24;
    private static final int SET_MAKER_DUTY = 25;
    private static final int SET_HOUSE_CAPITAL = 26;
    private static final int CLOSE_DEFAULT = 27;
    private static final int SET_INTEREST_RATE = 28;
    private static final int BEGIN_PORTFOLIO_AUCTION = 29;
    private static final int CANCEL_PORTFOLIO_AUCTION = 30;

    private static final int COLLATERAL_ORDER = 31;
    private static final int CLEARING_ORDER = 32;
    private static final int ACCESS_ORDER = 40;

    private ProposedCommands() {}

    /** Writes one. The compiler sees to it that every kind can be. */
    static void write(SnapshotWriter writer, OperatorCommand.Proposable command) {
        writer.writeInt(kind(command));
        switch (command) {
            case SetOperatorKey c -> {
                writer.writeInt(c.senderId());
                writer.writeInt(c.role().ordinal());
                KeySnapshot.write(writer, c.key());
            }
            case RegisterSender c -> write(writer, c);
            case SetVenueClock c -> write(writer, c);
            case SetProductParameters c -> {
                writer.writeInt(c.parameters().productId());
                Products.writeParameters(writer, c.parameters());
            }
            case Withdraw c -> write(writer, c);
            case SetRiskRules c -> {
                writer.writeInt(c.rules().productId());
                RiskRows.write(writer, c.rules());
            }
            case SetAccountRisk c -> {
                writer.writeInt(c.risk().accountId());
                RiskRows.write(writer, c.risk());
            }
            case SetProtocolVersion c -> writer.writeInt(c.version());
            case SetMarginCharges c -> {
                writer.writeInt(c.charges().productId());
                SpreadRows.write(writer, c.charges());
            }
            case SetCommoditySpreads c -> SpreadRows.write(writer, c.spreads());
            case ActivateParameters c -> {
                writer.writeLong(c.version());
                ParameterRows.write(writer, c.digest());
            }
            case BustTrade c -> write(writer, c.trade());
            case AdjustTrade c -> write(writer, c);
            case SetBlockRules c -> BlockRows.write(writer, c.rules());
            case SetMatchingRules c -> MatchingRows.write(writer, c.rules());
            case SetMakerDuty c -> DutyTable.write(writer, c.duty());
            case SetHouseCapital c -> write(writer, c);
            case CloseDefault c -> write(writer, c);
            case SetInterestRate c -> write(writer, c);
            case BeginPortfolioAuction c -> write(writer, c);
            case CancelPortfolioAuction c -> writer.writeInt(c.accountId());
            case AccessOrder c -> AccessRows.write(writer, c);
            case ClearingOrder c -> ClearingRows.write(writer, c);
            case CollateralOrder c -> CollateralRows.writeOrder(writer, c);
            case SetFeeTier c -> {
                writer.writeInt(c.fees().productId());
                FeeTable.write(writer, c.fees());
            }
            case SetMarginPolicy c -> {
                writer.writeInt(c.policy().productId());
                PolicyRows.write(writer, c.policy());
            }
            case SetMarketGuards c -> {
                writer.writeInt(c.guards().productId());
                GuardTable.write(writer, c.guards());
            }
        }
    }

    private static void write(SnapshotWriter writer, SetVenueClock command) {
        writer.writeLong(command.venueBaseNs());
        writer.writeLong(command.logBaseNs());
        writer.writeLong(command.rateNumerator());
        writer.writeLong(command.rateDenominator());
    }

    private static void write(SnapshotWriter writer, Withdraw command) {
        writer.writeInt(command.accountId());
        writer.writeInt(command.currency().ordinal());
        writer.writeLong(command.amountMicros());
    }

    private static void write(SnapshotWriter writer, SetHouseCapital command) {
        writer.writeInt(command.currency().ordinal());
        writer.writeLong(command.capitalMicros());
    }

    private static void write(SnapshotWriter writer, RegisterSender command) {
        writer.writeInt(command.senderId());
        writer.writeInt(command.role().ordinal());
        writer.writeInt(command.accountId());
    }

    private static void write(SnapshotWriter writer, SetInterestRate command) {
        writer.writeInt(command.currency().ordinal());
        writer.writeInt(command.rateMillionths());
    }

    private static void write(SnapshotWriter writer, CloseDefault command) {
        writer.writeInt(command.accountId());
        writer.writeInt(command.currency().ordinal());
        writer.writeInt(command.assessmentPercent());
    }

    private static void write(SnapshotWriter writer, BeginPortfolioAuction command) {
        writer.writeInt(command.accountId());
        writer.writeInt(command.currency().ordinal());
        writer.writeLong(command.reserveMicros());
        writer.writeLong(command.durationNs());
        writer.writeInt(command.openToAll() ? 1 : 0);
    }

    private static void write(SnapshotWriter writer, AdjustTrade command) {
        write(writer, command.trade());
        writer.writeLong(command.newPriceTicks());
    }

    private static void write(SnapshotWriter writer, ErrorTrade trade) {
        writer.writeLong(trade.tradeId());
        writer.writeInt(trade.instrumentId());
        writer.writeLong(trade.priceTicks());
        writer.writeLong(trade.quantityLots());
        writer.writeInt(trade.buyerAccountId());
        writer.writeInt(trade.sellerAccountId());
        writer.writeLong(trade.buyerFeeMicros());
        writer.writeLong(trade.sellerFeeMicros());
        writer.writeInt(trade.businessDay());
        writer.writeLong(trade.tradedNs());
    }

    private static ErrorTrade readTrade(SnapshotReader reader) {
        return new ErrorTrade(
                reader.readLong(),
                reader.readInt(),
                reader.readLong(),
                reader.readLong(),
                reader.readInt(),
                reader.readInt(),
                reader.readLong(),
                reader.readLong(),
                reader.readInt(),
                reader.readLong());
    }

    private static int kind(OperatorCommand.Proposable command) {
        return switch (command) {
            case SetOperatorKey unused -> SET_OPERATOR_KEY;
            case RegisterSender unused -> REGISTER_SENDER;
            case SetVenueClock unused -> SET_VENUE_CLOCK;
            case SetProductParameters unused -> SET_PRODUCT_PARAMETERS;
            case Withdraw unused -> WITHDRAW;
            case SetRiskRules unused -> SET_RISK_RULES;
            case SetAccountRisk unused -> SET_ACCOUNT_RISK;
            case SetProtocolVersion unused -> SET_PROTOCOL_VERSION;
            case SetMarginCharges unused -> SET_MARGIN_CHARGES;
            case SetCommoditySpreads unused -> SET_COMMODITY_SPREADS;
            case ActivateParameters unused -> ACTIVATE_PARAMETERS;
            case SetBlockRules unused -> SET_BLOCK_RULES;
            case SetMatchingRules unused -> SET_MATCHING_RULES;
            case SetMakerDuty unused -> SET_MAKER_DUTY;
            case SetHouseCapital unused -> SET_HOUSE_CAPITAL;
            case CloseDefault unused -> CLOSE_DEFAULT;
            case SetInterestRate unused -> SET_INTEREST_RATE;
            case BeginPortfolioAuction unused -> BEGIN_PORTFOLIO_AUCTION;
            case CancelPortfolioAuction unused -> CANCEL_PORTFOLIO_AUCTION;
            case AccessOrder unused -> ACCESS_ORDER;
            case ClearingOrder unused -> CLEARING_ORDER;
            case CollateralOrder unused -> COLLATERAL_ORDER;
            case SetFeeTier unused -> SET_FEE_TIER;
            case BustTrade unused -> BUST_TRADE;
            case AdjustTrade unused -> ADJUST_TRADE;
            case SetMarginPolicy unused -> SET_MARGIN_POLICY;
            case SetMarketGuards unused -> SET_MARKET_GUARDS;
        };
    }

    static OperatorCommand.Proposable read(SnapshotReader reader) {
        int kind = reader.readInt();
        return switch (kind) {
            case SET_OPERATOR_KEY ->
                new SetOperatorKey(reader.readInt(), SenderRole.of(reader.readInt()), KeySnapshot.read(reader));
            case REGISTER_SENDER ->
                new RegisterSender(reader.readInt(), SenderRole.of(reader.readInt()), reader.readInt());
            case SET_VENUE_CLOCK ->
                new SetVenueClock(reader.readLong(), reader.readLong(), reader.readLong(), reader.readLong());
            case SET_PRODUCT_PARAMETERS -> new SetProductParameters(Products.readParameters(reader, reader.readInt()));
            case WITHDRAW -> new Withdraw(reader.readInt(), Currency.of(reader.readInt()), reader.readLong());
            case SET_RISK_RULES -> new SetRiskRules(RiskRows.readRules(reader, reader.readInt()));
            case SET_ACCOUNT_RISK -> new SetAccountRisk(RiskRows.readRisk(reader, reader.readInt()));
            case SET_PROTOCOL_VERSION -> new SetProtocolVersion(reader.readInt());
            case SET_MARGIN_CHARGES -> new SetMarginCharges(SpreadRows.readCharges(reader, reader.readInt()));
            case SET_COMMODITY_SPREADS -> new SetCommoditySpreads(SpreadRows.readSpreads(reader));
            case ACTIVATE_PARAMETERS -> new ActivateParameters(reader.readLong(), ParameterRows.readDigest(reader));
            case SET_MARKET_GUARDS -> new SetMarketGuards(GuardTable.read(reader, reader.readInt()));
            case BUST_TRADE -> new BustTrade(readTrade(reader));
            case ADJUST_TRADE -> new AdjustTrade(readTrade(reader), reader.readLong());
            case SET_MAKER_DUTY -> new SetMakerDuty(DutyTable.read(reader));
            case SET_HOUSE_CAPITAL -> new SetHouseCapital(Currency.of(reader.readInt()), reader.readLong());
            case CLOSE_DEFAULT -> new CloseDefault(reader.readInt(), Currency.of(reader.readInt()), reader.readInt());
            case SET_INTEREST_RATE -> new SetInterestRate(Currency.of(reader.readInt()), reader.readInt());
            case BEGIN_PORTFOLIO_AUCTION ->
                new BeginPortfolioAuction(
                        reader.readInt(),
                        Currency.of(reader.readInt()),
                        reader.readLong(),
                        reader.readLong(),
                        reader.readInt() != 0);
            case CANCEL_PORTFOLIO_AUCTION -> new CancelPortfolioAuction(reader.readInt());
            case ACCESS_ORDER -> AccessRows.read(reader);
            case CLEARING_ORDER -> ClearingRows.read(reader);
            case COLLATERAL_ORDER -> CollateralRows.readOrder(reader);
            case SET_FEE_TIER -> new SetFeeTier(FeeTable.read(reader, reader.readInt()));
            case SET_BLOCK_RULES -> new SetBlockRules(BlockRows.read(reader, reader.readInt()));
            case SET_MATCHING_RULES -> new SetMatchingRules(MatchingRows.read(reader, reader.readInt()));
            case SET_MARGIN_POLICY -> new SetMarginPolicy(PolicyRows.read(reader, reader.readInt()));
            default -> throw new IllegalStateException("snapshot: a proposed command of unknown kind " + kind);
        };
    }
}
