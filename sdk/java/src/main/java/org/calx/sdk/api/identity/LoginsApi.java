package org.calx.sdk.api.identity;

import org.calx.sdk.Request;

/** Generated requests: logins. */
public final class LoginsApi {
    private LoginsApi() {}

    /** Starts a program's login, which a person confirms in the browser. */
    public static Request<StartedLogin> startLogin() {
        return Request.of("public/identity.start_login", StartedLogin.class);
    }

    /** Returns the state of a program's login, and its API key once. */
    public static Request<LoginOutcome> pollLogin(String deviceCode) {
        return Request.of("public/identity.poll_login", LoginOutcome.class).with("device_code", deviceCode);
    }

    /** Says where a program's login comes from. */
    public static Request<OpenLogin> getLogin(String userCode) {
        return Request.of("private/identity.get_login", OpenLogin.class).with("user_code", userCode);
    }

    /** Hands an API key to the program that shows this code. */
    public static Request<String> approveLogin(String userCode, String keyId, String secret) {
        return Request.of("private/identity.approve_login", String.class)
                .with("user_code", userCode)
                .with("key_id", keyId)
                .with("secret", secret);
    }

    /** Rejects a program's login. */
    public static Request<String> denyLogin(String userCode) {
        return Request.of("private/identity.deny_login", String.class).with("user_code", userCode);
    }
}
