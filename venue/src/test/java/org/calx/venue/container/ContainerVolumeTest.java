package org.calx.venue.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.agrona.IoUtil;
import org.calx.api.client.SigningKey;
import org.calx.app.UserError;
import org.calx.venue.Deployment;
import org.calx.venue.FolderVenue;
import org.calx.venue.ProcessFiles;
import org.calx.venue.VenueFolder;
import org.calx.venue.backup.BackupSource;
import org.calx.venue.backup.age.AgeKeys;
import org.calx.venue.folder.HostShare;
import org.calx.venue.folder.Inventory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One container without a database. */
class ContainerVolumeTest implements ContainerVolume.Commands {
    @TempDir
    Path temp;

    @Test
    void mountedKeysReachNeitherTheVolumeNorABackupNorAnotherHost() throws IOException {
        VenueFolder folder = prepare(Map.of("CALX_KEYS", secret("keys")));

        for (String name : List.of("operator.pem", "hosts.pem", "drill.key")) {
            Path key = folder.keys().resolve(name);
            assertThat(key).isSymbolicLink().hasSameTextualContentAs(temp.resolve("keys/" + name));
            assertThat(Inventory.read(folder).isBackedUp(key)).isFalse();
            assertThat(HostShare.list(folder, true)).doesNotContain("keys/" + name);
        }
    }

    @Test
    void aSecretWithAnotherKeyDoesNotReplaceThatOfAVenueWithALog() throws IOException {
        VenueFolder folder = prepare(Map.of());
        Files.createDirectory(folder.nodeData(0));
        String key = Files.readString(folder.key("operator"));

        assertThatThrownBy(() -> prepare(Map.of("CALX_KEYS", secret("keys"))))
                .hasMessageContaining("not this venue's key");
        assertThat(folder.key("operator")).hasContent(key);
    }

    @Test
    void aRollbackMendsSettingsThatCannotBeParsed() throws IOException {
        prepare(Map.of());
        assertThatThrownBy(() -> prepare(Map.of("CALX_SETTINGS", "runtime {"))).isInstanceOf(UserError.class);

        assertThat(Deployment.heapBytes(prepare(Map.of("CALX_SETTINGS", "runtime.heap = 1g"))))
                .isEqualTo(1L << 30);
    }

    @Test
    void aLostVolumeGetsNoNewVenueUntilTheRecordIsDeleted() throws Exception {
        try (SimulatedApiServer server = new SimulatedApiServer(temp.resolve("account"))) {
            Map<String, String> pod = server.permit("GET", "PATCH");
            Path path = prepare(pod).path();
            assertThat(server.objects).containsExactly("/api/v1/namespaces/calx/configmaps/venue-created");

            IoUtil.delete(path.toFile(), false);
            assertThat(new ContainerVolume(path, new ContainerVariables(pod), this, _ -> {}).prepare())
                    .hasValueSatisfying(obstacle -> assertThat(obstacle).startsWith("a restore"));
            assertThat(path).doesNotExist();

            server.objects.clear();
            assertThat(prepare(pod).config()).exists();
        }
    }

    @Test
    void onlyAVenueThatHasRunStartsWithoutItsRecord() throws Exception {
        try (SimulatedApiServer server = new SimulatedApiServer(temp.resolve("account"))) {
            VenueFolder folder = new VenueFolder(temp.resolve("venue"));
            assertThatThrownBy(() -> prepare(server.permit())).hasMessageContaining("cannot say whether");
            assertThat(folder.path()).doesNotExist();
            assertThatThrownBy(() -> prepare(server.permit("GET"))).hasMessageContaining("cannot be written");

            Files.createDirectories(folder.run());
            Files.writeString(ProcessFiles.calendar(folder), "");
            List<String> notices = new ArrayList<>();
            assertThat(new ContainerVolume(folder.path(), new ContainerVariables(server.permit()), this, notices::add)
                            .prepare())
                    .isEmpty();
            assertThat(notices).singleElement().asString().contains("HTTP 403");

            prepare(server.permit("PATCH"));
            assertThat(server.objects).hasSize(1);
        }
    }

    private String secret(String name) throws IOException {
        Path keys = temp.resolve(name);
        SigningKey.open(keys.resolve("operator.pem"));
        SigningKey.open(keys.resolve("hosts.pem"));
        AgeKeys.create(keys.resolve("drill.key"));
        return keys.toString();
    }

    private VenueFolder prepare(Map<String, String> variables) throws IOException {
        Path path = temp.resolve("venue");
        assertThat(new ContainerVolume(path, new ContainerVariables(variables), this, _ -> {}).prepare())
                .isEmpty();
        return new VenueFolder(path);
    }

    @Override
    public void init(Path folder) {
        try {
            new FolderVenue(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void restore(List<String> arguments, BackupSource.Step edit) {
        throw new AssertionError("no restore was asked for");
    }
}
