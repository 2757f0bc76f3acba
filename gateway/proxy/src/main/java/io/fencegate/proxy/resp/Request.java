package io.fencegate.proxy.resp;

import io.fencegate.proxy.backend.Failure;
import java.util.List;

/**
 * A parsed request, or the refusal of one.
 *
 * @param arguments the command's name and its arguments; empty if it is refused
 * @param memory an estimate of the heap that it takes, in bytes
 * @param refusal why it is refused, or null
 * @param isFatal whether the input after it cannot be parsed
 */
public record Request(List<byte[]> arguments, int memory, Failure refusal, boolean isFatal) {}
