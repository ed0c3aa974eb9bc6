package org.calx.grid.api.internal.secrets;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.Optional;
import org.calx.service.method.Field;

/** The messages about stored secrets. No answer contains a secret's value. */
public final class SecretApi {
    /** Max length of a secret's value. */
    public static final int MAX_VALUE_CHARS = 8_000;

    /** Max stored secrets of an account. */
    public static final int MAX_SECRETS = 100;

    private SecretApi() {}

    /** Names a stored secret. */
    public record SecretName(
            @Field(value = "The variable in which workloads get it.", min = 1, max = 100)
            String variable,

            @Field(value = "True for the whole account's secret, false for the caller's own.", byDefault = "false")
            boolean shared) {}

    /** Stores or replaces a secret. */
    public record SetSecret(
            @JsonUnwrapped SecretName name,

            @Field(value = "Its value.", min = 1, max = MAX_VALUE_CHARS)
            String value) {}

    /** A stored secret without its value. */
    public record SecretView(
            @Field("The variable in which workloads get it.")
            String variable,

            @Field("Whether all people of the account can use it.")
            boolean shared,

            @Field("The user who set it.") Optional<Integer> userId,

            @Field(value = "When it was set.", unit = "seconds")
            long timeS) {}
}
