package org.calx.gateway.internal.json;

import java.util.LinkedHashMap;
import java.util.Map;
import org.calx.gateway.json.Json;
import tools.jackson.databind.JsonNode;

/**
 * A JSON-RPC request whose parameters are short strings, plain decimals and booleans, as those of most orders are. It is read in one pass.
 * Anything else, valid or not, is left to {@link Json#parse}, which alone reports errors.
 */
public final class FlatRequest {
    private static final int MAX_STRING_CHARS = 64;
    private static final int MAX_WHOLE_DIGITS = 18;

    /** With more, a tree's text for a small number has an exponent. */
    private static final int MAX_DECIMALS = 6;

    private final String text;
    private int at;
    private boolean hasVersion;
    private JsonNode id;
    private String method;
    private Map<String, String> params;

    private FlatRequest(String text) {
        this.text = text;
    }

    /** @return null unless the text is such a request, with a method and parameters */
    public static FlatRequest read(String text) {
        FlatRequest request = new FlatRequest(text);
        return request.readRequest() ? request : null;
    }

    /** Null if it has none. */
    public JsonNode id() {
        return id;
    }

    public String method() {
        return method;
    }

    /** The parameters in their order, each as {@link JsonNode#asString} gives it. */
    public Map<String, String> params() {
        return params;
    }

    private boolean readRequest() {
        if (!take('{')) {
            return false;
        }
        do {
            String name = string();
            if (name == null || !take(':') || !readMember(name)) {
                return false;
            }
        } while (take(','));
        return take('}') && peek() == 0 && at == text.length() && method != null && params != null;
    }

    private boolean readMember(String name) {
        if ("jsonrpc".equals(name) && !hasVersion) {
            hasVersion = true;
            return "2.0".equals(string());
        }
        if ("method".equals(name) && method == null) {
            method = string();
            return method != null;
        }
        return "id".equals(name) ? id == null && readId() : "params".equals(name) && params == null && readParams();
    }

    private boolean readId() {
        boolean isString = peek() == '"';
        String value = isString ? string() : number(0);
        if (value != null) {
            id = isString ? Json.text(value) : Json.number(Long.parseLong(value));
        }
        return value != null;
    }

    private boolean readParams() {
        params = new LinkedHashMap<>();
        if (!take('{')) {
            return false;
        }
        if (take('}')) {
            return true;
        }
        do {
            String name = string();
            String value = name != null && take(':') ? scalar() : null;
            if (value == null || params.put(name, value) != null) {
                return false;
            }
        } while (take(','));
        return take('}');
    }

    private String scalar() {
        return switch (peek()) {
            case '"' -> string();
            case 't' -> word("true");
            case 'f' -> word("false");
            default -> number(MAX_DECIMALS);
        };
    }

    private String word(String word) {
        boolean matches = text.startsWith(word, at);
        at += word.length();
        return matches ? word : null;
    }

    private String string() {
        if (!take('"')) {
            return null;
        }
        int start = at;
        for (int end = start; end - start <= MAX_STRING_CHARS; end++) {
            char character = charAt(end);
            if (character == '"') {
                at = end + 1;
                return text.substring(start, end);
            }
            if (character < ' ' || character > '~' || character == '\\') {
                break;
            }
        }
        return null;
    }

    private String number(int maxDecimals) {
        int start = at;
        at += charAt(at) == '-' ? 1 : 0;
        boolean startsWithZero = charAt(at) == '0';
        // A zero must stand alone: JSON forbids 01, and a tree drops the sign of -0.
        if (!takeDigits(MAX_WHOLE_DIGITS) || startsWithZero && at - start > 1) {
            return null;
        }
        if (charAt(at) == '.') {
            at++;
            if (!takeDigits(maxDecimals)) {
                return null;
            }
        }
        return text.substring(start, at);
    }

    private boolean takeDigits(int max) {
        int start = at;
        while (charAt(at) >= '0' && charAt(at) <= '9') {
            at++;
        }
        return at > start && at - start <= max;
    }

    private boolean take(char expected) {
        boolean matches = peek() == expected;
        at += matches ? 1 : 0;
        return matches;
    }

    /** Skips spaces. @return the next character, or 0 at the end */
    private char peek() {
        while (charAt(at) == ' ') {
            at++;
        }
        return charAt(at);
    }

    private char charAt(int index) {
        return index < text.length() ? text.charAt(index) : 0;
    }
}
