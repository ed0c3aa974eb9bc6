/** The demo's local chain, with the bridge and a simulated user. */
package org.calx.lab.chain;
