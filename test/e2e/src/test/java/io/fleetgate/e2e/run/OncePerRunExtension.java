package io.fleetgate.e2e.run;

import java.io.Closeable;
import java.util.function.Function;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** Injects the run's shared instance of a type as a test parameter. */
public class OncePerRunExtension<T extends Closeable> implements ParameterResolver {
    private final Class<T> type;
    private final Function<ExtensionContext, T> instance;

    protected OncePerRunExtension(Class<T> type, OncePerRun.Start<T> start) {
        this(type, (ExtensionContext context) -> OncePerRun.get(context, type, start));
    }

    /** For an instance that depends on the test context. The function must use {@link OncePerRun}. */
    protected OncePerRunExtension(Class<T> type, Function<ExtensionContext, T> instance) {
        this.type = type;
        this.instance = instance;
    }

    /** Runs the action after the test class, even if it fails, and after the resources that later extensions store are closed. */
    protected final void afterClass(ExtensionContext context, AutoCloseable action) {
        context.getStore(ExtensionContext.Namespace.create(type)).put("afterClass", action);
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == type;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return instance.apply(context);
    }
}
