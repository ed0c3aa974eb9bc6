package org.calx.grid.api;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import org.calx.grid.protocol.Enrolment.GradeClass;
import org.calx.service.method.Field;

/** What buyers and sellers send and see in the lease book. */
public final class Trading {
    private Trading() {}

    /** The side of the machines that an order is on. */
    public enum OrderSide {
        BUY,
        SELL
    }

    /** How far an order is. */
    public enum OrderState {
        /** A bid whose money the exchange has yet to hold. */
        PENDING,
        OPEN,
        FILLED,
        CANCELLED,
        EXPIRED,
        REJECTED
    }

    /** The size, window and price of an order. */
    public record OrderTerms(
            @Field(value = "GPUs, or cores of the model `CPU`: a multiple of `node_gpus`.", min = 1, max = 65_536)
            int gpus,

            @Field(
                    value = "GPUs on one machine, and the unit of a fill; if absent 8, or `gpus` if that is less.",
                    min = 1,
                    max = 1_024)
            Optional<Integer> nodeGpus,

            @Field(value = "The start of the window: a whole hour within the next 366 days.", unit = "seconds", min = 0)
            long startS,

            @Field(value = "The length of the window.", unit = "hours", min = 1, max = 8_784)
            int hours,

            @Field(value = "The limit price of a GPU-hour.", min = 0, max = 100_000)
            BigDecimal price,

            @Field(value = "When the order expires; the start of the window if absent.", unit = "seconds", min = 0)
            Optional<Long> expiresS,

            @Field(value = "Whether it fills only in full.", byDefault = "false")
            boolean allOrNothing) {}

    /** A standing bid. */
    public record PlaceBuy(
            @Field(value = "The caller's id of this request. A repeat returns the first order.", min = 1, max = 64)
            String requestId,

            @Field(value = "The model, such as `H100`.", min = 1, max = 30)
            String model,

            @JsonUnwrapped OrderTerms terms,

            @Field(value = "The lowest quality class.", byDefault = "c")
            GradeClass grade,

            @Field(value = "Only this region.", min = 1, max = 30)
            Optional<String> region,

            @Field(value = "Whether it must become one lease, on one interconnect.", byDefault = "false")
            boolean oneInterconnect) {}

    /** A standing offer, of a provider's free nodes or of part of a lease. */
    public record PlaceSell(
            @Field(value = "The caller's id of this request. A repeat returns the first order.", min = 1, max = 64)
            String requestId,

            @Field("The lease to resell a part of, or the contract for its unpaid months.")
            Optional<Long> leaseId,

            @Field("Or the cluster whose nodes are set aside for it.")
            Optional<Long> clusterId,

            @Field(value = "The model, with `cluster_id`.", min = 1, max = 30)
            Optional<String> model,

            @JsonUnwrapped OrderTerms terms) {}

    /** Names an order. */
    public record OrderId(@Field("The order's number.") long orderId) {}

    /** An order as its owner sees it. */
    public record LeaseOrder(
            @Field("The order's number.") long orderId,
            @Field("Whether it is a bid or an offer.") OrderSide side,
            @Field("How far it is.") OrderState state,
            @Field("The model.") String model,
            @Field("The lowest quality class.") GradeClass grade,
            @Field("The region, if it has one.") Optional<String> region,
            @Field("GPUs or cores in all.") int gpus,
            @Field("Those that have traded.") int filledGpus,
            @Field("Those of one node.") int nodeGpus,

            @Field(value = "The start of the window.", unit = "seconds")
            long startS,

            @Field(value = "Its end.", unit = "seconds") long endS,
            @Field("The limit price.") BigDecimal price,

            @Field(value = "When it expires.", unit = "seconds")
            long expiresS,

            @Field("What the exchange holds for its open part.")
            BigDecimal held,

            @Field("The lease that it resells.") Optional<Long> resoldLeaseId,

            @Field("The leases that its fills have created.")
            List<Long> leaseIds,

            @Field("Why it was rejected, or cancelled by the service.")
            Optional<String> reason) {}

    /** A page of orders. */
    public record LeaseOrderPage(
            @Field("Newest first.") List<LeaseOrder> orders,
            @Field("Absent on the last page.") Optional<String> continuation) {}

    /** Names one book. */
    public record GetBook(
            @Field(value = "The model.", min = 1, max = 30) String model,

            @Field(value = "The start of the window: a whole hour within the next 366 days.", unit = "seconds", min = 0)
            long startS,

            @Field(value = "The length of the window.", unit = "hours", min = 1, max = 8_784)
            int hours,

            @Field(value = "GPUs of one node.", min = 1, max = 1_024, byDefault = "8")
            int nodeGpus) {}

    /** Orders with the same price and conditions. */
    public record BookLevel(
            @Field("The price.") BigDecimal price,
            @Field("GPUs or cores.") int gpus,
            @Field("The lowest quality class.") GradeClass grade,

            @Field("The region; absent for a bid that takes any.")
            Optional<String> region,

            @Field("Whether the orders fill only in full.") boolean allOrNothing,

            @Field("Whether these are a provider's unsold hours, which any window can buy.")
            boolean automatic,

            @Field("Whether the machines are simulated.") boolean simulated) {}

    /** The best 20 levels of each side of one window's book. */
    public record BookDepth(
            @Field("The model.") String model,
            @Field("GPUs of one node.") int nodeGpus,

            @Field(value = "The start of the window.", unit = "seconds")
            long startS,

            @Field(value = "Its end.", unit = "seconds") long endS,
            @Field("Highest first.") List<BookLevel> bids,
            @Field("Lowest first.") List<BookLevel> offers) {}

    /** A window with standing orders. */
    public record BookWindow(
            @Field("The model.") String model,
            @Field("GPUs of one node.") int nodeGpus,

            @Field(value = "The start of the window.", unit = "seconds")
            long startS,

            @Field(value = "Its end.", unit = "seconds") long endS,
            @Field("The highest bid.") Optional<BigDecimal> bid,
            @Field("The lowest standing offer.") Optional<BigDecimal> offer) {}

    /** Selects trades of the book. */
    public record GetBookTrades(
            @Field(value = "Only this model.", max = 30) Optional<String> model,

            @Field(value = "Only windows with this start.", unit = "seconds", min = 0)
            Optional<Long> startS,

            @Field(value = "Only windows with this end.", unit = "seconds", min = 0)
            Optional<Long> endS,

            @Field(value = "Max items.", min = 1, max = 1_000, byDefault = "20")
            int count) {}

    /** A fill. The parties are not named. */
    public record BookTrade(
            @Field("The trade's number.") long tradeId,

            @Field(value = "When it happened.", unit = "seconds")
            long timeS,

            @Field("The model.") String model,

            @Field("The lowest quality class among the nodes.")
            GradeClass grade,

            @Field("Where they are.") String region,
            @Field("GPUs or cores.") int gpus,

            @Field(value = "The start of the window.", unit = "seconds")
            long startS,

            @Field(value = "Its end.", unit = "seconds") long endS,
            @Field("The price.") BigDecimal price,
            @Field("Whether the machines are simulated.") boolean simulated) {}

    /** Names a model. */
    public record GetCurve(
            @Field(value = "The model.", min = 1, max = 30) String model) {}

    /** One month of the forward curve. */
    public record CurveMonth(
            @Field("The UTC month of delivery, such as `2027-01`.")
            String month,

            @Field("The mean price of its hours in the last 30 days' trades between unrelated parties.")
            Optional<BigDecimal> leasePrice,

            @Field("The GPU-hours of those trades in this month.")
            long gpuHours,

            @Field("The mark of the month's future.") Optional<BigDecimal> futurePrice,

            @Field("Whether any of the traded machines are simulated.")
            boolean simulated) {}

    /** Lets the price of a cluster's unsold hours fall as they come near. */
    public record SetFallingPrice(
            @Field("The cluster's number.") long clusterId,
            @Field(value = "The model.", min = 1, max = 30) String model,

            @Field(value = "The price of an hour that starts now; absent to stop the fall.", min = 0, max = 100_000)
            Optional<BigDecimal> floor,

            @Field(
                    value = "How long before an hour its price starts to fall.",
                    unit = "hours",
                    min = 1,
                    max = 8_784,
                    byDefault = "48")
            int hours) {}
}
