package io.fleetgate.dryrun.report;

import io.fleetgate.core.text.PrintableText;
import io.fleetgate.rollout.binding.EffectiveBinding;
import io.fleetgate.rollout.change.ChangeDescription;
import io.fleetgate.rollout.explain.BindingOutcome;

/** Formats the outcome of a binding as text. */
final class BindingOutcomeText {
    private BindingOutcomeText() {}

    /** The marker, unique name, version, priority and release, followed by any rejection reason. */
    static String headline(BindingOutcome outcome) {
        String name = outcome.candidate()
                .map(candidate -> PrintableText.plain(candidate.uniqueName()) + " "
                        + ChangeDescription.version(candidate) + "  priority " + candidate.priority())
                .orElse("?");
        return (outcome.isAccepted() ? "= " : "x ") + name + "  Release "
                + outcome.binding().release()
                + outcome.rejection()
                        .map(rejection -> "  " + rejection.reason().wireName())
                        .orElse("");
    }

    /** The binding's key, its owner, and whether it has yet to be created. */
    static String binding(BindingOutcome outcome) {
        String origin = outcome.binding()
                .owner()
                .map(profile -> "of Profile " + profile)
                .orElse("created manually");
        return outcome.binding().key() + ", " + origin
                + (outcome.binding() instanceof EffectiveBinding.Kept ? "" : ", to be created");
    }
}
