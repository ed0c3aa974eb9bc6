/** The maker at any venue that vn.py has a gateway for. {@link org.calx.maker.vnpy.VnpyDoor} is the way in. */
package org.calx.maker.vnpy;
