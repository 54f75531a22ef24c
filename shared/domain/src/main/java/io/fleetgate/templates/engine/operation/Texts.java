package io.fleetgate.templates.engine.operation;

import io.fleetgate.templates.engine.error.TemplateException;
import io.fleetgate.templates.engine.value.Value;
import java.math.BigDecimal;

/** Converts values to text. */
public final class Texts {
    private Texts() {}

    /**
     * The text used for printing and concatenation. Lists and maps have none, because no single format suits every use.
     */
    public static String of(Value value) {
        return switch (value) {
            case Value.Nothing() -> "";
            case Value.Truth(boolean truth) -> Boolean.toString(truth);
            case Value.Whole(long number) -> Long.toString(number);
            case Value.Decimal(double number) -> plain(number);
            case Value.Text(String text) -> text;
            case Value.Sequence _, Value.Mapping _, Value.Receiver _ ->
                throw TemplateException.wrongValue(
                        "cannot print " + value.kind() + " as text; use join, or print its elements");
        };
    }

    private static String plain(double number) {
        return BigDecimal.valueOf(number).toPlainString();
    }
}
