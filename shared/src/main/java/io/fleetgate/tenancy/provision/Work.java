package io.fleetgate.tenancy.provision;

import io.fleetgate.tenancy.boundary.Piece;
import io.fleetgate.tenancy.claim.Claim;
import java.util.List;

/**
 * What is done for the holder of a namespace. It gets its finalizer before the first step, and loses it after the last.
 *
 * @param ruling what becomes of it if all steps succeed
 */
public record Work(Ruling ruling, List<BoundaryStep> steps) {

    /** Nothing is done, and the holder is held or not as before. */
    static Work waiting(Claim holder, ClaimState state) {
        return new Work(new Ruling(holder, state, holder.hasFinalizer()), List.of());
    }

    /**
     * Whether a step is taken although an earlier one has failed. Nothing more is granted then, and a cleanup stops; but what restricts,
     * and what takes rights back, does not wait for a mistake elsewhere.
     */
    public boolean survivesFailure(BoundaryStep step) {
        return ruling.isHeld()
                && switch (step) {
                    case BoundaryStep.Delete _ -> true;
                    case BoundaryStep.Update update -> update.piece() != Piece.MARKER;
                    case BoundaryStep.Create create -> create.piece().isCeiling();
                    case BoundaryStep.Label _, BoundaryStep.Replace _, BoundaryStep.ConfirmAbsent _ -> false;
                };
    }
}
