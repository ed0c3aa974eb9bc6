/** Parameters and results of the compute market's methods that Java programs reach through the SDK. */
package org.calx.grid.api.internal;
