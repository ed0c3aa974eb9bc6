/**
 * Operator keys that several people share by FROST (RFC 9591). The program {@code calx-frost} computes, and this package supplies what
 * FROST leaves to its caller: authenticated and confidential messages, a consistent broadcast, and each signer's consent.
 */
package org.calx.app.internal.threshold;
