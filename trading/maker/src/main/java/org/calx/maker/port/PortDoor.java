package org.calx.maker.port;

import java.util.List;
import org.calx.maker.Venue;
import org.calx.maker.VenueDoor;

/** The way to a venue whose port can be recorded, can keep duties and can stand by. */
public interface PortDoor extends VenueDoor {

    /** A port to it that has sent nothing. @param products whose options are looked at */
    Port open(List<String> products, Tap tap);

    @Override
    default Venue open(List<String> products) {
        return open(products, Tap.NONE);
    }

    /** Whether one who stands by may be connected beside the one who quotes, and disturbs nothing before he {@link Venue#begin begins}. */
    default boolean admitsTwo() {
        return false;
    }

    /** Does beforehand, without the venue and without its files, what is slow in a port's first start. */
    default void rehearse(List<String> products) {}
}
