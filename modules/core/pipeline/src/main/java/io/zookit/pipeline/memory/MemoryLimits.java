package io.zookit.pipeline.memory;

import io.zookit.spi.MemoryBudget;

/**
 * The configured limits within the {@link MemoryAccount}.
 *
 * @param budget the division of the heap
 * @param requestBytes the memory for requests that have no response yet ({@code largeRequestMaxBytes})
 * @param smallRequestBytes the length up to which a request may use the reserve above {@code requestBytes}
 *     ({@code largeRequestThreshold})
 * @param outputBytes the memory for unread responses and events ({@code limits.unreadAnswerBytes})
 * @param scalesOutput whether {@code outputBytes} is a default, which shrinks as the heap fills
 */
public record MemoryLimits(
        MemoryBudget budget, long requestBytes, int smallRequestBytes, long outputBytes, boolean scalesOutput) {}
