package com.example;

import java.io.IOException;

public final class LockApplication {
  private LockApplication() {}

  public static void main(String[] arguments) throws IOException {
    LockServer.main(arguments);
  }
}
