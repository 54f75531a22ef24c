package io.fleetgate.e2e.run;

import java.util.Comparator;
import org.junit.jupiter.api.ClassDescriptor;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.ClassOrdererContext;

/**
 * Runs the test classes in the same order on every machine: by name, or in reverse with {@code -Dfleetgate.e2e.order=reverse}. No class may
 * depend on the order.
 */
public final class FixedOrder implements ClassOrderer {
    private static final String ORDER = "fleetgate.e2e.order";
    private static final Comparator<ClassDescriptor> BY_NAME =
            Comparator.comparing(descriptor -> descriptor.getTestClass().getName());

    @Override
    public void orderClasses(ClassOrdererContext context) {
        String order = context.getConfigurationParameter(ORDER).orElse("name");
        context.getClassDescriptors().sort(comparator(order));
    }

    private static Comparator<ClassDescriptor> comparator(String order) {
        return switch (order) {
            case "name" -> BY_NAME;
            case "reverse" -> BY_NAME.reversed();
            default ->
                throw new IllegalArgumentException(ORDER + ": \"" + order + "\" is unknown; use name or reverse");
        };
    }
}
