package org.calx.records.home;

/** The warnings that a workload's money or budget will run out. */
final class RunwayTexts {
    private static final String PAGE = "compute/leases/{id}";

    private RunwayTexts() {}

    static Text of(String limit) {
        return switch (limit) {
            case "money" ->
                new Text(
                        PAGE,
                        "Your money for machines lasts until {due}\nPay in before then. Otherwise your workloads, such as that of lease {id}, are interrupted until you do.",
                        "您的资金可支付机器费用至 {due}\n请在此之前入金，否则工作负载（如租约 {id}）将中断，入金后继续。");
            case "allowance" ->
                new Text(
                        PAGE,
                        "Your allowance for machines lasts until {due}\nRaise it before then. Otherwise your workloads, such as that of lease {id}, are interrupted until you do.",
                        "您的扣款额度可支付机器费用至 {due}\n请在此之前提高额度，否则工作负载（如租约 {id}）将中断，提高后继续。");
            case "monthly_budget" ->
                new Text(
                        PAGE,
                        "Your monthly budget lasts until {due}\nWorkloads such as that of lease {id} end then, unless an admin raises it.",
                        "您的月度预算可用至 {due}\n除非管理员提高预算，否则工作负载（如租约 {id}）届时将结束。");
            default ->
                new Text(
                        PAGE,
                        "A workload's budget lasts until {due}\nThe workload of lease {id} ends then, unless you raise its budget. The command calx lease list shows all that end.",
                        "工作负载的预算可用至 {due}\n除非提高预算，否则租约 {id} 的工作负载届时将结束。命令 calx lease list 会列出所有将结束的工作负载。");
        };
    }
}
