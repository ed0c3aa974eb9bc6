package org.calx.broker.core;

import java.util.function.Consumer;
import org.calx.broker.venue.VenuePort;

/** A call to a venue. It may be made only once the input that caused it is in the journal. */
public record Action(String venue, Consumer<VenuePort> call) {}
