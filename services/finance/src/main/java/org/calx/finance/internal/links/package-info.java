/** What the service exchanges with the compute market and with the consortium. */
package org.calx.finance.internal.links;
