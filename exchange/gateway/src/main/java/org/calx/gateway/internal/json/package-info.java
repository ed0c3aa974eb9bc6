/** JSON without trees, for orders and their answers. */
package org.calx.gateway.internal.json;
