package org.calx.gateway.apidoc;

import java.util.function.Function;
import org.calx.gateway.contract.Contract;
import org.calx.gateway.json.Json;

/** The documents that a gateway publishes about its API. */
public enum ApiDocument {
    OPENAPI("/api/openapi.json", "application/json", contract -> Json.write(OpenApi.of(contract))),
    OPENRPC("/api/openrpc.json", "application/json", contract -> Json.write(OpenRpc.of(contract))),
    ASYNCAPI("/api/asyncapi.json", "application/json", contract -> Json.write(AsyncApi.of(contract))),
    HTML("/api", "text/html; charset=utf-8", contract -> Reference.write(contract, new HtmlPage())),
    MARKDOWN(
            "/api/reference.md",
            "text/markdown; charset=utf-8",
            contract -> Reference.write(contract, new MarkdownPage())),
    LLMS("/llms.txt", "text/plain; charset=utf-8", Reference::llmsText);

    private final String path;
    private final String contentType;
    private final Function<Contract, String> writer;

    ApiDocument(String path, String contentType, Function<Contract, String> writer) {
        this.path = path;
        this.contentType = contentType;
        this.writer = writer;
    }

    /** Where the gateway serves it. */
    public String path() {
        return path;
    }

    String contentType() {
        return contentType;
    }

    /** Its text for a contract. */
    public String write(Contract contract) {
        return writer.apply(contract);
    }
}
