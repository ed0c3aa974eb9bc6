package org.calx.grid.methods;

import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.calx.grid.api.Trading.OrderState;
import org.calx.grid.service.GridService;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Document;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Order;
import org.calx.grid.state.Ownership;
import org.calx.grid.state.Table;
import org.calx.service.account.Made;
import org.calx.service.account.Makers;
import org.calx.service.account.Orphans;
import org.calx.service.method.Caller;
import org.calx.service.method.ServiceApi;
import org.calx.service.store.Transaction;

/** Jobs, leases, instances, services or orders in the lease book whose maker has gone. */
record GridOrphans<T extends Document>(Grid grid, Table<T> table, Function<T, String> name, Consumer<T> ending)
        implements Orphans {

    static void declare(GridService service, ServiceApi api) {
        Grid grid = service.grid;
        Makers makers = grid.runtime.makers();
        makers.holdForAdmin(
                api, Ownership.JOB, new GridOrphans<>(grid, grid.jobs, job -> job.name, service.jobs::cancel));
        makers.holdForAdmin(
                api,
                Ownership.LEASE,
                new GridOrphans<>(
                        grid, grid.leases, lease -> lease.units + " " + lease.model, service.leases::release));
        makers.holdForAdmin(
                api,
                Ownership.INSTANCE,
                new GridOrphans<>(grid, grid.instances, instance -> instance.name, service.instances::delete));
        makers.holdForAdmin(
                api,
                Ownership.SERVICE,
                new GridOrphans<>(
                        grid,
                        grid.deployments,
                        served -> served.name,
                        served -> service.services.delete(served.accountId, served.name)));
        makers.holdForAdmin(
                api,
                Ownership.ORDER,
                new GridOrphans<>(grid, grid.orders, GridOrphans::describe, service.book::cancel));
        service.endpoints.endTokensWith(makers);
    }

    private static String describe(Order order) {
        return order.side.name().toLowerCase(Locale.ROOT) + " " + order.openNodes() * order.window.nodeGpus() + " "
                + order.window.model() + " at " + Amounts.decimal(order.priceMicros);
    }

    private Optional<T> find(Made thing) {
        return table.find(Long.parseLong(thing.id())).filter(document -> !Ownership.isOver(document));
    }

    @Override
    public String label(Transaction sql, Made thing) {
        return find(thing).map(name).orElse("");
    }

    @Override
    public boolean hold(Transaction sql, Made thing) {
        Optional<T> found = find(thing);
        // An order holds no work that ending it could lose. One whose money is not yet held ends before it enters the
        // book.
        if (found.orElse(null) instanceof Order order && grid.ownership.hasMakerLeft(order)) {
            found.filter(_ -> order.state == OrderState.OPEN).ifPresent(ending);
            return false;
        }
        found.ifPresent(document -> document.orphanedS = grid.nowS());
        return found.isPresent();
    }

    /** It becomes the admin's, and counts against their budget. If only a key has ended, it stays with that key's person. */
    @Override
    public void keep(Transaction sql, Made thing, Caller admin) {
        int userId = grid.runtime.makers().people().personOf(admin);
        find(thing).ifPresent(document -> {
            document.orphanedS = 0;
            if (grid.runtime.makers().people().hasLeft(sql, thing.accountId(), document.userId)) {
                takeOver(document, userId);
                for (Lease lease : grid.account(document.accountId).leases) {
                    if (grid.ownership.root(lease) == document) {
                        takeOver(lease, userId);
                    }
                }
            }
        });
    }

    private void takeOver(Document document, int userId) {
        document.userId = userId;
        document.ownerId = userId;
    }

    @Override
    public void end(Transaction sql, Made thing) {
        find(thing).ifPresent(ending);
    }
}
