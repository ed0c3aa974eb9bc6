package org.calx.service.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class StoreGroupTest {
    private final Map<String, String> locations = new TreeMap<>();

    @TempDir
    Path temp;

    @Test
    void aDozenStoresAreCutWithTwoConnections() {
        Store.askServer(
                Engine.url(),
                sql -> sql.update(
                        "CREATE ROLE frugal LOGIN CONNECTION LIMIT 2; GRANT CREATE ON DATABASE postgres TO frugal"));
        IntStream.rangeClosed(1, 12)
                .forEach(
                        event -> create("group-" + event, Engine.url().replace("user=postgres", "user=frugal"), event));
        try (StoreGroup group = new StoreGroup(locations)) {
            assertThat(group.<Long>cutLocked(event -> event)).isEqualTo(12);
            assertThat(group.<Long>cutFollowing(event -> event)).isEqualTo(12);
            assertThat(group.snapshots().values())
                    .extracting(Snapshot::digests)
                    .hasSize(12)
                    .doesNotHaveDuplicates();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aCommandDuringACutRepeatsItAndChangesStayForTheSlowerFollower(Engine engine) {
        create("sender", engine == Engine.SQLITE ? temp.resolve("sender.db").toString() : Engine.url(), 1);
        try (StoreGroup group = new StoreGroup(locations);
                Store store = Store.at(locations.get("sender"), "sender")) {
            ChangeLog.Position before = cut(group).position().orElseThrow();
            long lastEvent = group.cutFollowing(event -> {
                if (event == 1) {
                    store.transact(sql -> sql.update("INSERT INTO calx_outbox VALUES (1)")
                            + sql.update("UPDATE calx_cursor SET last_event = 2"));
                }
                return event;
            });
            assertThat(lastEvent).isEqualTo(2);

            ChangeLog.Position after = cut(group).position().orElseThrow();
            ChangeLog.trim(store, before);
            group.trim("archive", Map.of("sender", after));
            assertThat(cut(group).hasChangesSince(before)).isTrue();
            ChangeLog.trim(store, after);
            assertThat(cut(group).hasChangesSince(before)).isFalse();
        }
    }

    private static Snapshot cut(StoreGroup group) {
        group.cutFollowing(event -> event);
        return group.snapshots().get("sender");
    }

    private void create(String service, String location, long event) {
        locations.put(service, location);
        try (Store store = Store.at(location, service)) {
            store.migrate(
                    "runtime",
                    List.of(
                            "CREATE TABLE calx_outbox (id BIGINT PRIMARY KEY); CREATE TABLE calx_cursor (owner BIGINT, last_event BIGINT)"));
            store.transact(sql -> sql.update("INSERT INTO calx_cursor VALUES (0, ?)", event));
        }
    }
}
