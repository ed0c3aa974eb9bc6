package org.calx.venue.container;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.calx.app.config.ConfigFile;
import org.calx.support.tls.TrustedCas;
import org.calx.support.transport.HttpTransport;
import org.jspecify.annotations.NullMarked;

/**
 * A ConfigMap whose existence says that a venue has been created. It outlives the volume. The pod writes it, and not the chart, so
 * that no tool that renders the chart resets it.
 *
 * @param server the API server's host and port
 * @param account the folder of the pod's service account
 */
@NullMarked
record CreationRecord(String name, String server, Path account) {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    boolean exists() throws IOException {
        HttpResponse<String> answer = send(request(""));
        if (answer.statusCode() == HttpURLConnection.HTTP_NOT_FOUND) {
            return false;
        }
        requireSuccess(answer);
        return true;
    }

    /** Uses server-side apply, since a Role cannot limit a plain create to one name. */
    void write() throws IOException {
        String object = "{apiVersion: v1, kind: ConfigMap, metadata: {name: '" + name + "'}}";
        requireSuccess(send(request("?fieldManager=calx")
                .header("Content-Type", "application/apply-patch+yaml")
                .method("PATCH", HttpRequest.BodyPublishers.ofString(object))));
    }

    private HttpRequest.Builder request(String query) throws IOException {
        String path = "/api/v1/namespaces/" + read("namespace") + "/configmaps/" + name;
        return HttpRequest.newBuilder(URI.create("https://" + server + path + query))
                .header("Authorization", "Bearer " + read("token"))
                .timeout(TIMEOUT);
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws IOException {
        ConfigFile ca = ConfigFile.empty().with("ca", account.resolve("ca.crt").toString());
        try (HttpClient client = HttpTransport.build(HttpClient.newBuilder().sslContext(TrustedCas.read(ca, "ca")))) {
            return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
    }

    private String read(String file) throws IOException {
        return Files.readString(account.resolve(file)).strip();
    }

    private static void requireSuccess(HttpResponse<String> answer) throws IOException {
        if (answer.statusCode() >= HttpURLConnection.HTTP_MULT_CHOICE) {
            throw new IOException("HTTP " + answer.statusCode() + " " + answer.body());
        }
    }
}
