/** What every service says about one account: what it has there, what its payments were for, and what it must hear of. */
package org.calx.service.account;
