package org.calx.grid.instance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.calx.grid.Market.ALICE;
import static org.calx.grid.Market.HOUR;
import static org.calx.grid.Market.SELLER;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.calx.grid.GridProvider;
import org.calx.grid.InstanceHost;
import org.calx.grid.InstanceTestBase;
import org.calx.grid.Market;
import org.calx.grid.api.Instancing.InstanceState;
import org.calx.grid.api.Renting.LeaseView;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.api.Tasks;
import org.calx.grid.api.Transferring.TransferLease;
import org.calx.grid.api.internal.Batching;
import org.calx.grid.api.internal.Disks;
import org.calx.grid.protocol.Pieces;
import org.calx.grid.protocol.Storing;
import org.calx.grid.protocol.Syncing;
import org.calx.grid.protocol.internal.Saving;
import org.calx.grid.protocol.internal.Stamping;
import org.calx.model.GapKind;
import org.calx.service.history.Losses;
import org.calx.service.method.Caller;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Disks that grow, are saved and move, as the venue sees them. */
class SavedDisksTest extends InstanceTestBase {
    @BeforeEach
    void supportSaves() {
        host.features.addAll(List.of(Saving.FEATURE, Syncing.VOLUMES, Syncing.FILES, Batching.SHARED_VOLUMES));
        host.tick();
    }

    @Test
    void addedGigabytesCostTodaysPriceFromThenOn() {
        create();
        stop();
        host.jump(DAY);
        call(SELLER, "set_storage_price", "cluster_id", 1, "price", new BigDecimal("2.19"));
        call(ALICE, "grow_disk", "name", "box", "disk_gb", 20);
        host.jump(DAY);
        assertThat(box().diskPerDay())
                .as("10 GB at 0.001 and 10 at 0.003 an hour")
                .isEqualByComparingTo("0.96");
        assertThatThrownBy(() -> start(pairs("disk_gb", 15))).hasMessageContaining("at least its present 20");
        assertThat(start(pairs("disk_gb", 40)).diskGb()).isEqualTo(40);
        call(ALICE, "delete_instance", "name", "box");
        host.jump(2 * DAY);
        assertSettledAt("1.20");
    }

    @Test
    void aGrowthThatCannotBePaidLeavesTheDisk() {
        long leaseId = create().diskLeaseId();
        market.allow(ALICE, 0);
        call(ALICE, "grow_disk", "name", "box", "disk_gb", 20);
        host.tick();
        assertThat(box().diskLeaseId()).isEqualTo(leaseId);
        assertThat(box().state()).isEqualTo(InstanceState.RUNNING);
        assertThat(box().message().orElseThrow()).contains("has not grown");
    }

    @Test
    void aRunningInstanceMovesByItselfWhenItsProviderUnlists() throws IOException {
        create();
        InstanceHost other = new InstanceHost(market, 1, "2.00", host);
        other.features.add(Saving.FEATURE);
        other.tick();
        unlist();
        assertThat(host.notices()).containsExactly("provider_leaving");
        save("early");
        host.pass(HOUR + 2 * InstanceHost.STEP_S);
        assertThat(host.disks).as("the copy lacks the last hour").hasSize(1);
        market.restart();
        String last = save("late");
        assertThat(transfers(other).restores())
                .extracting(Saving.DiskRestore::archive)
                .containsExactly(last);
        other.tick();
        assertThat(box().state()).isEqualTo(InstanceState.RUNNING);
        assertThat(box().provider()).isEqualTo("cluster-2");
        assertThat(host.disks).isEmpty();
        assertThat(host.notices()).contains("instance_moved");
    }

    @Test
    void aProviderLeavesOnceTheDiskIsSavedAndTheCopyEndsAWeekAfterItsReminder() throws IOException {
        create();
        stop();
        unlist();
        assertThatThrownBy(() -> call(SELLER, "remove", "cluster_id", 1)).hasMessageContaining("keeps a buyer's disk");
        save("files");
        call(SELLER, "remove", "cluster_id", 1);
        market.skip(1);
        assertThatThrownBy(() -> call(ALICE, "delete_disk_copy", "name", "box")).hasMessageContaining("only copy");
        market.skip(60 * DAY);
        assertThat(host.notices()).containsExactlyInAnyOrder("provider_leaving", "disk_saved", "copy_expiring");
        market.skip(7 * DAY - 1);
        assertThat(box().state()).isEqualTo(InstanceState.STOPPED);
        assertThat(pieces()).hasSize(2);
        market.skip(1);
        assertThat(box().state()).isEqualTo(InstanceState.EXPIRED);
        assertThat(pieces()).isEmpty();
    }

    @Test
    void aDamagedCopyIsSavedAgainAndSurvivesAFailedRestore() throws IOException {
        create();
        stop();
        call(ALICE, "save_disk", "name", "box");
        save("files");
        Files.delete(pieces().getFirst());
        call(ALICE, "save_disk", "name", "box", "release", true);
        host.jump(1);
        assertThat(host.disks).hasSize(1);
        String archive = save("files");
        assertThat(host.disks).isEmpty();
        market.allow(ALICE, 0);
        assertThat(start(pairs()).state()).isEqualTo(InstanceState.STOPPED);
        market.allow(ALICE, 1_000);
        call(ALICE, "start_instance", "name", "box", "request_id", "again");
        assertThat(transfers(host).restores())
                .extracting(Saving.DiskRestore::archive)
                .containsExactly(archive);
    }

    @Test
    void aDiskThatWasMadeAndReleasedInLostTimeDoesNotComeBackEmpty() throws IOException {
        call(ALICE, "start_instance", "name", "box", "request_id", "1", "image", "example/torch", "model", "H100");
        market.loseCommitsOf(() -> {
            host.tick();
            stop();
            host.jump(1);
            call(ALICE, "save_disk", "name", "box", "release", true);
            assertThatCode(() -> save("weights")).doesNotThrowAnyException();
            host.tick();
            assertThat(host.disks).isEmpty();
        });
        market.grid.store.transact(sql -> {
            Losses.note(new GridProvider(), sql, GapKind.RESTORE);
            return null;
        });
        market.restart();
        market.work();

        Storing.DiskPlan plan = market.as(Caller.ANONYMOUS)
                .call(
                        "public/grid.agent_sync_disks",
                        new Storing.SyncDisks(host.secret, List.of()),
                        Storing.DiskPlan.class);

        assertThat(plan.kept()).singleElement().matches(Storing.KeptDisk::mustExist);
    }

    @Test
    void aVolumeHasOneWriter() {
        assertThatThrownBy(() -> create("volumes", List.of("data"))).hasMessageContaining("NAME:PATH");
        assertThatThrownBy(() -> create("volumes", List.of("data:../x"))).hasMessageContaining("not supported");
        assertThatThrownBy(() -> create("volumes", List.of("data:/data:ro"))).hasMessageContaining("no volume data");
        create("volumes", List.of("data:/data"));
        assertThatThrownBy(() -> create("name", "two", "volumes", List.of("data:/data")))
                .hasMessageContaining("in use by job");
    }

    @Test
    void aLeaseIsWarnedADayBeforeItsFolderIsWiped() {
        market.rent(ALICE, Market.h100(1, 120, Tier.STANDARD));
        host.jump(95 * HOUR);
        assertThat(host.notices()).isEmpty();
        host.jump(HOUR);
        host.jump(HOUR);
        assertThat(host.notices()).containsExactly("folder_expiring");
    }

    @Test
    void theFolderOfAdjoiningLeasesGoesToTheLastHolder() {
        LeaseView first = market.rent(ALICE, Market.h100(8, 2, Tier.STANDARD));
        LeaseView second = market.rent(ALICE, Market.h100(8, 2, Tier.STANDARD).from(first.endS()));
        int stamp = market.as(Caller.ANONYMOUS)
                .call(
                        "public/grid.agent_sync_stamps",
                        new Stamping.SyncStamps(host.secret, List.of()),
                        Stamping.ClusterStamps.class)
                .leases()
                .getFirst()
                .stamp();
        host.jump(2 * HOUR);
        host.jump(HOUR);
        market.call(ALICE, "transfer_lease", new TransferLease("gift", second.leaseId(), Market.BOB, ""), String.class);
        host.jump(2 * HOUR);
        Saving.SaveFolder offer = new Saving.SaveFolder(
                host.secret,
                Stamping.stampedId(first.leaseId(), stamp),
                0,
                1,
                Optional.of(1L << 40),
                Optional.empty(),
                false);
        Saving.FolderRoom room =
                market.as(Caller.ANONYMOUS).call("public/grid.agent_save_folder", offer, Saving.FolderRoom.class);

        assertThat(room.ticket()).as("the provider keeps it").isPresent();
        assertThat(room.maxBytes()).as("a terabyte does not come unasked").isZero();
        assertThat(market.call(ALICE, "get_saved_folders", Map.of(), JsonNode.class))
                .isEmpty();
        assertThat(market.call(Market.BOB, "get_saved_folders", Map.of(), JsonNode.class)
                        .at("/0/lease_id")
                        .asLong())
                .isEqualTo(second.leaseId());
        assertThatThrownBy(() -> market.call(
                        ALICE,
                        "request_folder_part",
                        new Disks.RequestFolderPart(second.leaseId(), 1, 0, 1),
                        JsonNode.class))
                .hasMessageContaining("transferred");
    }

    private void unlist() {
        call(SELLER, "set_cluster_offer", "cluster_id", 1, "terms", Map.of("listed", false));
        host.jump(1);
    }

    private void call(int account, String method, Object... params) {
        market.call(account, method, pairs(params), JsonNode.class);
    }

    private Saving.DiskTransfers transfers(InstanceHost at) {
        return market.as(Caller.ANONYMOUS)
                .call("public/grid.agent_get_disk_transfers", Map.of("secret", at.secret), Saving.DiskTransfers.class);
    }

    private String save(String files) throws IOException {
        Saving.DiskSave order = transfers(host).saves().getFirst();
        Map<String, Object> params =
                pairs("secret", host.secret, "disk_id", order.diskId(), "version", order.version());
        Supplier<Tasks.Ticket> report =
                () -> market.as(Caller.ANONYMOUS).call("public/grid.agent_move_disk", params, Tasks.Ticket.class);
        byte[] content = files.getBytes(StandardCharsets.UTF_8);
        byte[] index = Pieces.index(List.of(Pieces.Piece.of(content)));
        for (byte[] piece : List.of(content, index)) {
            market.grid
                    .api
                    .data()
                    .handle(
                            "PUT",
                            "pieces/" + Pieces.Piece.of(piece).sha256(),
                            report.get().ticket(),
                            new ByteArrayInputStream(piece));
        }
        params.put("archive", Pieces.Piece.of(index).sha256());
        report.get();
        host.jump(1);
        return Pieces.Piece.of(index).sha256();
    }

    private List<Path> pieces() throws IOException {
        try (Stream<Path> files = Files.walk(market.keyFile.resolveSibling("job-files"))) {
            return files.filter(Files::isRegularFile).toList();
        }
    }
}
