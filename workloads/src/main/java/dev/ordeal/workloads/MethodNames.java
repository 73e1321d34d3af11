package dev.ordeal.workloads;

import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Method;

/** Finds the name of the method behind a serializable method reference. */
final class MethodNames {
  private MethodNames() {}

  /** Returns the name, or an empty string for anything but an accessible method reference. */
  static String of(Object function) {
    try {
      Method describe = function.getClass().getDeclaredMethod("writeReplace");
      return describe.trySetAccessible()
              && describe.invoke(function) instanceof SerializedLambda lambda
              && !lambda.getImplMethodName().contains("$")
          ? lambda.getImplMethodName()
          : "";
    } catch (ReflectiveOperationException noLambda) {
      return "";
    }
  }
}
