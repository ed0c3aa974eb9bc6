package org.calx.core.engine;

import org.calx.core.event.ExchangeEvents;
import org.calx.core.reference.Accounts;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.core.trading.OrderImage;
import org.calx.model.ProtocolVersion;

/**
 * The state, told in the event stream for readers that begin there. An image goes on in slices at the end of the
 * commands that follow, {@value #ROWS_PER_COMMAND} rows each, while the state changes under it: its rows are absolute
 * and every change is told too, so a reader that puts both over what it has is right when the image ends. The orders come last.
 *
 * <p>A request while an image runs is answered by one more image right after it; further requests are answered by the
 * same one. Without requests an image begins every {@value #INTERVAL_COMMANDS} commands, or from protocol 11 on after one
 * command for each account id if that is more, so that images stay a small part of a large venue's events.
 *
 * <p>A large venue's image has millions of rows, which in full slices would crowd out the orders' own events. It goes on in
 * small slices unless another image is queued, as it is when a waiting reader repeats its request.
 */
final class StateImage {
    /** Rows after which a slice ends. It goes over by what its last step tells: an account's positions, a product's fixings. */
    static final int ROWS_PER_COMMAND = 64;

    /** The highest account id above which a venue is large. */
    static final int LARGE_VENUE_ACCOUNTS = 100_000;

    /** Rows after which a small slice ends. */
    static final int ROWS_PER_SMALL_SLICE = 8;

    /** Commands from the begin of an image to the next that nobody asked for. */
    static final int INTERVAL_COMMANDS = 100_000;

    /** Places after which a slice ends from protocol 11 on, even if they had no rows: a million empty accounts are no stall. */
    private static final int PLACES_PER_COMMAND = 16_384;

    private static final int IDLE = -1;

    private final ExchangeEvents events;
    private final Protocol protocol;
    private final OrderImage orders;
    private final ImageRows rows;
    private final Accounts accounts;

    private long imageId;
    private int section = IDLE;
    private int index;
    private boolean isQueued;
    private int commandsSinceBegin;

    StateImage(Venue venue) {
        rows = new ImageRows(venue);
        accounts = venue.accounts;
        events = venue.events;
        orders = venue.trading.image();
        protocol = venue.protocol;
        venue.delisting.onListing(this::noteListing);
    }

    /** Goes back to an instrument that was listed behind the walk: a new reader may not have known its underlying yet. */
    private void noteListing(int instrumentId) {
        if (section == ImageRows.INSTRUMENTS && protocol.has(ProtocolVersion.OPEN_VENUE)) {
            index = Math.min(index, instrumentId - 1);
        }
    }

    /** Asks for an image. */
    void request() {
        isQueued = true;
    }

    /** Tells the next slice, at the end of a command. */
    void advance() {
        if (++commandsSinceBegin >= INTERVAL_COMMANDS && isDue() || isQueued || section != IDLE) {
            tellSlice();
        }
    }

    private boolean isDue() {
        int scaled = protocol.has(ProtocolVersion.OPEN_VENUE) ? accounts.highestId() : 0;
        return commandsSinceBegin >= Math.max(INTERVAL_COMMANDS, scaled);
    }

    private void tellSlice() {
        isQueued |= isDue();
        int told = 0;
        if (section == IDLE && isQueued) {
            begin();
        }
        int placesLeft = protocol.has(ProtocolVersion.OPEN_VENUE) ? PLACES_PER_COMMAND : Integer.MAX_VALUE;
        boolean isLarge = protocol.has(ProtocolVersion.OPEN_VENUE) && accounts.highestId() > LARGE_VENUE_ACCOUNTS;
        int maxRows = isLarge && !isQueued ? ROWS_PER_SMALL_SLICE : ROWS_PER_COMMAND;
        while (section != IDLE && told < maxRows && placesLeft-- > 0) {
            told += step();
        }
    }

    /** Tells an image from its begin to its end at once. */
    void tellWhole() {
        begin();
        while (section != IDLE) {
            step();
        }
    }

    private void begin() {
        isQueued = false;
        commandsSinceBegin = 0;
        section = 0;
        index = 0;
        orders.begin();
        events.imageBegin(++imageId);
    }

    /** Tells one row of the tables, or one order. @return how many rows were told */
    private int step() {
        if (section < ImageRows.SECTIONS) {
            if (index < rows.count(section)) {
                return rows.tell(section, index++);
            }
            section++;
            index = 0;
            return 0;
        }
        if (!orders.tellNext()) {
            section = IDLE;
            events.imageEnd(imageId);
        }
        return 1;
    }

    void writeTo(SnapshotWriter writer, ProtocolVersion version) {
        writer.section("image");
        writer.writeLong(imageId);
        writer.writeInt(section);
        writer.writeInt(index);
        writer.writeInt(isQueued ? 1 : 0);
        writer.writeInt(commandsSinceBegin);
        orders.writeTo(writer, version);
    }

    void readFrom(SnapshotReader reader, ProtocolVersion version) {
        reader.section("image");
        imageId = reader.readLong();
        section = reader.readInt();
        index = reader.readInt();
        isQueued = reader.readInt() != 0;
        commandsSinceBegin = reader.readInt();
        orders.readFrom(reader, version, section != IDLE);
    }
}
