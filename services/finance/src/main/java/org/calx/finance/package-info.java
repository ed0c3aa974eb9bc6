/** The finance service: its registration, its timed work and its methods. */
package org.calx.finance;
