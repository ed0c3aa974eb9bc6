/** Generates the manual's reference pages from the code, and checks the written pages against it. */
package org.calx.acceptance.reference;
