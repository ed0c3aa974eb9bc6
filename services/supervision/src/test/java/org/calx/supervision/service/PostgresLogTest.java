package org.calx.supervision.service;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.time.Duration;
import org.calx.service.store.Store;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** Segments, cold files and saved states on a real PostgreSQL server. */
@Tag("long")
class PostgresLogTest {
    private static EmbeddedPostgres server;

    @BeforeAll
    static void start() throws IOException {
        server = EmbeddedPostgres.builder()
                .setPGStartupWait(Duration.ofMinutes(2))
                .start();
    }

    @AfterAll
    static void stop() throws IOException {
        server.close();
    }

    private String emptyStore() {
        String url = server.getJdbcUrl("postgres", "postgres");
        try (Store store = Store.postgresql(url, SupervisionProvider.NAME)) {
            store.transact(transaction -> transaction.update("DROP SCHEMA supervision CASCADE"));
        }
        return url;
    }

    @Nested
    class Restarts extends RestartTest {
        @Override
        String location() {
            return emptyStore();
        }
    }

    @Nested
    class ColdDays extends ColdLogTest {
        @Override
        String location() {
            return emptyStore();
        }
    }
}
