package org.calx.records.home;

/** The mails about a provider's nodes. */
final class NodeTexts {
    private static final String PAGE = "provide";

    private NodeTexts() {}

    static Text of(String state) {
        return switch (state) {
            case "node_earning" ->
                new Text(
                        PAGE,
                        "A node of cluster {id} earns again\nIt is back on offer.",
                        "集群 {id} 的节点已恢复出租\n该节点已重新上架。");
            case "node_failed" -> stopped("It has failed, and its leases are not paid.", "节点发生故障，其租约不再计费。");
            case "node_silent" -> stopped("Its agent does not answer.", "其代理程序没有响应。");
            case "gpu_unusable" ->
                stopped(
                        "A GPU is unusable. Its lease is not paid, and the node gets no new ones.",
                        "有 GPU 不可用，其租约不再计费，节点也不再接受新租约。");
            case "lease_undelivered" ->
                stopped("It cannot deliver a lease. The agent's log says why.", "节点无法交付某个租约，原因见代理程序的日志。");
            default -> stopped("Its leases go on, and it gets no new ones.", "现有租约继续，但不再接受新租约。");
        };
    }

    private static Text stopped(String english, String chinese) {
        return new Text(
                PAGE,
                "A node of cluster {id} has stopped earning\n" + english
                        + " Run calx provider status for causes and remedies.",
                "集群 {id} 有节点停止产生收入\n" + chinese + "请运行 calx provider status 查看原因和处理办法。");
    }
}
