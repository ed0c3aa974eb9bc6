/** The maker at any venue that vn.py has a gateway for. {@link org.calx.maker.vnpy.VnpyAccess} is the way in. */
package org.calx.maker.vnpy;
