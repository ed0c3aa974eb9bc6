package org.calx.lab.scenario;

import org.calx.model.CollateralOrder;
import org.calx.model.Currency;
import org.calx.model.OperatorCommand;

/** What an operator says of collateral, whose kinds have numbers. */
final class CollateralWords {
    private final ScenarioDictionary names;
    private final SpecWords specs;

    CollateralWords(ScenarioDictionary names, SpecWords specs) {
        this.names = names;
        this.specs = specs;
    }

    /** The verb's command, null if it is none of these. */
    OperatorCommand command(String verb, Words words) {
        return switch (verb) {
            case "collateral" -> kind(words);
            case "exclude-collateral" -> {
                int kindId = words.nextInt("a kind of collateral");
                int productId = names.products.id(words.next("a product"));
                yield new CollateralOrder.SetCollateralExclusion(kindId, productId, !words.take("off"));
            }
            case "price-collateral" ->
                new CollateralOrder.SetCollateralPrice(
                        words.nextInt("a kind of collateral"), words.nextMicros("a price"));
            case "deposit-collateral" -> {
                int accountId = names.accounts.id(words.next("an account"));
                int kindId = words.nextInt("a kind of collateral");
                yield new CollateralOrder.DepositCollateral(accountId, kindId, words.nextMicros("a face amount"));
            }
            case "withdraw-collateral" -> {
                int accountId = names.accounts.id(words.next("an account"));
                int kindId = words.nextInt("a kind of collateral");
                yield new CollateralOrder.WithdrawCollateral(accountId, kindId, words.nextMicros("a face amount"));
            }
            case "guarantee" -> {
                int accountId = names.accounts.id(words.next("an account"));
                long micros = words.nextMicros("a limit");
                Currency currency = specs.currency(words);
                int bankId = words.take("bank") ? names.accounts.id(words.next("an account")) : 0;
                yield new CollateralOrder.SetGuarantee(accountId, bankId, currency, micros);
            }
            case "contract-hedge" ->
                new CollateralOrder.SetContractHedge(
                        names.accounts.id(words.next("an account")),
                        names.products.id(words.next("a product")),
                        words.nextLong("the number of a contract"),
                        words.nextDay("the first day"),
                        words.nextDay("the last day"),
                        words.nextLong("units a day"),
                        words.nextMicros("a gain"),
                        words.nextMicros("a security"),
                        words.nextMicros("a fixing"));
            case "stress-call" ->
                new CollateralOrder.SetStressCall(
                        names.accounts.id(words.next("an account")), specs.currency(words), !words.take("off"));
            default -> null;
        };
    }

    /** {@code KIND NAME security|cash CURRENCY covers CURRENCY haircut BPS [share BPS] age DURATION}. */
    private OperatorCommand kind(Words words) {
        int kindId = words.nextInt("a kind of collateral");
        String name = words.next("its name");
        boolean isCash = words.take("cash");
        if (!isCash) {
            words.expect("security");
        }
        Currency asset = specs.currency(words);
        words.expect("covers");
        Currency covers = specs.currency(words);
        words.expect("haircut");
        int haircutBps = words.nextInt("ten-thousandths");
        int shareBps = words.take("share") ? words.nextInt("ten-thousandths") : 10_000;
        words.expect("age");
        long ageNs = ScenarioTime.durationNs(words.next("a duration"));
        return new CollateralOrder.SetCollateralKind(kindId, asset, isCash, covers, haircutBps, shareBps, ageNs, name);
    }
}
