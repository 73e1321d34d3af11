package dev.ordeal.harness.internal.disks;

/** Prints the reason why this process cannot mount a FUSE file system, or "nothing". */
final class FuseSupportMain {

  private FuseSupportMain() {}

  public static void main(String[] args) {
    System.out.println(FuseSupport.problem().orElse("nothing"));
  }
}
