package org.calx.records.home;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WebhooksTest {
    /** The test vector of the Standard Webhooks libraries. */
    @Test
    void signsAsTheSpecificationsLibrariesDo() {
        assertThat(Webhooks.signature(
                        "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw",
                        "msg_p5jXN8AQM9LWM0D4loKWxJek",
                        1_614_265_330,
                        "{\"test\": 2432232314}"))
                .isEqualTo("v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=");
    }

    @ParameterizedTest
    @CsvSource({
        "https://hooks.example, true",
        "https://hooks.example/calx?team=7, true",
        "http://hooks.example/, false",
        "https://hooks.example:8443/, false",
        "https://hooks.example.other.example/, false",
        "https://sub.hooks.example/, false",
        "https://hooks.example@other.example/, false",
        "https://user@hooks.example/, false",
        "https://hooks.example/a#b, false",
        "https://hooks.example/a b, false",
        "hooks.example, false"
    })
    void onlyAListedOriginIsAllowed(String url, boolean isAllowed) {
        assertThat(Webhooks.isAllowed(List.of("https://hooks.example"), url)).isEqualTo(isAllowed);
        assertThat(Webhooks.isAllowed(List.of(), url)).isFalse();
    }

    @Test
    void retryAfterIsSecondsOrADate() {
        assertThat(List.of("120", "Thu, 01 Jan 1970 00:05:00 GMT", "999999", "soon"))
                .map(text -> Webhooks.pause(text, Instant.EPOCH).toSeconds())
                .containsExactly(120L, 300L, 36_000L, 0L);
    }
}
