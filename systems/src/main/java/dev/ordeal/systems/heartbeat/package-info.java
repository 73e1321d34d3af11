/** Support for heartbeats, the periodic messages by which nodes show that they are alive. */
@NullMarked
package dev.ordeal.systems.heartbeat;

import org.jspecify.annotations.NullMarked;
