/** The operations of {@code /v1/} as values, from which both their routes and the OpenAPI document are made; and the page. */
@NullMarked
package io.fleetgate.webhook.api;

import org.jspecify.annotations.NullMarked;
