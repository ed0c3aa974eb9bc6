package org.calx.app.compute;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The file of stored API keys. */
class LoginsTest {
    private static final Logins.Key KEY = new Logins.Key("id", "s3cret");

    @TempDir
    Path folder;

    @Test
    void aKeyIsPrivateAndOnlyForItsOwnVenue() throws IOException {
        Path file = folder.resolve("calx/login.json");
        Logins.read(file).add("https://a.example/#compute/rent", KEY);
        Logins.read(file).add("https://b.example", new Logins.Key("other", "other"));

        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(Logins.read(file).url()).contains("https://b.example");
        assertThat(Logins.read(file).key("https://a.example/")).contains(KEY);
        assertThat(Logins.read(file).key("a.example")).contains(KEY);
        assertThat(Logins.read(file).key("http://a.example")).isEmpty();

        Logins.read(file).remove("https://b.example");
        assertThat(Logins.read(file).url()).isEmpty();
        Logins.read(file).remove("https://a.example");
        assertThat(file).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "[]", "{\"keys\": {\"u\": s3cret", "{\"keys\": {\"u\": {\"client_secret\": \"s3cret\"}}}"})
    void aDamagedFileIsNamedWithoutItsSecret(String text) throws IOException {
        Path file = Files.writeString(folder.resolve("login.json"), text);
        assertThatThrownBy(() -> Logins.read(file))
                .hasMessageContaining(file.toString())
                .hasMessageNotContaining("s3cret");
    }
}
