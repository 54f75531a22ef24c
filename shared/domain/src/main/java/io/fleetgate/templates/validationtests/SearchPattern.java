package io.fleetgate.templates.validationtests;

import com.google.re2j.Matcher;
import io.fleetgate.core.store.UndecidableException;
import io.fleetgate.templates.engine.budget.Meter;
import io.fleetgate.templates.engine.budget.RenderLimits;
import io.fleetgate.templates.engine.error.DeadlineExceededException;
import io.fleetgate.templates.engine.error.TemplateException;
import io.fleetgate.templates.engine.regex.LinearPattern;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** Matches assertion patterns with the regular expression syntax of templates and a separate budget. */
final class SearchPattern {
    /** Enough for any practical pattern on the largest possible output. */
    private static final RenderLimits LIMITS = new RenderLimits(200_000_000, 4 << 20, 4 << 20, 32 << 20, 400, 40);

    private final BooleanSupplier outOfTime;

    SearchPattern(BooleanSupplier outOfTime) {
        this.outOfTime = outOfTime;
    }

    /** The offset of the first match, if any. */
    OptionalInt first(String pattern, String text) {
        return search(pattern, meter -> {
            Matcher matcher = LinearPattern.compile(pattern, meter).matcher(text, meter);
            return matcher.find() ? OptionalInt.of(matcher.start()) : OptionalInt.empty();
        });
    }

    /** The number of non-overlapping matches. */
    int count(String pattern, String text) {
        return search(pattern, meter -> {
            LinearPattern compiled = LinearPattern.compile(pattern, meter);
            Matcher matcher = compiled.matcher(text, meter);
            int count = 0;
            for (int from = 0; compiled.next(matcher, from, text, meter); from = matcher.end()) {
                count++;
            }
            return count;
        });
    }

    private <T> T search(String pattern, Function<Meter, T> search) {
        try {
            return search.apply(new Meter(LIMITS, outOfTime));
        } catch (TemplateException stop) {
            throw new InvalidAssertionException("pattern " + pattern + ": " + stop.text());
        } catch (DeadlineExceededException e) {
            throw UndecidableException.deadlineExceeded();
        }
    }
}
