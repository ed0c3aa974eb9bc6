/** What runs beside the bridge: an outside signer, and a local chain for the demo and the tests. */
package org.calx.bridge.tool;
