/**
 * Defines the experiments. {@link StackCatalogue} derives them from a stack and from what its
 * baseline has shown. To add one, build a {@link Procedure} in the class of its target, such as
 * {@link ClusterExperiments}, and return it from a method that {@link StackCatalogue#experiments}
 * calls. Experiments know nothing of order or sessions.
 */
@NullMarked
package dev.ordeal.nemesis.internal.experiments.catalogue;

import org.jspecify.annotations.NullMarked;
