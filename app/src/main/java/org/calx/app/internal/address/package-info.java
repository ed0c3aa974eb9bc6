/** Reads the addresses that people type. */
package org.calx.app.internal.address;
