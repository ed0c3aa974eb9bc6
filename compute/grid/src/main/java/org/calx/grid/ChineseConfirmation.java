package org.calx.grid;

import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import org.calx.grid.internal.ContractApi.ContractPricing;
import org.calx.grid.internal.ContractValue;
import org.calx.grid.internal.FirmContract;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.Grid;

/** The confirmation of {@link ContractViews} in Chinese, line for line. */
record ChineseConfirmation(Grid grid, FirmContract contract, ContractValue value, Optional<String> commissionPercent) {
    private static final long DAY_S = 24 * Amounts.HOUR_S;

    String text() {
        return goods()
                + commissionPercent
                        .map(percent -> "佣金：供应商按已交付小时租金的 " + percent + "% 向交易场所支付佣金。\n")
                        .orElse("")
                + (contract.isTendered() ? securedTerms() : convertedTerms())
                + defaultTerms();
    }

    private String goods() {
        Cluster cluster = grid.cluster(contract.clusterId);
        String currency = grid.settings.currency().name();
        boolean isFixed = contract.pricing == ContractPricing.FIXED;
        return String.format(
                Locale.ROOT,
                """
                机器：%d 张 %s，由 %s%s 提供，位于 %s，自 %s 至 %s。
                价格：每 GPU 小时%s %s %s，合计%s %,.2f %s。仅对已交付的小时计费。
                """,
                contract.gpus,
                contract.model,
                cluster.name,
                cluster.simulated ? "（模拟）" : "",
                cluster.region,
                Instant.ofEpochSecond(contract.months.getFirst().startS),
                Instant.ofEpochSecond(contract.months.getLast().endS),
                isFixed ? "" : "为各月的远期曲线价格加",
                Amounts.decimal(contract.priceMicros).toPlainString(),
                currency,
                isFixed ? "" : "约",
                Amounts.decimal(value.rentMicros(_ -> true)),
                currency);
    }

    private String securedTerms() {
        return String.format(
                Locale.ROOT,
                """
                付款：按月分 %d 期，首期于签约时支付，其余各期提前 %d 天支付。逾期的一期可在 %d 天内补缴。
                担保：买方缴存未付租金的 %d%%，供应商缴存未来租金的 %d%%。\
                远期曲线变动时，各方须在收到追加通知后 %d 天内，补足其违约将给对方造成的损失。
                """,
                contract.months.size(),
                FirmContract.LEAD_S / DAY_S,
                FirmContract.PAYMENT_CURE_S / DAY_S,
                contract.buyer.depositPercent,
                contract.provider.depositPercent,
                FirmContract.CURE_S / DAY_S);
    }

    private String convertedTerms() {
        return contract.hasSecurity()
                ? String.format(
                        Locale.ROOT,
                        "担保：供应商缴存租金的 %d%%，并在收到追加通知后 %d 天内补足远期曲线的涨幅。\n",
                        contract.provider.depositPercent,
                        FirmContract.CURE_S / DAY_S)
                : "";
    }

    private String defaultTerms() {
        return String.format(
                Locale.ROOT,
                """
                故障：每个未交付的小时，按替代价格减合同价格补偿%s。收到通知后，半数或以上的 GPU 仍中断 %d 天的，构成违约。
                违约：违约方按替代价格赔偿对方在剩余小时上的损失。%s。超出其担保的部分为无担保债权。交易场所不为任何一方提供担保。""",
                contract.isTendered() ? "，且不低于该小时价格的 " + FirmContract.MIN_CREDIT_PERCENT + "%" : "",
                FirmContract.CURE_S / DAY_S,
                value.isPriced()
                        ? "替代价格为远期曲线价格加 "
                                + Amounts.decimal(contract.basisMicros).toPlainString()
                        : "因没有远期曲线，替代价格无法确定，改为没收保证金");
    }
}
