/** What the bridge knows of an EVM chain: its nodes, the portal's orders and messages, and how transactions get mined. Calls block. */
package org.calx.bridge.chain;
