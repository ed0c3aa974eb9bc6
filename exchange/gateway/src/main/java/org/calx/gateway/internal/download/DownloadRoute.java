package org.calx.gateway.internal.download;

import io.helidon.http.HeaderNames;
import io.helidon.http.Method;
import io.helidon.http.Status;
import io.helidon.webserver.http.Handler;
import io.helidon.webserver.http.HttpRouting;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.calx.api.internal.env.Waits;
import org.calx.gateway.session.Shares;
import org.calx.gateway.web.Exposure;

/** {@code /download/NAME}. Anybody may download, so the archives share a fixed bandwidth, and each address has a share of the places. */
public final class DownloadRoute implements Handler {
    private static final String PATH = "/download/";
    private static final Pattern RESUME = Pattern.compile("bytes=(\\d{1,18})-");
    private static final int MAX_OPEN_ARCHIVES = 64;
    private static final String RETRY_AFTER_S = "30";

    /** 50 MB a second. */
    private static final long NS_PER_BYTE = 20;

    private final Shares places = new Shares(MAX_OPEN_ARCHIVES);
    private final Downloads downloads;
    private final Exposure exposure;

    private DownloadRoute(Installation installation, Exposure exposure) {
        downloads = new Downloads(installation);
        this.exposure = exposure;
    }

    /** Adds the route, if this process runs from a checkout or a package. */
    public static void route(HttpRouting.Builder http, Exposure exposure) {
        Installation.running().ifPresent(installation -> route(http, exposure, installation));
    }

    static void route(HttpRouting.Builder http, Exposure exposure, Installation installation) {
        DownloadRoute route = new DownloadRoute(installation, exposure);
        http.get(PATH + "{name}", route).head(PATH + "{name}", route);
    }

    @Override
    public void handle(ServerRequest request, ServerResponse response) throws IOException {
        String name = request.path().pathParameters().get("name");
        Download download = downloads.byName().get(name);
        if (download == null) {
            response.status(Status.NOT_FOUND_404)
                    .send("there is no such file; " + PATH + Downloads.CHECKSUMS + " lists them\n");
            return;
        }
        boolean isArchive = name.endsWith(".tar");
        response.header(HeaderNames.CACHE_CONTROL, "no-cache, no-transform")
                .header(
                        HeaderNames.CONTENT_TYPE,
                        isArchive || name.endsWith(".whl") ? "application/octet-stream" : "text/plain; charset=utf-8");
        String address = exposure.clientAddress(request.remotePeer().host(), request.headers());
        if (request.prologue().method().equals(Method.HEAD)) {
            response.contentLength(download.bytes());
            response.send();
        } else if (!isArchive) {
            send(download, request, response);
        } else if (places.take(address, 1)) {
            try {
                send(download, request, response);
            } finally {
                places.give(address, 1);
            }
        } else {
            response.status(Status.SERVICE_UNAVAILABLE_503)
                    .header(HeaderNames.RETRY_AFTER, RETRY_AFTER_S)
                    .send("too many downloads are open; try again later\n");
        }
    }

    private void send(Download download, ServerRequest request, ServerResponse response) {
        Matcher resume =
                RESUME.matcher(request.headers().first(HeaderNames.RANGE).orElse(""));
        long offset = resume.matches() ? Long.parseLong(resume.group(1)) : 0;
        long bytes = download.bytes();
        if (offset >= bytes) {
            response.status(Status.REQUESTED_RANGE_NOT_SATISFIABLE_416)
                    .header(HeaderNames.CONTENT_RANGE, "bytes */" + bytes)
                    .send();
            return;
        }
        if (offset > 0) {
            response.status(Status.PARTIAL_CONTENT_206)
                    .header(HeaderNames.CONTENT_RANGE, "bytes " + offset + "-" + (bytes - 1) + "/" + bytes);
        }
        response.contentLength(bytes - offset);
        try (OutputStream out = response.outputStream()) {
            download.writeTo(out, offset, count -> Waits.parkNanos(count * NS_PER_BYTE * Math.max(1, places.taken())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
