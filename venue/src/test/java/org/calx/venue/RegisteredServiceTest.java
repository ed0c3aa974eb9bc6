package org.calx.venue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.calx.app.UserError;
import org.calx.app.config.ConfigFile;
import org.calx.service.Service;
import org.calx.service.ServiceConfig;
import org.calx.service.ServiceHost;
import org.calx.service.ServiceProvider;
import org.calx.service.ServiceRuntime;
import org.calx.service.method.ServiceApi;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A service that is only registered on the class path gets its sender, files and process from a section of venue.conf. */
class RegisteredServiceTest {
    @TempDir
    Path temp;

    private FolderVenue venue;

    /** Registered in this module's test resources. */
    public static final class Notes implements ServiceProvider {
        @Override
        public String name() {
            return "notes";
        }

        @Override
        public String summary() {
            return "keep notes";
        }

        @Override
        public Set<String> configKeys() {
            return Set.of("files", "max-notes", "files-folder");
        }

        @Override
        public Map<String, String> folderKeys() {
            return Map.of("files-folder", "attachments");
        }

        @Override
        public List<String> migrations() {
            return List.of("CREATE TABLE note (body TEXT)");
        }

        @Override
        public Service create(ServiceRuntime runtime, ServiceApi api, ConfigFile config) {
            return new Service() {};
        }
    }

    @BeforeEach
    void open() throws IOException {
        venue = new FolderVenue(temp.resolve("venue"));
        venue.update().apply();
    }

    @Test
    void applyRegistersItStartsItAndConnectsTheGateway() throws IOException {
        enable("sender = 10, max-notes = 7");
        // Identity asks every service for an account's obligations before it closes that account.
        String[] concerned = {"gateway-0", "service-identity", "service-notes"};
        assertThat(venue.update().apply().restarted()).containsExactlyInAnyOrder(concerned);

        Path path = venue.folder.runConfig("service-notes");
        assertThatCode(() -> new ServiceHost(new Notes(), path)).doesNotThrowAnyException();
        ConfigFile service = ConfigFile.readWithAnyKeys(path);
        assertThat(service.whole("max-notes", 0, 9)).isEqualTo(7);
        assertThat(service.path("store")).isEqualTo(temp.resolve("venue/services/notes.db"));
        ConfigFile gateway = ConfigFile.readWithAnyKeys(venue.folder.runConfig("gateway-0"));
        assertThat(gateway.texts("services.notes.urls")).containsExactly("http://" + service.address("api"));
        assertThat(gateway.path("services.notes.token-file")).isEqualTo(service.path("token-file"));

        var asService = venue.connect(10, ServiceConfig.of(service).key().orElseThrow());
        assertThat(asService.outcome(asService.client().heartbeat()).accepted()).isTrue();
        assertThat(venue.update().differences()).isEmpty();

        venue.edit("max-notes = 7", "enabled = false");
        assertThat(venue.update().apply().restarted()).containsExactlyInAnyOrder(concerned);
        assertThat(VenueProcess.all(venue.folder))
                .noneMatch(process -> process.name().equals("service-notes"));
    }

    @Test
    void itIsNotStartedBeforeItsSenderIsApplied() throws IOException {
        enable("sender = 10");
        VenueDefinition definition = VenueFile.read(venue.folder);
        assertThat(new ProcessFiles(venue.folder, definition, definition.deployment()).writeProcesses())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "sender = 70 | services.notes.sender is also that of records",
                "sender = 94 | services.notes.sender must be a whole number from 10 to 89, not 94",
                "sender = 10, max-note = 1 | services.notes.max-note is not a key"
            })
    void aMistakeIsNamed(String keys, String message) throws IOException {
        enable(keys);
        assertThatThrownBy(() -> VenueFile.read(venue.folder))
                .isInstanceOf(UserError.class)
                .hasMessageContaining(message);
    }

    private void enable(String keys) throws IOException {
        venue.edit("\nservices {", "\nservices {\n  notes { " + keys + " }");
    }
}
