/** The broker's adapters against other people's libraries. */
package org.calx.acceptance.protocols;
