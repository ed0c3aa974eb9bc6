/** Renders a {@link org.calx.gateway.contract.Contract} as OpenAPI, OpenRPC, AsyncAPI, HTML and Markdown, and serves the results. */
package org.calx.gateway.apidoc;
