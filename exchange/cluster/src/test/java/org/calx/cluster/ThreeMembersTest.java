package org.calx.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.calx.api.client.AeronEndpoint;
import org.calx.api.client.AeronExchangeClient;
import org.calx.api.client.EventFeed;
import org.calx.api.client.ExchangeClient;
import org.calx.cluster.internal.LogGapException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(240)
@Tag("system")
class ThreeMembersTest {
    private static final int OPERATOR = 1;

    /** Too few for the events of fifty orders. */
    private static final int SHARED_BYTES = 8_192;

    @TempDir
    Path folder;

    private ThreeMembers members;

    @BeforeEach
    void startMembers() throws IOException {
        members = ThreeMembers.start(folder);
    }

    @AfterEach
    void closeMembers() {
        members.close();
    }

    @Test
    void everyMemberHasTheSameStateAndStreamAndTheLossOfTheLeaderLosesNothing() {
        int leader = members.leader();
        int follower = (leader + 1) % ThreeMembers.COUNT;
        int other = (leader + 2) % ThreeMembers.COUNT;
        EventTape tape = new EventTape(0);
        long last;
        try (ClientDriver driver = ClientDriver.start(IdleMode.BACKOFF);
                ExchangeClient client = AeronExchangeClient.connect(
                        driver.endpoint(members.addresses(), "localhost"), OPERATOR, 1, 0)) {
            client.addReader(tape);
            TradingDay day = new TradingDay(client, 1);
            day.open();
            day.trade(200);
            members.node(leader).closeNow();
            day.trade(200);
            last = tape.lastSequence();
            assertThat(AeronExchangeClient.lastRecordedEvent(
                            driver.endpoint(members.addresses(), "localhost"), Duration.ofSeconds(30)))
                    .isEqualTo(last);
        }
        EventTape half = read(follower, 0, last / 2);
        EventTape rest = read(other, half.lastSequence(), last);
        List<String> moved = new ArrayList<>(half.lines);
        moved.addAll(rest.lines);
        assertThat(moved).isEqualTo(tape.lines);
        assertThat(read(follower, 0, last).lines).isEqualTo(tape.lines);
        NodeStates.assertSame(
                members.node(other).state(), members.node(follower).state());
    }

    /** While it is away, its catalogue gives the log an end. A backup with that catalogue would lack all later commands. */
    @Test
    void aFollowersLayoutChangesWhenItRejoinsInTheSameTerm() {
        try (ClientDriver driver = ClientDriver.start(IdleMode.BACKOFF);
                ExchangeClient client = AeronExchangeClient.connect(
                        driver.endpoint(members.addresses(), "localhost"), OPERATOR, 1, 0)) {
            TradingDay day = new TradingDay(client, 1);
            day.open();
            int follower = (members.leader() + 1) % ThreeMembers.COUNT;
            String layout = layoutAt(follower, client.lastEventSequence());

            members.node(follower).closeNow();
            day.trade(20);
            members.restart(follower);

            assertThat(layoutAt(follower, client.lastEventSequence())).isNotEqualTo(layout);
        }
    }

    private String layoutAt(int member, long event) {
        ClusterNode node = members.node(member);
        while (!node.status().ready() || node.status().lastEventSequence() < event) {
            Poll.idle();
        }
        return node.extent().layout();
    }

    @Test
    void theOthersAnswerAboutTheRecordingWhileTheFirstMemberIsDown() {
        try (ClientDriver driver = ClientDriver.start(IdleMode.BACKOFF)) {
            AeronEndpoint endpoint = driver.endpoint(members.addresses(), "localhost");
            long last;
            try (ExchangeClient client = AeronExchangeClient.connect(endpoint, OPERATOR, 1, 0)) {
                new TradingDay(client, 1).open();
                last = client.lastEventSequence();
            }
            read(1, 0, last);
            read(2, 0, last);
            members.node(0).closeNow();

            Duration timeout = Duration.ofSeconds(30);
            assertThat(AeronExchangeClient.lastRecordedEvent(endpoint, timeout)).isEqualTo(last);
            assertThat(AeronExchangeClient.hasEventsAfter(endpoint, 0, timeout)).isTrue();
        }
    }

    @Test
    void clientsOfASharedConnectionReadEveryEventOnceThoughItForgetsOldOnesAndTheLeaderIsLost() throws IOException {
        int leader = members.leader();
        EventTape live = new EventTape(0);
        EventTape late = new EventTape(0);
        try (ClientDriver driver = ClientDriver.start(IdleMode.BACKGROUND)) {
            AeronEndpoint endpoint = driver.endpoint(members.addresses(), "localhost");
            try (Closeable _ = AeronExchangeClient.share(endpoint, SHARED_BYTES);
                    ExchangeClient client = AeronExchangeClient.connect(endpoint, OPERATOR, 1, 0);
                    EventFeed behind = AeronExchangeClient.feed(endpoint, 0)) {
                client.addReader(live);
                TradingDay day = new TradingDay(client, 1);
                day.open();
                day.trade(50);
                AeronExchangeClient.connect(endpoint, OPERATOR + 1, 1, 0).close();
                members.node(leader).closeNow();
                late.readTo(behind, live.lastSequence());
                day.trade(10);
                late.readTo(behind, live.lastSequence());
                assertThat(AeronExchangeClient.lastRecordedEvent(endpoint, Duration.ofSeconds(30)))
                        .isEqualTo(live.lastSequence());
            }
        }
        EventTape recorded = read((leader + 1) % ThreeMembers.COUNT, 0, live.lastSequence());
        assertThat(live.lines).isEqualTo(recorded.lines);
        assertThat(late.lines).isEqualTo(recorded.lines);
    }

    @Test
    void aMemberWithADamagedLogDoesNotStartAndWithAnEmptyFolderIsSeededByTheLeader() throws IOException {
        int follower = (members.leader() + 1) % ThreeMembers.COUNT;
        try (ClientDriver driver = ClientDriver.start(IdleMode.BACKOFF);
                ExchangeClient client = AeronExchangeClient.connect(
                        driver.endpoint(members.addresses(), "localhost"), OPERATOR, 1, 0)) {
            TradingDay day = new TradingDay(client, 1);
            day.open();
            day.trade(100);
            assertThat(members.node(members.leader()).takeSnapshot()).isTrue();
            day.trade(50);
            read(follower, 0, client.lastEventSequence());
            read(members.leader(), 0, client.lastEventSequence());
            NodeStates.assertSame(
                    members.node(follower).state(),
                    members.node(members.leader()).state());
            members.node(follower).closeNow();
            assertThat(members.node(members.leader()).prune(new Retention(1, 0)).kept())
                    .anyMatch(line -> line.contains("member " + follower + " did not report"));
            Path damaged = folder.resolve("member-" + follower);
            StoredLog log = StoredLog.read(damaged.resolve("cluster").toFile());
            DamagedFilesTest.flip(
                    damaged.resolve("archive/" + log.recordingId() + "-0.rec"), log.replayFrom(0) + 1_000);
            assertThatThrownBy(() -> members.restart(follower)).hasMessageContaining("move this folder away");

            Files.move(damaged, folder.resolve("moved-away"));
            // A member ends itself if its stream of the log breaks while it is behind, as it is during seeding.
            members.restartAfter(LogGapException.class::isInstance);
            members.restart(follower);
            day.trade(50);
            EventTape tape = read(follower, 0, client.lastEventSequence());
            assertThat(tape.lastSequence()).isEqualTo(client.lastEventSequence());
            read(members.leader(), 0, client.lastEventSequence());
        }
        NodeStates.assertSame(
                members.node(follower).state(), members.node(members.leader()).state());
    }

    private EventTape read(int member, long after, long last) {
        try (EventFeed feed = AeronExchangeClient.feed(members.node(member).endpoint(), after)) {
            return new EventTape(after).readTo(feed, last);
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + " on member " + member + "\n" + members.describe(), e);
        }
    }
}
