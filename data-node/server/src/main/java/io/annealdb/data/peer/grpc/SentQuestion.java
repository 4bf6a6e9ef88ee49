package io.annealdb.data.peer.grpc;

import io.annealdb.data.peer.Peer;
import io.annealdb.data.peer.shortcall.ShortCalls;
import io.annealdb.points.ShardId;
import io.annealdb.proto.ShortAnswer;
import io.annealdb.query.exec.Question;
import java.io.IOException;
import java.util.List;
import java.util.function.BiConsumer;

/** A question in a short call; asked again over gRPC if that has no answer. */
final class SentQuestion<A> implements Peer.Sent<A> {
    private final GrpcPeer peer;
    private final List<ShardId> shards;
    private final Question<A> question;
    private final ShortCalls.Sent call;
    private final BiConsumer<ShortAnswer, Peer.Answers<A>> reading;

    /**
     * @param reading hands on what an answer says of each shard
     */
    SentQuestion(
            GrpcPeer peer,
            List<ShardId> shards,
            Question<A> question,
            ShortCalls.Sent call,
            BiConsumer<ShortAnswer, Peer.Answers<A>> reading) {
        this.peer = peer;
        this.shards = shards;
        this.question = question;
        this.call = call;
        this.reading = reading;
    }

    ShortCalls.Sent call() {
        return call;
    }

    @Override
    public void receive(Peer.Answers<A> answers) {
        ShortAnswer answer;
        try {
            answer = ShortAnswer.parseFrom(call.answer());
        } catch (IOException e) {
            peer.ask(shards, question, answers);
            return;
        }
        reading.accept(answer, answers);
    }

    @Override
    public void close() {
        call.close();
    }
}
