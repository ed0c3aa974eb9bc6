package org.calx.provider.internal.cluster;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import org.calx.provider.ToolException;

/** Measures a job's private network with one TCP stream from every node to every other. */
public final class Interconnect {
    /** The job. Each node receives from one peer at a time for two seconds, and prints its lowest rate in bits a second. */
    public static final String SCRIPT = """
        perl -MIO::Socket::INET -e '
          my @nodes = split " ", $ENV{CALX_NODE_IPS};
          my ($rank, $port, $block) = ($ENV{CALX_NODE_RANK}, $ENV{MASTER_PORT}, "x" x 2**20);
          my $listener = IO::Socket::INET->new(LocalPort => $port, Listen => 256, Timeout => 90) or die $!;
          if (!fork) {
            $SIG{PIPE} = "IGNORE";
            for my $step (1 .. $#nodes) {
              my $peer;
              sleep 1 until $peer = IO::Socket::INET->new($nodes[($rank + $step) % @nodes] . ":$port");
              1 while syswrite $peer, $block;
            }
            exit;
          }
          my ($min, $ended);
          $SIG{ALRM} = sub { $ended = 1 };
          for (1 .. $#nodes) {
            my ($peer, $bytes) = (scalar $listener->accept, 0);
            $ended = !$peer;
            alarm 2;
            $bytes += sysread $peer, $block, 2**20 until $ended;
            $bytes or die "no data reaches node $rank; let UDP pass between the servers, on the port of the first\\n";
            $min = $bytes if !$min || $bytes < $min;
          }
          wait;
          print "rate=", $min * 8 / 2, "\\n"'
        """;

    private static final int GIGA_DIGITS = 9;

    private Interconnect() {}

    /** What offers state, given the job's output: the rate of the slowest pair, rounded down. */
    public static String describe(String output) {
        BigDecimal bitsPerS = output.lines()
                .filter(line -> line.matches("rate=\\d+"))
                .map(line -> new BigDecimal(line.split("=")[1]))
                .min(BigDecimal::compareTo)
                .orElseThrow(() -> new ToolException("the measurement of the network printed no rate: " + output));
        return "tcp "
                + bitsPerS.movePointLeft(GIGA_DIGITS)
                        .round(new MathContext(2, RoundingMode.DOWN))
                        .toPlainString() + " Gbit/s";
    }
}
