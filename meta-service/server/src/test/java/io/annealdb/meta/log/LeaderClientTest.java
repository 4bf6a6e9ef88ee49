package io.annealdb.meta.log;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.ratis.client.RaftClientConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.exceptions.TimeoutIOException;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LeaderClientTest {
    private static final Logger SHADED_GRPC =
            Logger.getLogger("org.apache.ratis.thirdparty.io.grpc");

    @Test
    @Tag("long")
    void anAttemptThatOutlastsThePatienceIsTheLast() throws IOException {
        SHADED_GRPC.setLevel(Level.WARNING);
        RaftProperties settings = new RaftProperties();
        RaftClientConfigKeys.Rpc.setRequestTimeout(
                settings, TimeDuration.valueOf(400, TimeUnit.MILLISECONDS));
        try (ServerSocket silent = new ServerSocket(0, 9, InetAddress.getLoopbackAddress())) {
            List<RaftPeer> peers =
                    List.of(
                            RaftPeer.newBuilder()
                                    .setId("m1")
                                    .setAddress("127.0.0.1:" + silent.getLocalPort())
                                    .build());
            RaftGroup group = RaftGroup.valueOf(RaftGroupId.randomId(), peers);
            try (LeaderClient client =
                    new LeaderClient(settings, Optional.empty(), group, Duration.ofMillis(300))) {
                assertThatThrownBy(() -> client.send(peers, Optional.empty(), Message.EMPTY))
                        .as("several attempts would end as RaftRetryFailureException")
                        .isInstanceOf(TimeoutIOException.class);
            }
        }
    }
}
