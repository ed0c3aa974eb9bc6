/**
 * The messages of the binary protocol, as views of little-endian buffers. The schema is {@code calx-binary.xml} in this package, and the
 * clients are {@link org.calx.sdk.BinaryOrders} and {@link org.calx.sdk.BinaryFeed}.
 */
package org.calx.sdk.binary;
