/** Maintains the failure policy and the secret path of the installed ValidatingWebhookConfigurations, which all features share. */
@NullMarked
package io.fleetgate.operator.webhookconfig;

import org.jspecify.annotations.NullMarked;
