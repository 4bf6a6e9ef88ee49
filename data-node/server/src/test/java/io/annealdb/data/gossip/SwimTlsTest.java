package io.annealdb.data.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.wire.tls.ClusterTls;
import io.annealdb.wire.tls.KeyFiles;
import io.annealdb.wire.tls.TlsMode;
import io.annealdb.wire.tls.TlsSettings;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SwimTlsTest {
    private static final byte[] CLEAR_FRAME = {0, 0, 0, 4, 'p', 'i', 'n', 'g'};

    private static EmbeddedChannel calledInClearText(TlsMode mode) throws Exception {
        Path certificate = Path.of(SwimTlsTest.class.getResource("/tls/localhost.pem").toURI());
        KeyFiles own = new KeyFiles(certificate, certificate.resolveSibling("localhost.key"));
        ClusterTls tls = ClusterTls.open(new TlsSettings(mode, own, certificate, Optional.empty()));
        EmbeddedChannel channel = new EmbeddedChannel();
        SwimTls.of(Optional.of(tls)).orElseThrow().answer(channel);
        channel.pipeline().addFirst(new ClosedLater());
        channel.writeInbound(Unpooled.wrappedBuffer(CLEAR_FRAME));
        return channel;
    }

    /** As a socket, whose handlers stay in place until the read that has closed it is over. */
    private static final class ClosedLater extends ChannelOutboundHandlerAdapter {
        private boolean closed;

        @Override
        public void close(ChannelHandlerContext context, ChannelPromise promise) {
            closed = true;
        }
    }

    @Test
    void nothingOfARefusedConnectionIsPassedOn() throws Exception {
        EmbeddedChannel channel = calledInClearText(TlsMode.ONLY);

        assertThat(channel.pipeline().get(ClosedLater.class).closed).isTrue();
        assertThat(channel.inboundMessages()).isEmpty();
    }

    @Test
    void clearTextIsPassedOnWhileTlsIsSwitchedOn() throws Exception {
        EmbeddedChannel channel = calledInClearText(TlsMode.BOTH);

        assertThat(channel.pipeline().get(ClosedLater.class).closed).isFalse();
        assertThat(channel.inboundMessages()).hasSize(1);
    }
}
