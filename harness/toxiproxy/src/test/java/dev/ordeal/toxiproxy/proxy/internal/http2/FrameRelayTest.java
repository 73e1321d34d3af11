package dev.ordeal.toxiproxy.proxy.internal.http2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.toxiproxy.proxy.internal.ByteQueue;
import dev.ordeal.toxiproxy.proxy.internal.http2.Hpack.Field;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Exception;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2HeadersEncoder;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Tests the relay between a sender and a receiver that both use Netty's HPACK. */
class FrameRelayTest {
  private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);
  private static final int BLOCKS = 200;

  private final long seed = System.nanoTime();
  private final SplittableRandom random = new SplittableRandom(seed);
  private final List<List<Field>> sent = new ArrayList<>();

  private static ByteBuffer frame(int type, int flags, int stream, ByteBuffer payload) {
    return ByteBuffer.allocate(Frame.HEADER_BYTES + payload.remaining())
        .putInt(payload.remaining() << 8 | type)
        .put((byte) flags)
        .putInt(stream)
        .put(payload)
        .flip();
  }

  /** Returns header blocks with padding, priorities, continuations and every byte value. */
  private ByteBuffer conversation() throws Http2Exception {
    System.out.println("seed " + seed);
    var encoder = new DefaultHttp2HeadersEncoder(Http2HeadersEncoder.NEVER_SENSITIVE, true);
    var wire = new ByteQueue();
    wire.add(frame(Frame.SETTINGS, 0, 0, NOTHING));
    for (int stream = 1; stream <= BLOCKS; stream++) {
      var headers = new DefaultHttp2Headers(false);
      var fields = new ArrayList<Field>();
      for (int i = random.nextInt(6); i >= 0; i--) {
        var field = new Field("name-" + i, value());
        headers.add(field.name(), field.value());
        fields.add(field);
      }
      sent.add(fields);
      var block = Unpooled.buffer();
      encoder.encodeHeaders(stream, headers, block);
      ByteBuffer all = block.nioBuffer();
      int first = random.nextInt(all.limit() + 1);
      int padding = random.nextInt(200);
      var payload = ByteBuffer.allocate(6 + first + padding).put((byte) padding);
      payload.putInt(0).put((byte) 15).put(all.slice(0, first)).clear();
      wire.add(frame(Frame.HEADERS, Frame.PADDED | Frame.PRIORITY, stream, payload));
      wire.add(frame(Frame.CONTINUATION, Frame.END_HEADERS, stream, all.position(first)));
      wire.add(frame(Frame.DATA, Frame.END_STREAM, stream, ByteBuffer.allocate(padding)));
    }
    return wire.drain();
  }

  private String value() {
    if (random.nextBoolean()) {
      return "common " + random.nextInt(20);
    }
    var text = new StringBuilder();
    random
        .ints(random.nextInt(50) == 0 ? 40_000 : random.nextInt(300), 0, 256)
        .forEach(one -> text.append((char) one));
    return text.toString();
  }

  private ByteBuffer relayed(FrameRelay relay, ByteBuffer input, Predicate<Frame> keeps)
      throws ProtocolException {
    var output = new ByteQueue();
    for (int at = 0, length; at < input.limit(); at += length) {
      length = Math.min(input.limit() - at, 1 + random.nextInt(random.nextBoolean() ? 10 : 3_000));
      relay.add(input.slice(at, length));
      for (Frame frame = relay.next(); frame != null; frame = relay.next()) {
        if (keeps.test(frame)) {
          relay.forward(frame);
        } else {
          relay.discard(frame);
        }
      }
      output.add(relay.output());
    }
    return output.drain();
  }

  @Test
  void without_a_fault_no_byte_changes() throws Exception {
    ByteBuffer input = conversation();

    assertThat(relayed(FrameRelay.toClient(NOTHING), input, any -> true)).isEqualTo(input);
  }

  @Test
  void the_receiver_can_decode_every_block_although_some_are_missing() throws Exception {
    Predicate<Frame> keeps = frame -> frame.stream() < 20 || frame.stream() % 3 > 0;
    ByteBuffer output = relayed(FrameRelay.toClient(NOTHING), conversation(), keeps);

    var reader = new FrameReader(new NettyReceiver());
    int blocks = 0;
    for (Frame frame = reader.read(output); frame != null; frame = reader.read(output)) {
      if (frame.isHeaders()) {
        assertThat(frame.fields()).isEqualTo(sent.get(frame.stream() - 1));
        assertThat(frame.prefix().get(4)).isEqualTo((byte) 15);
        blocks++;
      }
    }
    assertThat(blocks).isEqualTo(BLOCKS - 60);
  }

  @Test
  void an_injected_frame_waits_for_the_end_of_a_greeting_that_was_forwarded_in_part()
      throws Exception {
    var greeting = new ByteQueue();
    greeting.add(frame(Frame.SETTINGS, 0, 0, NOTHING));
    greeting.add(frame(Frame.WINDOW_UPDATE, 0, 0, ByteBuffer.allocate(4)));
    ByteBuffer all = greeting.drain();
    var relay = FrameRelay.toClient(all.slice(0, 12));
    relay.reset(1, 0);

    var expected = new ByteQueue();
    expected.add(all.slice(12, 10));
    expected.add(frame(Frame.RST_STREAM, 0, 1, ByteBuffer.allocate(4)));
    assertThat(relayed(relay, all.slice(12, 10), any -> true)).isEqualTo(expected.drain());
  }

  @Test
  void a_malformed_block_is_reported_and_can_still_be_passed_on() throws Exception {
    var relay = FrameRelay.toClient(NOTHING);
    relayed(relay, frame(Frame.SETTINGS, 0, 0, NOTHING), any -> true);
    var unknownIndex = ByteBuffer.wrap(new byte[] {(byte) 0xfe});
    ByteBuffer malformed = frame(Frame.HEADERS, Frame.END_HEADERS, 1, unknownIndex);
    relay.add(malformed);

    assertThatThrownBy(relay::next).isInstanceOf(ProtocolException.class);
    relay.passRest();
    assertThat(relay.output()).isEqualTo(malformed);
  }

  @Test
  void the_library_does_not_come_from_the_class_path() {
    assertThat(HpackLoader.newHpack().getClass().getClassLoader()).isInstanceOf(HpackLoader.class);
  }

  private static final class NettyReceiver implements Hpack {
    private final DefaultHttp2HeadersDecoder decoder =
        new DefaultHttp2HeadersDecoder(false, 1 << 20);

    @Override
    public List<Field> decode(ByteBuffer block) throws ProtocolException {
      var fields = new ArrayList<Field>();
      try {
        for (var one : decoder.decodeHeaders(1, Unpooled.wrappedBuffer(block))) {
          fields.add(new Field(one.getKey().toString(), one.getValue().toString()));
        }
      } catch (Http2Exception malformed) {
        throw new ProtocolException(malformed.toString());
      }
      return fields;
    }

    @Override
    public ByteBuffer encode(List<Field> fields) {
      throw new UnsupportedOperationException();
    }
  }
}
