/**
 * Connections and sessions. Each connection has a reader and a writer thread; everything else, QuickFIX/J's session logic
 * included, runs on the gateway's loop. No byte reaches a writer before the state that it reflects is in the journal.
 */
package org.calx.fix.session;
