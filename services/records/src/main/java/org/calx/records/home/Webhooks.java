package org.calx.records.home;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpTimeoutException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.calx.api.internal.hash.Hashes;
import org.calx.records.home.Dispatcher.Outcome;
import org.calx.service.Secrets;
import org.calx.service.method.ApiJson;
import org.calx.support.Http;
import tools.jackson.databind.node.ObjectNode;

/** Signs and posts notifications as the Standard Webhooks specification says. It follows no redirect. Thread-safe. */
final class Webhooks {
    private static final String SECRET_PREFIX = "whsec_";
    private static final Duration MAX_PAUSE = Duration.ofHours(10);
    private static final int SECRET_BYTES = 32;
    private static final int MAX_REPLY_BYTES = 1 << 20;

    private static final List<String> SLACK_ORIGINS = List.of("https://hooks.slack.com", "https://hooks.slack-gov.com");

    private final Settings settings;
    private final Http http;

    Webhooks(Settings settings) {
        this.settings = settings;
        http = settings.proxy().client(Duration.ofSeconds(15), MAX_REPLY_BYTES);
    }

    static String newSecret() {
        return SECRET_PREFIX + Base64.getEncoder().encodeToString(Secrets.randomBytes(SECRET_BYTES));
    }

    /** Whether a URL is exactly one of the origins, or a path and query there. */
    static boolean isAllowed(List<String> origins, String url) {
        try {
            URI uri = new URI(url);
            return uri.getHost() != null
                    && uri.getRawFragment() == null
                    && origins.contains(uri.getScheme() + "://" + uri.getRawAuthority());
        } catch (URISyntaxException _) {
            return false;
        }
    }

    /** Whether a URL is one of Slack's, which take only their own form of body. */
    static boolean isSlack(String url) {
        return isAllowed(SLACK_ORIGINS, url);
    }

    /** The value of the header {@code webhook-signature}. */
    static String signature(String secret, String id, long timeS, String body) {
        byte[] key = Base64.getDecoder().decode(secret.substring(SECRET_PREFIX.length()));
        return "v1," + Base64.getEncoder().encodeToString(Hashes.hmac(key, id + "." + timeS + "." + body));
    }

    /** Blocks until the target has answered. An error names neither its URL nor anything of its reply but the status. */
    Outcome send(Target target, Notifications.Stored notification, Instant now) {
        String id = target.messageId(notification.name());
        String body = body(target, notification);
        try {
            AtomicReference<String> retryAfter = new AtomicReference<>("");
            int status = http.send(
                            Http.postJson(URI.create(target.address()), body.getBytes(UTF_8))
                                    .header("webhook-id", id)
                                    .header("webhook-timestamp", Long.toString(now.getEpochSecond()))
                                    .header(
                                            "webhook-signature",
                                            signature(target.secret(), id, now.getEpochSecond(), body)),
                            headers -> headers.firstValue("Retry-After").ifPresent(retryAfter::set))
                    .status();
            return status >= HttpURLConnection.HTTP_OK && status < HttpURLConnection.HTTP_MULT_CHOICE
                    ? Outcome.SENT
                    : new Outcome(
                            "it answers with status " + status,
                            status == HttpURLConnection.HTTP_GONE,
                            pause(retryAfter.get(), now));
        } catch (IOException e) {
            return new Outcome(
                    e instanceof HttpTimeoutException ? "it does not answer in time" : "the connection fails", false);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return new Outcome("the venue was stopping", false);
        }
    }

    String body(Target target, Notifications.Stored notification) {
        return isSlack(target.address())
                ? slackBody(MailTexts.compose(settings, target, notification))
                : body(notification);
    }

    /** Slack reads mentions and links between angle brackets, and a key's id is a customer's text. */
    private static String slackBody(MailTexts.Message message) {
        String text = (message.subject() + "\n" + message.text().strip())
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;");
        return ApiJson.MAPPER.writeValueAsString(ApiJson.MAPPER
                .createObjectNode()
                .put("text", text)
                .put("mrkdwn", false)
                .put("unfurl_links", false));
    }

    private static String body(Notifications.Stored notification) {
        ObjectNode data = ApiJson.MAPPER.valueToTree(notification.notice());
        ObjectNode body = ApiJson.MAPPER.createObjectNode();
        body.set("type", data.remove("kind"));
        body.put("timestamp", Instant.ofEpochMilli(notification.timeMs()).toString());
        body.set("data", data.put("account_id", notification.accountId()));
        return ApiJson.MAPPER.writeValueAsString(body);
    }

    /** The wait that {@code Retry-After} asks for in seconds or as a date, up to ten hours; zero if it is neither. */
    static Duration pause(String retryAfter, Instant now) {
        try {
            long seconds = retryAfter.matches("\\d{1,18}")
                    ? Long.parseLong(retryAfter)
                    : Instant.from(DateTimeFormatter.RFC_1123_DATE_TIME.parse(retryAfter))
                                    .getEpochSecond()
                            - now.getEpochSecond();
            return Duration.ofSeconds(Math.clamp(seconds, 0, MAX_PAUSE.toSeconds()));
        } catch (DateTimeException _) {
            return Duration.ZERO;
        }
    }
}
