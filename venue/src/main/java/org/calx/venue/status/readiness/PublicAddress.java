package org.calx.venue.status.readiness;

import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.app.config.ConfigFile;
import org.calx.service.Secrets;
import org.calx.support.Http;
import org.calx.support.ProxySetting;
import org.calx.support.tls.TrustedCas;
import org.calx.venue.ProcessFiles;
import org.calx.venue.VenueDefinition;
import org.calx.venue.VenueFolder;
import org.calx.venue.folder.LiveMark;
import org.calx.venue.settings.Upkeep;

/** Proves that a {@code page-url} reaches this very venue: it sends a challenge there, which only the venue's master key answers. */
public record PublicAddress(VenueFolder folder) {
    private static final String KEY = "page-url";
    private static final String CERTIFICATE = "tls.certificate";
    private static final List<String> USERS = List.of("service-identity", "service-home", "service-grid");
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final int MAX_REPLY_BYTES = 1 << 20;
    private static final int CHALLENGE_BYTES = 16;

    /** The address that the services use, or that of {@code venue.conf} at a venue without them. */
    public Optional<String> inForce() {
        return USERS.stream().map(folder::runConfig).anyMatch(Files::exists)
                ? allInForce().findFirst()
                : Optional.of(Upkeep.ofOwnSite(folder).text(KEY, "")).filter(url -> !url.isEmpty());
    }

    private Stream<String> allInForce() {
        return USERS.stream()
                .map(folder::runConfig)
                .filter(Files::exists)
                .map(path -> ConfigFile.readWithAnyKeys(path).text(KEY, ""))
                .filter(url -> !url.isEmpty());
    }

    /** What the venue's gateways answer to a challenge. A copy has the same master key, and answers differently. */
    public String answer(String challenge) {
        return folder.secret((LiveMark.isCopy(folder) ? "address of a copy " : "address of the venue ") + challenge);
    }

    /** The addresses to which a definition would move the services. A venue that has never been open does not move. */
    public List<String> newIn(VenueDefinition wanted) {
        List<String> known = allInForce().toList();
        return wanted.services().stream()
                .map(service -> ConfigFactory.parseString(service.settings()))
                .filter(settings -> settings.hasPath(KEY) && ProcessFiles.hasRules(folder))
                .map(settings -> settings.getString(KEY))
                .filter(url -> !url.isEmpty() && !known.contains(url))
                .distinct()
                .toList();
    }

    /** Whether this address has been proved, or {@link #accept accepted}. */
    public boolean isProved(String url) {
        return Proof.ADDRESS.read(folder).filter(url::equals).isPresent();
    }

    /** Takes the operator's word for an address that the venue's own machine cannot reach. */
    public void accept(String url) {
        Proof.ADDRESS.write(folder, url);
    }

    /**
     * Returns once this venue has answered at the address, within 15 seconds.
     *
     * @throws UserError with the cause, if nothing or something else answers
     */
    public void prove(String url) {
        String challenge = Secrets.randomHex(CHALLENGE_BYTES);
        Http.Reply reply;
        try {
            reply = ask(
                    URI.create(url.replaceFirst("/?$", "/") + "api/v2/public/calx.get_site?challenge=" + challenge));
        } catch (SSLException e) {
            throw new UserError(ExitCode.FAILED, url + " has no valid certificate for its name; install one first", e);
        } catch (IOException | IllegalArgumentException e) {
            throw new UserError(
                    ExitCode.FAILED, "nothing answers at " + url + "; check its spelling, DNS record and proxy", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UserError(ExitCode.FAILED, "the check of " + url + " was interrupted", e);
        }
        if (!reply.text().contains(answer(challenge))) {
            throw new UserError(
                    ExitCode.FAILED,
                    "another server answers at " + url + " (HTTP " + reply.status()
                            + "); point it at this venue first");
        }
        accept(url);
    }

    /** The gateway's own certificate may be from a private authority, which Java does not know. */
    private Http.Reply ask(URI uri) throws IOException, InterruptedException {
        ConfigFile file = Upkeep.ofOwnSite(folder);
        try (Http http = ProxySetting.read(file).client(TIMEOUT, MAX_REPLY_BYTES)) {
            return http.send(HttpRequest.newBuilder(uri));
        } catch (SSLException e) {
            if (!file.has(CERTIFICATE)) {
                throw e;
            }
            try (Http http = ProxySetting.read(file).client(TIMEOUT, MAX_REPLY_BYTES)) {
                http.trust(TrustedCas.read(file, CERTIFICATE));
                return http.send(HttpRequest.newBuilder(uri));
            }
        }
    }
}
