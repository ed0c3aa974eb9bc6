/** Generates the manual's reference pages from the code, and fails when a checked-in page is stale. */
package org.calx.acceptance.reference;
