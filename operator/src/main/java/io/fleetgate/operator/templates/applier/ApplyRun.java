package io.fleetgate.operator.templates.applier;

import io.fleetgate.templates.apply.Address;
import io.fleetgate.templates.apply.ApplyError;
import io.fleetgate.templates.apply.ApplyError.Cause;
import io.fleetgate.templates.apply.DesiredObject;
import io.fleetgate.templates.apply.FieldConflict;
import io.fleetgate.templates.apply.decision.AppliedFields;
import io.fleetgate.templates.apply.decision.ApplyDecision;
import io.fleetgate.templates.apply.decision.ApplyDecisions;
import io.fleetgate.templates.apply.decision.ForceDecisions;
import io.fleetgate.templates.apply.live.LiveObject;
import io.fleetgate.templates.apply.write.ObjectWrites;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** Executes the apply decision for one desired object. It first tries without force and without deleting. */
record ApplyRun(
        ApplyDecisions applies,
        ForceDecisions force,
        ObjectWrites writes,
        Sender sender,
        Attempts attempts,
        Drift drift) {
    SendResult carryOut(DesiredObject desired, ApplyDecision decision) {
        return switch (decision) {
            case ApplyDecision.Leave(LiveObject live) -> new SendResult.Stored(live);
            case ApplyDecision.Refuse(ApplyError error) -> new SendResult.Failed(error);
            case ApplyDecision.Create() -> attempt(desired, () -> sender.send(writes.create(desired)));
            case ApplyDecision.Update(LiveObject live) -> attempt(desired, live, this::update);
            case ApplyDecision.Adopt(LiveObject live) -> attempt(desired, live, this::adopt);
        };
    }

    private SendResult attempt(
            DesiredObject rendered, LiveObject live, BiFunction<DesiredObject, LiveObject, SendResult> write) {
        DesiredObject desired = rendered.under(writes.owner(), live.membership().policy());
        return attempt(desired, () -> write.apply(desired, live));
    }

    private SendResult attempt(DesiredObject desired, Supplier<SendResult> attempt) {
        Address address = desired.address();
        SendResult sent = attempts.make(address, desired.checksum(), attempt);
        if (sent instanceof SendResult.Stored(LiveObject live)) {
            attempts.keep(
                    address,
                    new AppliedFields(
                            desired.checksum(), live.checksum(writes.owner().manager(address))));
        }
        return sent;
    }

    private SendResult adopt(DesiredObject desired, LiveObject live) {
        Address address = desired.address();
        SendResult inherited = sender.sendAfterReading(
                address,
                live,
                stored -> force.isEnabled(desired, live)
                        ? writes.inheritWithForce(address, live, stored)
                        : writes.inherit(address, live, stored));
        return inherited instanceof SendResult.Stored(LiveObject now) ? update(desired, now) : inherited;
    }

    private SendResult update(DesiredObject desired, LiveObject live) {
        SendResult sent = sender.send(writes.update(desired, live));
        if (sent instanceof SendResult.Failed failed && !failed.conflicts().isEmpty()) {
            sent = takeFields(desired, live, failed.conflicts());
        }
        return sent.failedFor(Cause.IMMUTABLE_FIELD) && applies.mayRecreate(desired, live)
                ? recreate(desired, live)
                : sent;
    }

    private SendResult takeFields(DesiredObject desired, LiveObject live, List<FieldConflict> conflicts) {
        Optional<ApplyError> refusal = force.refusal(desired, live, conflicts);
        if (refusal.isPresent()) {
            return new SendResult.Failed(refusal.get());
        }
        attempts.contended(ForceDecisions.fight(desired, conflicts));
        SendResult sent = sender.sendIfUnchanged(writes.update(desired, live).forced(), live);
        if (sent instanceof SendResult.Stored) {
            drift.repaired(desired.address(), conflicts);
        }
        return sent;
    }

    private SendResult recreate(DesiredObject desired, LiveObject live) {
        Address address = desired.address();
        Optional<ApplyError> against = sender.simulate(writes.tryCreate(desired));
        if (against.isPresent()) {
            return new SendResult.Failed(against.get()
                    .cause()
                    .at(
                            address,
                            "was not deleted, because it could not be recreated: "
                                    + against.get().message()));
        }
        return switch (sender.send(writes.delete(address, live))) {
            case SendResult.Deleted() -> sender.regardless().send(writes.create(desired));
            case SendResult.Stored(LiveObject held) -> new SendResult.Failed(held.terminating(address));
            case SendResult.Failed failed -> failed;
        };
    }
}
