package org.calx.testkit.client;

/** A test venue that serves the public API. */
public interface Endpoint {
    /** The base URL without a trailing slash, such as {@code http://127.0.0.1:8080}. */
    String url();
}
