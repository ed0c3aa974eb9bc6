package org.calx.model;

/** What operators order about collateral. */
public sealed interface CollateralOrder extends OperatorCommand.OfClearing {

    /**
     * Declares a kind of collateral, or gives one other terms.
     *
     * @param asset currency of its face amount
     * @param isCash whether it is cash of the account in that currency, else a security
     * @param covers currency of the margin that it covers, and of its price
     * @param haircutBps what is taken off its value, ten-thousandths
     * @param maxShareBps its most of an account's cover in that currency, ten-thousandths; 10,000 for no cap
     * @param maxPriceAgeNs venue time after which a price no longer counts
     */
    record SetCollateralKind(
            int kindId,
            Currency asset,
            boolean isCash,
            Currency covers,
            int haircutBps,
            int maxShareBps,
            long maxPriceAgeNs,
            String name)
            implements CollateralOrder {
        @Override
        public Privilege privilege() {
            return Privilege.SET_COLLATERAL;
        }
    }

    /** Says whether a kind of collateral counts for nothing while an account must hold something for a product. */
    record SetCollateralExclusion(int kindId, int productId, boolean excluded) implements CollateralOrder {
        @Override
        public Privilege privilege() {
            return Privilege.SET_COLLATERAL;
        }
    }

    /** Sets what a unit of a kind's face amount is worth in the currency that it covers. */
    record SetCollateralPrice(int kindId, long priceMicros) implements CollateralOrder {
        @Override
        public Privilege privilege() {
            return Privilege.PRICE_COLLATERAL;
        }
    }

    /** Books securities that the custodian has received, or sets cash of the account aside. */
    record DepositCollateral(int accountId, int kindId, long faceMicros) implements CollateralOrder {
        @Override
        public Privilege privilege() {
            return Privilege.DEPOSIT_COLLATERAL;
        }
    }

    /** Gives an account collateral back that it does not need. */
    record WithdrawCollateral(int accountId, int kindId, long faceMicros) implements CollateralOrder {
        @Override
        public Privilege privilege() {
            return Privilege.WITHDRAW_COLLATERAL;
        }
    }

    /**
     * Registers a bank's guarantee for an account's stress margin, or grants it a line.
     *
     * @param guarantorId the bank's account; 0 for a line from the house's capital
     * @param amountMicros the limit; 0 ends it
     */
    record SetGuarantee(int accountId, int guarantorId, Currency currency, long amountMicros)
            implements CollateralOrder {
        @Override
        public Privilege privilege() {
            return Privilege.SET_HOUSE_CAPITAL;
        }
    }

    /**
     * Counts the unpaid hours of a firm contract in a party's margin.
     *
     * @param firstDay days since 1970-01-01
     * @param lastDay inclusive
     * @param dailyUnits positive for the buyer, negative for the provider; 0 removes the contract
     * @param gainMicros the secured gain on the hours that futures hedge
     * @param securityMicros how much further gain is secured
     * @param fixingMicros the product's latest fixing at this valuation
     */
    record SetContractHedge(
            int accountId,
            int productId,
            long contractId,
            int firstDay,
            int lastDay,
            long dailyUnits,
            long gainMicros,
            long securityMicros,
            long fixingMicros)
            implements CollateralOrder {
        @Override
        public Privilege privilege() {
            return Privilege.EXCHANGE_FOR_PHYSICAL;
        }
    }

    /** Makes one account's stress margin a part of its requirement, or ends that. */
    record SetStressCall(int accountId, Currency currency, boolean called) implements CollateralOrder {
        @Override
        public Privilege privilege() {
            return Privilege.CALL_MARGIN;
        }
    }

    /** Lets a service hold at least this much of an account's cash. Its owner is not asked, so it takes the authority of a debit. */
    record RaiseAllowance(int accountId, int agentSenderId, Currency currency, long amountMicros)
            implements CollateralOrder {
        @Override
        public Privilege privilege() {
            return Privilege.WITHDRAW;
        }
    }

    /**
     * Books a payout that the bank has made and the log has lost. The account may be restricted, so that it cannot spend that cash again.
     *
     * @param withdrawalId the pending withdrawal that it has paid; 0 to debit free cash
     */
    record BookLostPayout(int accountId, Currency currency, long amountMicros, long withdrawalId)
            implements CollateralOrder {
        @Override
        public Privilege privilege() {
            return Privilege.WITHDRAW;
        }
    }
}
