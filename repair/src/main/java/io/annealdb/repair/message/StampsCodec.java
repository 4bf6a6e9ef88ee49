package io.annealdb.repair.message;

import io.annealdb.points.Stamp;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.SliceSet;
import io.annealdb.points.digest.StampSums;
import java.util.ArrayList;
import java.util.List;

/** The bodies of the questions about stamps and of their answer. */
final class StampsCodec {
    private static final int SUM_BYTES_MIN = Long.BYTES + 5;

    private StampsCodec() {}

    static void write(ByteWriter out, Question.Stamps question) {
        StampSums.Scope scope = question.scope();
        out.writeUnsigned(scope.firstWindow());
        out.writeLong(scope.buckets());
        if (scope.hasOneWindow()) {
            out.writeLong(scope.slices().bits());
        } else {
            out.writeUnsigned(scope.lastWindow());
        }
        out.writeUnsigned(scope.stampsMax());
    }

    static Question.Stamps readOfWindow(ByteReader in) {
        return new Question.Stamps(
                StampSums.Scope.ofWindow(
                        window(in), in.readLong(), new SliceSet(in.readLong()), stampsMax(in)));
    }

    static Question.Stamps readOfWindows(ByteReader in) {
        int first = window(in);
        long buckets = in.readLong();
        int last = window(in);
        if (last <= first) {
            throw new MalformedException("window " + last + " is not after window " + first);
        }
        return new Question.Stamps(StampSums.Scope.ofWindows(first, last, buckets, stampsMax(in)));
    }

    private static int window(ByteReader in) {
        return in.readCount(GridGeometry.WINDOWS - 1, "as a window");
    }

    private static int stampsMax(ByteReader in) {
        return in.readCount(Question.Stamps.STAMPS_MAX, "stamps");
    }

    static void write(ByteWriter out, Answer.Stamps answer) {
        out.writeUnsigned(answer.remainders().size());
        answer.remainders().forEach(out::writeLong);
        out.writeUnsigned(answer.sums().size());
        long clock = 0;
        long first = 0;
        for (StampSums.Sum sum : answer.sums()) {
            out.writeUnsigned(sum.stamp().hlc() - clock);
            out.writeUnsigned(Integer.toUnsignedLong(sum.stamp().node()));
            out.writeUnsigned(Integer.toUnsignedLong(sum.stamp().incarnation()));
            out.writeLong(sum.version());
            out.writeZigzag(sum.first() - first);
            out.writeUnsigned(sum.last() - sum.first());
            clock = sum.stamp().hlc();
            first = sum.first();
        }
    }

    static Answer.Stamps readAnswer(ByteReader in) {
        List<Long> remainders = QuestionCodec.longs(in);
        int count =
                in.readCount(
                        Math.min(Question.Stamps.STAMPS_MAX, in.remaining() / SUM_BYTES_MIN),
                        "stamps");
        List<StampSums.Sum> sums = new ArrayList<>(count);
        long clock = 0;
        long first = 0;
        for (int i = 0; i < count; i++) {
            clock += in.readUnsigned();
            Stamp stamp = new Stamp(clock, (int) in.readUnsigned(), (int) in.readUnsigned());
            long version = in.readLong();
            first += in.readZigzag();
            long last = first + in.readUnsigned();
            if (last < first) {
                throw new MalformedException(
                        "the times of stamp " + stamp + " end before they begin");
            }
            sums.add(new StampSums.Sum(stamp, version, first, last));
        }
        return new Answer.Stamps(remainders, sums);
    }
}
