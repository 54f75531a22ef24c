package io.fleetgate.templates.engine.operation;

import io.fleetgate.templates.engine.error.TemplateException;
import io.fleetgate.templates.engine.value.Value;
import java.math.BigDecimal;
import java.util.function.DoubleBinaryOperator;
import java.util.function.LongBinaryOperator;

/** Arithmetic. Integer operands give integer results, including for division. Overflow is an error. */
public final class Numbers {
    private Numbers() {}

    public static Value add(Value left, Value right) {
        return apply(left, right, Math::addExact, Double::sum);
    }

    public static Value subtract(Value left, Value right) {
        return apply(left, right, Math::subtractExact, (a, b) -> a - b);
    }

    public static Value multiply(Value left, Value right) {
        return apply(left, right, Math::multiplyExact, (a, b) -> a * b);
    }

    public static Value divide(Value left, Value right) {
        return apply(left, right, Math::divideExact, (a, b) -> a / b);
    }

    public static Value modulo(Value left, Value right) {
        return apply(left, right, (a, b) -> a % b, (a, b) -> a % b);
    }

    public static Value negate(Value value) {
        return subtract(Value.of(0), value);
    }

    /** The integer that equals a floating-point number, if there is one. Any other value is returned as it is. */
    public static Value shortest(Value value) {
        return value instanceof Value.Decimal(double number) && number == Math.rint(number) && Math.abs(number) < 0x1p63
                ? Value.of((long) number)
                : value;
    }

    public static int compare(Value left, Value right) {
        return left instanceof Value.Whole(long a) && right instanceof Value.Whole(long b)
                ? Long.compare(a, b)
                : exactly(left).compareTo(exactly(right));
    }

    public static double number(Value value) {
        return switch (value) {
            case Value.Whole(long number) -> number;
            case Value.Decimal(double number) -> number;
            case Value.Nothing _, Value.Truth _, Value.Text _, Value.Sequence _, Value.Mapping _, Value.Receiver _ ->
                throw TemplateException.wrongValue("expected a number, but got " + value.kind());
        };
    }

    public static Value decimal(double number) {
        if (!Double.isFinite(number)) {
            throw TemplateException.wrongValue("the result is undefined or too large");
        }
        return new Value.Decimal(number);
    }

    private static BigDecimal exactly(Value value) {
        return value instanceof Value.Whole(long number) ? BigDecimal.valueOf(number) : new BigDecimal(number(value));
    }

    private static Value apply(
            Value left, Value right, LongBinaryOperator onIntegers, DoubleBinaryOperator onDecimals) {
        try {
            return left instanceof Value.Whole(long a) && right instanceof Value.Whole(long b)
                    ? Value.of(onIntegers.applyAsLong(a, b))
                    : decimal(onDecimals.applyAsDouble(number(left), number(right)));
        } catch (ArithmeticException e) {
            throw TemplateException.wrongValue("the result is undefined or too large");
        }
    }
}
