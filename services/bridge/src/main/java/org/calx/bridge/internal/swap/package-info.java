/** A customer's side of an atomic swap. It runs on the customer's machine, and not in the venue. */
package org.calx.bridge.internal.swap;
