package org.calx.venue.internal.collect;

import java.time.Instant;
import java.time.LocalDate;
import org.calx.index.PowerIndex;
import tools.jackson.databind.JsonNode;

/** SMARD's day-ahead prices of DE-LU: an index of weeks, and a file for each week with null where the auction is still to come. */
final class Smard {
    private static final String SERIES = "/4169/DE-LU/";
    private static final int QUARTER_MINUTES = 15;
    private static final int WEEK_DAYS = 7;

    private Smard() {}

    static void read(Answers answers, String url, Batch batch) {
        LocalDate first = batch.today().minusDays(Collector.WINDOW_DAYS + WEEK_DAYS);
        for (JsonNode stamp : Answers.list(answers.json(url + SERIES + "index_quarterhour.json"), "timestamps")) {
            LocalDate monday = LocalDate.ofInstant(Instant.ofEpochMilli(stamp.asLong()), PowerIndex.MARKET_TIME);
            if (monday.isAfter(first) && !monday.isAfter(batch.today().plusDays(1))) {
                JsonNode week = answers.json(url + SERIES + "4169_DE-LU_quarterhour_" + stamp.asLong() + ".json");
                for (JsonNode point : Answers.list(week, "series")) {
                    Instant start = Instant.ofEpochMilli(Long.parseLong(Answers.cell(point, "/0")));
                    batch.power(start, QUARTER_MINUTES, Answers.cell(point, "/1"));
                }
            }
        }
    }
}
