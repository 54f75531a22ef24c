package io.fleetgate.templates.engine.function;

import io.fleetgate.templates.engine.budget.BoundedText;
import io.fleetgate.templates.engine.error.TemplateException;
import io.fleetgate.templates.engine.operation.Numbers;
import io.fleetgate.templates.engine.operation.Texts;
import io.fleetgate.templates.engine.value.Value;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Map;

/** Functions that format and parse numbers. */
final class FormatFunctions {
    private static final int MAX_DIGITS = 100;

    private FormatFunctions() {}

    static void addTo(Map<String, Signature> functions) {
        functions.put("sprintf", Signature.between(1, Signature.ANY_NUMBER, a -> Value.of(Format.of(a))));
        functions.put("sprint", Signature.between(0, Signature.ANY_NUMBER, FormatFunctions::sprint));
        functions.put("formatInt", Signature.between(1, 2, a -> Value.of(Long.toString(a.whole(0), base(a)))));
        functions.put("parseInt", Signature.between(1, 2, FormatFunctions::parseInt));
        functions.put("formatFloat", Signature.between(1, 3, FormatFunctions::formatFloat));
        functions.put("parseFloat", Signature.of(1, NumberFunctions::toFloat));
    }

    private static Value sprint(Arguments arguments) {
        BoundedText text = new BoundedText(arguments.meter());
        arguments.from(0).forEach(value -> text.append(Texts.of(value)));
        return Value.of(text.toString());
    }

    private static int base(Arguments arguments) {
        long base = arguments.wholeOr(1, 10);
        if (base < Character.MIN_RADIX || base > Character.MAX_RADIX) {
            throw TemplateException.wrongValue("argument 2 is not between 2 and 36");
        }
        return (int) base;
    }

    private static Value parseInt(Arguments arguments) {
        try {
            return Value.of(Long.parseLong(arguments.text(0), base(arguments)));
        } catch (NumberFormatException e) {
            throw TemplateException.wrongValue("argument 1 is not a whole number");
        }
    }

    /** Supports only the format {@code "f"}. The third argument is the number of decimal places. */
    private static Value formatFloat(Arguments arguments) {
        if (!arguments.textOr(1, "f").equals("f")) {
            throw TemplateException.wrongValue("supports only the format \"f\"");
        }
        long digits = arguments.wholeOr(2, -1);
        return Value.of(fixed(arguments.value(0), digits));
    }

    /** Formats with {@code digits} decimal places, or with as many as needed if it is negative. */
    static String fixed(Value number, long digits) {
        if (digits > MAX_DIGITS) {
            throw TemplateException.wrongValue("supports at most " + MAX_DIGITS + " decimal places");
        }
        if (digits < 0) {
            return Texts.of(Numbers.decimal(Numbers.number(number)));
        }
        return BigDecimal.valueOf(Numbers.number(number))
                .setScale((int) digits, RoundingMode.HALF_EVEN)
                .toPlainString();
    }
}
