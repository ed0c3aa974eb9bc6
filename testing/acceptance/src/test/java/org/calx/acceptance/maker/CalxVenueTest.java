package org.calx.acceptance.maker;

import java.util.List;
import org.agrona.DirectBuffer;
import org.calx.api.client.CommandLog;
import org.calx.api.client.EventFeed;
import org.calx.api.client.ExchangeClient;
import org.calx.api.event.EventReader;
import org.calx.maker.CalxVenue;
import org.calx.maker.QuoteProtection;
import org.calx.maker.Venue;
import org.calx.testkit.gateway.GatewayVenue;
import org.calx.view.Detail;
import org.calx.view.VenueMirror;

/** The market maker at this exchange, by its event stream. */
class CalxVenueTest extends VenueConformance {

    @Override
    Counter open() {
        return new TestCounter() {
            private final Way way = new Way();

            @Override
            public Venue connect() {
                ExchangeClient client = venue.participant(way::to, way::from);
                VenueMirror mirror = new VenueMirror(Detail.ORDERS);
                client.addReader(mirror);
                return new CalxVenue(
                        client, mirror, GatewayVenue.TRADER_ACCOUNT, List.of("H100"), QuoteProtection.usual(10));
            }

            @Override
            public void hold() {
                way.isHeld = true;
            }

            @Override
            public void lose() {
                way.isHeld = false;
                way.term++;
            }
        };
    }

    /** The way to the exchange and back. Where it is opened anew, the client cannot know what has arrived. */
    private static final class Way {
        private boolean isHeld;
        private long term;

        private CommandLog to(CommandLog log) {
            return new CommandLog() {
                @Override
                public boolean offer(DirectBuffer buffer, int offset, int length) {
                    return log.offer(buffer, offset, length);
                }

                @Override
                public int poll() {
                    return log.poll();
                }

                @Override
                public long term() {
                    return term;
                }
            };
        }

        private EventFeed from(EventFeed feed) {
            return new EventFeed() {
                @Override
                public int poll(EventReader reader, int limit) {
                    return isHeld ? 0 : feed.poll(reader, limit);
                }

                @Override
                public void close() {
                    feed.close();
                }
            };
        }
    }
}
