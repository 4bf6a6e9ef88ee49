package io.annealdb.points;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;

/**
 * What streams do, as plain loops, for code that runs once a request or once a shard of it. Such
 * code sees few elements and is seldom compiled well, so a pipeline's own objects and calls would
 * be most of its cost. Guava's {@code Iterables} has {@code any} and {@code all}.
 */
public final class Each {
    private Each() {}

    /** An immutable list; no result may be null. */
    public static <T, R> List<R> map(Collection<T> all, Function<? super T, ? extends R> mapper) {
        List<R> mapped = new ArrayList<>(all.size());
        for (T element : all) {
            mapped.add(mapper.apply(element));
        }
        return immutable(mapped);
    }

    /** An immutable list; no element may be null. */
    public static <T> List<T> filter(Collection<T> all, Predicate<? super T> test) {
        List<T> kept = new ArrayList<>();
        for (T element : all) {
            if (test.test(element)) {
                kept.add(element);
            }
        }
        return immutable(kept);
    }

    private static <T> List<T> immutable(List<T> list) {
        return list.size() == 1 ? List.of(list.get(0)) : List.copyOf(list);
    }

    /**
     * Sorted by a number that is read once of each element: a sort fails if other threads change
     * what it compares. Stable, and immutable.
     */
    public static <T> List<T> sorted(Collection<T> all, ToLongFunction<? super T> number) {
        record Numbered<E>(E element, long number) {}
        List<Numbered<T>> numbered = new ArrayList<>(all.size());
        for (T element : all) {
            numbered.add(new Numbered<>(element, number.applyAsLong(element)));
        }
        numbered.sort(Comparator.comparingLong(Numbered::number));
        return map(numbered, Numbered::element);
    }

    /** The first element that passes a test. */
    public static <T> Optional<T> first(Collection<T> all, Predicate<? super T> test) {
        for (T element : all) {
            if (test.test(element)) {
                return Optional.of(element);
            }
        }
        return Optional.empty();
    }

    /** How many elements pass a test. */
    public static <T> int count(Collection<T> all, Predicate<? super T> test) {
        int count = 0;
        for (T element : all) {
            count += test.test(element) ? 1 : 0;
        }
        return count;
    }

    /** The sum of a number of each element. */
    public static <T> long sum(Collection<T> all, ToLongFunction<? super T> number) {
        long sum = 0;
        for (T element : all) {
            sum += number.applyAsLong(element);
        }
        return sum;
    }

    /** A number of each element, in their order. */
    public static <T> int[] toInts(Collection<T> all, ToIntFunction<? super T> number) {
        int[] numbers = new int[all.size()];
        int index = 0;
        for (T element : all) {
            numbers[index++] = number.applyAsInt(element);
        }
        return numbers;
    }
}
