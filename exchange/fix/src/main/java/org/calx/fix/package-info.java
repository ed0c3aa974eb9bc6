/** The FIX acceptor that runs inside a gateway, and its settings. */
package org.calx.fix;
