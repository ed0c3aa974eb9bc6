package org.calx.risk.publish;

import java.util.function.LongSupplier;
import org.calx.api.client.EventFeed;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.internal.ImageRequests;
import org.calx.model.RejectReason;
import org.calx.service.Standby;
import org.calx.view.Detail;
import org.calx.view.VenueMirror;

/**
 * One of the processes that share a sender: it publishes marks and risk arrays while its {@link Standby} is active.
 *
 * <p>What an earlier process published is in the stream before the takeover, and nothing is published until that has been
 * read. So no mark or array is published twice. One thread calls it.
 */
public final class Publisher implements AutoCloseable {
    private static final int INSTANCES = 2;

    /** Makes the client of an epoch, which reads events after a number. */
    @FunctionalInterface
    public interface Connector {
        ExchangeClient connect(int epoch, long afterSequence);
    }

    private final VenueMirror mirror = new VenueMirror(Detail.ORDERS);
    private final MarketModel model;
    private final DueInstruments due;
    private final PublishSettings settings;
    private final ExchangeClient client;
    private final Standby standby;
    private final ImageRequests imageRequests;

    private Publication publication;

    /**
     * A publisher that stands by.
     *
     * @param client has sent nothing and has not been polled; closed with the publisher
     * @param epochSeconds seconds since 1970-01-01
     */
    public Publisher(ExchangeClient client, PublishSettings settings, LongSupplier epochSeconds) {
        this(client, settings, epochSeconds, false);
    }

    /** The same. @param isExclusive whether no other process shares the sender, so that it need not listen for one first */
    public Publisher(ExchangeClient client, PublishSettings settings, LongSupplier epochSeconds, boolean isExclusive) {
        model = new MarketModel(mirror.listings(), settings);
        due = new DueInstruments(mirror, model);
        mirror.setListener(due);
        client.addReader(mirror);
        this.client = client;
        imageRequests = new ImageRequests(client);
        this.settings = settings;
        Standby.Timing timing = new Standby.Timing(
                settings.beatNs(),
                settings.takeoverNs(),
                settings.takeoverNs(),
                isExclusive ? 0 : PublishSettings.FIRST_TAKEOVER_NS);
        standby = new Standby(client, timing, 0, epochSeconds);
    }

    /**
     * The same with a client from a connector, which is asked once.
     *
     * @param senderId the connector's sender
     * @param afterSequence where reading begins
     * @param feed not needed, since the client reads the events; it is closed
     * @param instance 0 or 1; the standby does not depend on it
     */
    public Publisher(
            int senderId,
            long afterSequence,
            EventFeed feed,
            Connector connector,
            int instance,
            PublishSettings settings,
            LongSupplier epochSeconds) {
        this(connect(connector, instance, afterSequence, epochSeconds), settings, epochSeconds);
        feed.close();
    }

    private static ExchangeClient connect(Connector connector, int instance, long after, LongSupplier epochSeconds) {
        if (instance < 0 || instance >= INSTANCES) {
            throw new IllegalArgumentException("a publisher is number 0 or 1, not " + instance);
        }
        return connector.connect(Math.toIntExact(epochSeconds.getAsLong()), after);
    }

    /** Whether this is the process that publishes. */
    public boolean isPublishing() {
        return standby.isActive();
    }

    /** Its role among the processes of its sender. */
    public Standby standby() {
        return standby;
    }

    /** Reads, and sends what is due. @param nowNs a clock that never goes back; @return work done */
    public int doWork(long nowNs) {
        int work = client.poll() + standby.doWork(nowNs);
        if (!standby.isActive()) {
            publication = null;
            return work;
        }
        if (!mirror.isReady() && imageRequests.rejection() != RejectReason.NOT_AUTHORISED) {
            work += imageRequests.doWork(nowNs);
        }
        if (publication == null) {
            publication = new Publication(due, model, settings, client);
            if (mirror.isReady()) {
                due.touchAll();
            }
            work++;
        }
        publication.takeAnswers();
        return mirror.isReady() ? work + publication.send() : work;
    }

    @Override
    public void close() {
        client.close();
    }
}
