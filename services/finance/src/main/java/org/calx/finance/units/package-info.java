/** The register of fund units and tranches, and their sale against cash. Units held always equal units issued. */
package org.calx.finance.units;
