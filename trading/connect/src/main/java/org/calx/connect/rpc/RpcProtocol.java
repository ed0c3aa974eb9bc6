package org.calx.connect.rpc;

import java.util.regex.Pattern;
import org.calx.maker.port.Protocol;

/** JSON-RPC in a recording: without the key, its secret and the tokens that it has brought. */
public final class RpcProtocol implements Protocol {
    private static final Pattern SECRETS =
            Pattern.compile("(\"(?:client_id|client_secret|access_token|refresh_token|signature|password)\"\\s*:\\s*)"
                    + "\"(?:[^\"\\\\]++|\\\\.)*+\"");

    private final String secret;

    public RpcProtocol(String secret) {
        this.secret = secret;
    }

    @Override
    public String withoutSecrets(String message) {
        return Protocol.without(secret, SECRETS.matcher(message).replaceAll("$1\"" + HIDDEN + "\""));
    }
}
