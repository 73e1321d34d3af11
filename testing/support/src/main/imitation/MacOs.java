/** A Java agent that makes a JVM on Linux report macOS, so that Ordeal takes those branches. */
public final class MacOs {
  private MacOs() {}

  /** Renames the system; {@code home} is a JDK whose {@code java} loads this agent too. */
  public static void premain(String home) throws ClassNotFoundException {
    // These choose their native code by the name of the system, once.
    Class.forName("java.lang.ProcessImpl");
    Class.forName("jdk.net.ExtendedSocketOptions");
    System.setProperty("os.name", "Mac OS X");
    System.setProperty("java.home", home);
  }
}
