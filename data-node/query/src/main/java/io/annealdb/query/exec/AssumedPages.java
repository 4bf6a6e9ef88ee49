package io.annealdb.query.exec;

import io.annealdb.points.Page;
import io.annealdb.points.SeriesKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** The series that each of some shards has, where one page holds them. */
final class AssumedPages implements Assumption {
    private final List<ShardSource> shards;
    private final NameQuestion.Series question;
    private final KnownUnions.Union<Map<Long, Page<SeriesKey>>> before;

    /** By shard, of those that have any; null before they are asked. */
    private Map<Long, Page<SeriesKey>> current;

    /**
     * @param before has one part, the pages by shard; none if all are empty or none is known
     */
    AssumedPages(
            List<ShardSource> shards,
            NameQuestion.Series question,
            KnownUnions.Union<Map<Long, Page<SeriesKey>>> before) {
        this.shards = shards;
        this.question = question;
        this.before = before;
    }

    private Map<Long, Page<SeriesKey>> assumed() {
        return before.parts().isEmpty() ? Map.of() : before.parts().get(0);
    }

    /** Gives the page of each shard as it was. */
    void assume(BiConsumer<ShardSource, Page<SeriesKey>> each) {
        give(assumed(), each);
    }

    /** Gives the page of each shard as it has answered the check, and keeps these. */
    void answered(BiConsumer<ShardSource, Page<SeriesKey>> each) {
        keep();
        give(current, each);
    }

    private void give(
            Map<Long, Page<SeriesKey>> pages, BiConsumer<ShardSource, Page<SeriesKey>> each) {
        for (ShardSource shard : shards) {
            each.accept(shard, pages.getOrDefault(shard.shard(), Page.empty()));
        }
    }

    @Override
    public Inquiry<?> check() {
        Map<Long, Page<SeriesKey>> answers = new HashMap<>();
        current = answers;
        return new Inquiry<>(
                shards,
                question,
                (shard, page) -> {
                    if (!page.names().isEmpty()) {
                        answers.put(shard.shard(), page);
                    }
                });
    }

    @Override
    public boolean holds() {
        boolean same = current.equals(assumed());
        if (!same) {
            keep();
        }
        return same;
    }

    private void keep() {
        KnownUnions.Union<Map<Long, Page<SeriesKey>>> next = before.again();
        if (current.values().stream().anyMatch(Page::more)) {
            next.forget();
        } else {
            next.add(current);
            next.keep();
        }
    }
}
