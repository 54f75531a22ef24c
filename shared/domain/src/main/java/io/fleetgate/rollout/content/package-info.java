/** What a Release installs on a target. Plans, admission and RenderTasks all compare these values. */
@NullMarked
package io.fleetgate.rollout.content;

import org.jspecify.annotations.NullMarked;
