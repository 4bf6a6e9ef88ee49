package io.annealdb.meta.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.image.repair.RepairCodec;
import io.annealdb.proto.RepairJobProto;
import io.annealdb.proto.ShardRepairProto;
import io.annealdb.repair.job.JobState;
import io.annealdb.repair.job.RepairJob;
import io.annealdb.repair.job.RepairKind;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class JobQueueTest {
    private static final JobQueue QUEUE = new JobQueue(2, 1);

    private static RepairJob job(long id, RepairKind kind, JobState state, long... shards) {
        RepairJobProto.Builder job =
                RepairJobProto.newBuilder()
                        .setId(id)
                        .setKindValue(kind.ordinal())
                        .setStateValue(state.ordinal());
        Arrays.stream(shards)
                .forEach(shard -> job.addShards(ShardRepairProto.newBuilder().setShardId(shard)));
        return RepairCodec.decode(job.build());
    }

    private static RepairJob operator(long id, long... shards) {
        return job(id, RepairKind.OPERATOR, JobState.QUEUED, shards);
    }

    private static RepairJob background(long id, long... shards) {
        return job(id, RepairKind.BACKGROUND, JobState.QUEUED, shards);
    }

    private static List<Long> startable(List<RepairJob> jobs, RepairJob... running) {
        return QUEUE.startable(jobs, List.of(running)).stream().map(RepairJob::id).toList();
    }

    @Test
    void operatorsGoFirstAndOtherwiseTheOldest() {
        assertThat(startable(List.of(background(1, 1), operator(3, 3), operator(2, 2))))
                .containsExactly(2L, 3L, 1L);
    }

    @Test
    void eachKindHasItsOwnPlaces() {
        List<RepairJob> jobs =
                List.of(
                        background(1, 1),
                        background(2, 2),
                        operator(3, 3),
                        operator(4, 4),
                        operator(5, 5));
        assertThat(startable(jobs)).containsExactly(3L, 4L, 1L);
        assertThat(startable(jobs, jobs.get(0), jobs.get(2))).containsExactly(4L);
    }

    @Test
    void noShardIsInTwoJobsThatRun() {
        assertThat(startable(List.of(operator(1, 1, 2), operator(2, 2, 3), operator(3, 3))))
                .containsExactly(1L, 3L);
    }

    @Test
    void oneThatIsStoppingStillHoldsItsShards() {
        RepairJob stopping = job(1, RepairKind.BACKGROUND, JobState.CANCELLED, 7);
        assertThat(startable(List.of(stopping, operator(2, 7)), stopping)).isEmpty();
        assertThat(startable(List.of(stopping, operator(2, 7)))).containsExactly(2L);
    }

    @Test
    void whatIsPausedOrHasEndedDoesNotRun() {
        assertThat(
                        startable(
                                Arrays.stream(JobState.values())
                                        .map(state ->
                                                job(
                                                        state.ordinal() + 1,
                                                        RepairKind.OPERATOR,
                                                        state,
                                                        state.ordinal() + 1))
                                        .toList()))
                .containsExactly(1L, 2L); // queued, and running without a thread: a new leader
    }

    @Test
    void aShardThatARunningJobHasFinishedIsFree() {
        RepairJob started = job(1, RepairKind.OPERATOR, JobState.RUNNING, 7, 8);
        RepairJobProto.Builder later = RepairCodec.encode(started).toBuilder();
        later.setShards(0, RepairCodec.encode(started.shards().get(0).certified(0, "")));
        List<RepairJob> jobs =
                List.of(RepairCodec.decode(later.build()), operator(2, 8), operator(3, 7));
        assertThat(startable(jobs, started)).containsExactly(3L);
    }
}
