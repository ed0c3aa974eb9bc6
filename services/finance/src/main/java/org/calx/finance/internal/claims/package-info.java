/** The register of claims, and the one default in which they end. */
package org.calx.finance.internal.claims;
