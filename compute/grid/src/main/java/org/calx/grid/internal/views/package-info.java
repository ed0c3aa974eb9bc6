/** What customers see of leases, contracts and prices. Nothing here changes the state. */
package org.calx.grid.internal.views;
