package io.fleetgate.core.write;

/** The types of writes. */
public enum StepType {
    CREATE,
    SET_FINALIZERS,
    SET_STATUS,
    SET_SPEC,
    SET_OWNERS,
    APPLY,
    DELETE;

    public static StepType of(Step.Write write) {
        return switch (write) {
            case Step.Create _ -> CREATE;
            case Step.SetFinalizers _ -> SET_FINALIZERS;
            case Step.SetStatus _, Step.ReplaceStatus _ -> SET_STATUS;
            case Step.SetSpec _ -> SET_SPEC;
            case Step.SetOwners _ -> SET_OWNERS;
            case Step.Apply _ -> APPLY;
            case Step.Delete _ -> DELETE;
        };
    }
}
