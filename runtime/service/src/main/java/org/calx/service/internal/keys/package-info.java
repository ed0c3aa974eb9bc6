/** Encrypts a store's values again after a rotation, so that its old keys can be retired. Internal: not a supported API. */
package org.calx.service.internal.keys;
