# Relays sock_diag(7) for SockDiag.java. It uses no module, and ends when its input is closed.
# Each byte of input requests the sockets that were closed since the last one; "o" adds the open TCP sockets.
# The response is a byte that is 1 if reports were lost, a length, and that many bytes of netlink messages.
my ($AF_NETLINK, $SOCK_RAW, $SOCK_DIAG, $ALL_DESTROY_GROUPS, $DONTWAIT, $EAGAIN) = (16, 3, 4, 15, 0x40, 11);
my ($BY_FAMILY, $DUMP, $TCP, $WITH_TCP_INFO, $ESTABLISHED) = (20, 0x301, 6, 2, 2);
my $MAX_BYTES = 1 << 25;

socket(my $closed, $AF_NETLINK, $SOCK_RAW, $SOCK_DIAG) or exit 1;
socket(my $open, $AF_NETLINK, $SOCK_RAW, $SOCK_DIAG) or exit 1;
setsockopt($closed, 1, 8, 1 << 23);    # SO_RCVBUF, which net.core.rmem_max limits
bind($closed, pack("SSLL", $AF_NETLINK, 0, 0, $ALL_DESTROY_GROUPS)) or exit 1;
binmode STDOUT;
$| = 1;

my ($response, $part, $lost, $stdin) = ("", "", 0, "\1");
while (1) {
  # The kernel's buffer may hold only a few hundred reports, so empty it between the requests too.
  my $is_requested = select(my $ready = $stdin, undef, undef, 0.005) > 0;
  while (1) {
    my $is_read = defined recv($closed, $part, 1 << 16, $DONTWAIT);
    last if !$is_read && $! == $EAGAIN;
    if (!$is_read || length($response) > $MAX_BYTES) {
      $lost = 1;
      last;
    }
    $response .= $part;
  }
  next if !$is_requested;
  sysread(STDIN, my $request, 1) or exit;
  for my $family ($request eq "o" ? (2, 10) : ()) {
    send($open, pack("LSSLLCCCxLx48", 72, $BY_FAMILY, $DUMP, 0, 0, $family, $TCP, $WITH_TCP_INFO, $ESTABLISHED), 0)
      or exit 1;
    # Each read makes the kernel queue the next part.
    $response .= $part while defined recv($open, $part, 1 << 16, $DONTWAIT);
  }
  print pack("C N/a*", $lost, $response);
  ($response, $lost) = ("", 0);
}
