/** The public facts of an operator key that several people share. Plain Ed25519 verifies all of them. */
package org.calx.support.internal.threshold;
