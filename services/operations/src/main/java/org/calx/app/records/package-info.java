/** Statements of accounts as text, CSV and JSON; what they say is made in {@code org.calx.view.records}. */
package org.calx.app.records;
