package org.calx.app.index;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.calx.api.internal.env.Waits;
import org.calx.app.config.ExchangeSettings;
import org.calx.index.push.IndexService;
import org.calx.lab.demo.DemoRoster;
import org.calx.service.ClusterConnection;
import org.calx.service.ServiceProcess;

/** A thread that reads a running exchange's trades into an index, until it is closed or fails. */
final class ExchangeTrades implements AutoCloseable {
    private static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final ClusterConnection connection;
    private final LiveTrades trades;
    private final Runnable failed;
    private final Thread thread;
    private volatile boolean ends;
    private volatile RuntimeException failure;

    private ExchangeTrades(ClusterConnection connection, LiveTrades trades, Runnable failed) {
        this.connection = connection;
        this.trades = trades;
        this.failed = failed;
        this.thread = new Thread(this::run, "calx-index-trades");
    }

    /**
     * Begins to read.
     *
     * @param generated whether all traders are programs; the demo's are known without
     * @param process is stopped if reading cannot go on, see {@link #failure}
     */
    static ExchangeTrades start(
            ExchangeSettings settings, IndexService service, boolean generated, ServiceProcess process) {
        ClusterConnection connection =
                ClusterConnection.open(settings.members(), settings.host(), settings.idle(), process::isStopping);
        try {
            long first = connection.firstEvent();
            LiveTrades trades = new LiveTrades(
                    connection.feed(Math.max(0, first - 1)),
                    service,
                    account -> generated || DemoRoster.isProgram(account));
            trades.startAt(first, gap -> System.err.println("calx: --exchange: " + gap));
            ExchangeTrades all = new ExchangeTrades(connection, trades, process::stop);
            all.thread.start();
            return all;
        } catch (RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    private void run() {
        try {
            while (!ends) {
                if (trades.doWork() == 0) {
                    LockSupport.parkNanos(IDLE_NS);
                }
            }
        } catch (RuntimeException e) {
            failure = e;
            failed.run();
        }
    }

    /** Why it ended by itself; null if it did not. */
    RuntimeException failure() {
        return failure;
    }

    /** Takes no more trades. */
    void stop() {
        ends = true;
        Waits.untilInterrupted(thread::join);
    }

    @Override
    public void close() {
        stop();
        trades.close();
        connection.close();
    }
}
