/** Order entry for the broker's clients over FIX 4.4 and 5.0 SP2. QuickFIX/J runs each session, but only once its Logon has been authenticated. */
package org.calx.protocols.fix;
