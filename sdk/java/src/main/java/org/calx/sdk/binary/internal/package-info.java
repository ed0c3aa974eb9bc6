/** The socket code that the binary clients share with the gateway. It may change in any release. */
package org.calx.sdk.binary.internal;
