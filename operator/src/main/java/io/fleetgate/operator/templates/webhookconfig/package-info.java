/** Maintains the ValidatingWebhookConfiguration for the resources that configs validate. */
@NullMarked
package io.fleetgate.operator.templates.webhookconfig;

import org.jspecify.annotations.NullMarked;
