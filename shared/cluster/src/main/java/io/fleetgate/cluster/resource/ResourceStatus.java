package io.fleetgate.cluster.resource;

import io.fleetgate.core.store.Completeness;

/**
 * The status of one watched collection.
 *
 * @param collection its display name
 * @param bytes the approximate memory size of its cached objects
 */
public record ResourceStatus(String collection, Completeness completeness, long bytes) {}
