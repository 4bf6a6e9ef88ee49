package io.annealdb.repair.message;

import java.util.Arrays;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/**
 * Questions that not each release knows. A source names its capabilities when it compares roots,
 * and the successor answers with those of them that it has too; it ignores unknown ones.
 */
public enum Capability {
    SUBCELLS(0x08, 0x80),
    SLICES(0x10, 0x40),
    STAMPS(0x20, 0x20),
    STAMPS_OF_WINDOWS(0x40, 0x10);

    public static final Set<Capability> ALL = Set.of(values());

    /** Among the flags of COMPARE. */
    final int questionBit;

    /** Beside the health in CONTENT_DIFFERS. */
    final int answerBit;

    Capability(int questionBit, int answerBit) {
        this.questionBit = questionBit;
        this.answerBit = answerBit;
    }

    static int bits(Set<Capability> some, ToIntFunction<Capability> bit) {
        return some.stream().mapToInt(bit).sum();
    }

    static Set<Capability> of(int bits, ToIntFunction<Capability> bit) {
        return Arrays.stream(values())
                .filter(each -> (bits & bit.applyAsInt(each)) != 0)
                .collect(Collectors.toUnmodifiableSet());
    }
}
