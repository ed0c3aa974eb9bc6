package org.calx.acceptance.simulator.venue.run;

import java.util.List;

class EntryCoverageTest {
    static final List<String> STORIES = List.of();
}
