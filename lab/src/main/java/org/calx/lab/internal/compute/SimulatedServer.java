package org.calx.lab.internal.compute;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.calx.grid.protocol.internal.HttpHead;

/** What a simulated workload's URL answers: a page that says so, or the same in the shape of OpenAI's API. */
final class SimulatedServer {
    private static final String PAGE = """
            <!doctype html>
            <html lang="en">
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <title>Simulated machine</title>
            <body style="font-family: system-ui; line-height: 1.5; max-width: 36rem; margin: 3rem auto; padding: 1rem">
            <h1>This machine is simulated</h1>
            <p>Your request has reached a provider of the demo through the venue's relay.
            At a real provider, your notebook or server would answer here.</p>
            <h1 lang="zh">这台机器是模拟的</h1>
            <p lang="zh">您的请求已通过交易所的中继到达演示环境的供应商。在真实供应商处，这里会显示您的 Notebook 或服务。</p>
            """;
    private static final String MODELS = """
            {"object": "list", "data": [{"id": "simulated", "object": "model", "created": 0, "owned_by": "demo"}]}
            """;
    private static final String CHAT = """
            {"id": "simulated", "object": "chat.completion", "created": 0, "model": "simulated",
             "choices": [{"index": 0, "finish_reason": "stop",
              "message": {"role": "assistant", "content": "This machine is simulated, so no model was run."}}]}
            """;
    private static final Map<String, String> JSON_BY_PATH = Map.of("/v1/models", MODELS, "/v1/chat/completions", CHAT);

    private SimulatedServer() {}

    /** Returns the whole HTTP response, after which the connection ends. */
    static byte[] answer(HttpHead request) {
        String[] words = request.firstLine().split("[ ?]", -1);
        String path = words.length > 1 ? words[1] : "";
        byte[] body = JSON_BY_PATH.getOrDefault(path, PAGE).getBytes(StandardCharsets.UTF_8);
        HttpHead head = new HttpHead("HTTP/1.1 200 OK")
                .add("Content-Type", JSON_BY_PATH.containsKey(path) ? "application/json" : "text/html; charset=utf-8")
                .add("Content-Length", Integer.toString(body.length))
                .add("Connection", "close");
        ByteArrayOutputStream response = new ByteArrayOutputStream();
        response.writeBytes(head.bytes());
        if (!"HEAD".equals(words[0])) {
            response.writeBytes(body);
        }
        return response.toByteArray();
    }
}
