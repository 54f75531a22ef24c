package io.fleetgate.operator.webhookconfig;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.object.ObjectId;
import io.fleetgate.core.write.ObjectWrite;
import io.fleetgate.operator.runtime.gateway.Outcome;
import io.fleetgate.operator.runtime.gateway.WriteGateway;
import io.fleetgate.templates.apply.Address;
import io.fleetgate.templates.watched.watch.Watch;
import java.io.IOException;

/** A server-side apply that takes over conflicting fields. */
public record ForcedApply(ObjectWrite write) {
    /** Creates an apply to the object that {@code fields} names. */
    public static ForcedApply to(Kind<?> kind, String manager, ObjectNode fields) {
        ObjectId id = new ObjectId(kind, Watch.key(fields));
        return new ForcedApply(new ObjectWrite(ObjectWrite.Verb.FORCE, id, manager, fields));
    }

    /**
     * Returns false if the object has changed since it was read.
     *
     * @throws IOException on any other failure
     */
    public boolean sendBy(WriteGateway gateway) throws IOException, InterruptedException {
        Outcome outcome = gateway.perform(write);
        if (outcome instanceof Outcome.Written || outcome instanceof Outcome.Conflict) {
            return outcome instanceof Outcome.Written;
        }
        throw new IOException(Address.of(write) + ": " + outcome.errorMessage());
    }
}
