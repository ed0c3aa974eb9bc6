package org.calx.service.method;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.calx.model.ApiKey;
import org.junit.jupiter.api.Test;

class ScopedFieldsTest {
    record Copy(
            @Field(value = "Opens it.", needs = Access.RENT) String ticket,
            @Field(value = "Shows it.", needs = Access.RENT) Optional<String> link) {}

    record Disk(
            @Field("Its name.") String name,
            @Field("Its copies.") Map<String, Copy> copies) {}

    @Test
    void aKeyThatOnlyReadsGetsTheAnswerWithoutItsCredentials() {
        assertThat(answer(ApiKey.READ)).contains("box", "\"ticket\":\"\"").doesNotContain("sesame", "link");
        assertThat(answer(ApiKey.READ | ApiKey.TRADE)).contains("sesame-1", "sesame-2");
    }

    private static String answer(int scopes) {
        List<Disk> disks = List.of(new Disk("box", Map.of("monday", new Copy("sesame-1", Optional.of("sesame-2")))));
        return new ServiceApi("sample")
                .method(
                        MethodSpec.query("private/sample.get", Access.READ, "Lists disks.")
                                .returnsList(Disk.class)
                                .example(new NoParams(), disks),
                        (_, _) -> disks)
                .call(
                        "private/sample.get",
                        new Caller(1, "key", 0, "", scopes, 0, ""),
                        ApiJson.MAPPER.createObjectNode())
                .toString();
    }
}
