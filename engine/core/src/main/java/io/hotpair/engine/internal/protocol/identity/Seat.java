package io.hotpair.engine.internal.protocol.identity;

import io.hotpair.engine.protocol.Member;

/** A process that was let in, and its home. */
public record Seat(Member member, Home home) {}
