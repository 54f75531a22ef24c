package io.fleetgate.operator.runtime.controller;

import io.fleetgate.core.object.ObjectId;

/** Lets one feature delay the writes of another in a namespace. The gate enqueues the keys that it blocked when it opens. */
public interface NamespaceGate {
    /** Whether a key has to wait before it writes to the namespace. */
    boolean blocks(ObjectId key, String namespace);

    /** Called before a key is reconciled. The key waits again only if it is blocked again. */
    void forget(ObjectId key);
}
