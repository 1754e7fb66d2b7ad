package io.hotpair.engine.internal.wire;

import io.hotpair.engine.internal.protocol.identity.Claim;
import io.hotpair.engine.internal.protocol.identity.Home;
import io.hotpair.engine.internal.protocol.identity.Position;
import io.hotpair.engine.internal.protocol.identity.Terms;
import io.hotpair.engine.internal.protocol.identity.WireVersions;
import io.hotpair.transport.sbe.JoinDecoder;
import io.hotpair.transport.sbe.JoinEncoder;

/**
 * Encodes and decodes a registration request as a Join frame, together with the sender's configured
 * cluster name.
 */
public record ClaimFrame(String clusterName, Claim claim) {
  private static final int NAME_MAX_LENGTH = 128;
  private static final int TEXTS = 5;
  private static final int VOLUME_SINGLE = 1;
  private static final int OBSERVER = 2;

  /**
   * Returns whether the request is for the named cluster. Only the start of a very long name is
   * transmitted and compared.
   */
  public boolean isFor(String name) {
    return Texts.cut(name, NAME_MAX_LENGTH).equals(Texts.cut(clusterName, NAME_MAX_LENGTH));
  }

  /** Encodes the request. The label is only for display, and is truncated if it does not fit. */
  public void encode(JoinEncoder encoder, int maxBodyLength) {
    Home home = claim.home();
    encoder
        .nodeId(claim.nodeId())
        .processId(claim.processId())
        .startedNs(claim.startedNs())
        .incarnation(claim.incarnation())
        .clusterId(claim.clusterId())
        .registerId(claim.registerId())
        .opening(claim.opening())
        .ownVersion(claim.ownVersion())
        .lastEpoch(claim.journal().epoch())
        .lastSequence(claim.journal().sequence())
        .operationMaxLength(claim.terms().operationMaxLength())
        .sessionWindow(claim.terms().sessionWindow())
        .digestInterval(claim.terms().digestInterval())
        .oldestWire(claim.wire().oldest())
        .newestWire(claim.wire().newest())
        .fileSystem(home.fileSystem())
        .inode(home.inode())
        .volumeId(home.volumeId())
        .flags(
            (short)
                ((home.isVolumeSingle() ? VOLUME_SINGLE : 0)
                    + (claim.isObserver() ? OBSERVER : 0)));
    String name = Texts.cut(clusterName, NAME_MAX_LENGTH);
    int room = maxBodyLength - JoinEncoder.BLOCK_LENGTH - TEXTS * JoinEncoder.labelHeaderLength();
    for (String text : new String[] {name, home.machineId(), home.bootId(), home.address()}) {
      room -= Texts.length(text);
    }
    encoder
        .clusterName(name)
        .machineId(home.machineId())
        .bootId(home.bootId())
        .address(home.address())
        .label(Texts.cut(home.label(), room));
  }

  /** Decodes a frame. Its string fields must not have been read yet. */
  public static ClaimFrame decode(JoinDecoder decoder) {
    String clusterName = decoder.clusterName();
    String machineId = decoder.machineId();
    String bootId = decoder.bootId();
    String address = decoder.address();
    String label = decoder.label();
    Home home =
        new Home(
            machineId,
            bootId,
            address,
            decoder.fileSystem(),
            decoder.inode(),
            decoder.volumeId(),
            (decoder.flags() & VOLUME_SINGLE) != 0,
            label);
    Terms terms =
        new Terms(decoder.operationMaxLength(), decoder.sessionWindow(), decoder.digestInterval());
    Claim claim =
        new Claim(
            decoder.nodeId(),
            decoder.processId(),
            decoder.startedNs(),
            decoder.incarnation(),
            decoder.clusterId(),
            decoder.registerId(),
            decoder.opening(),
            decoder.ownVersion(),
            new Position(decoder.lastEpoch(), decoder.lastSequence()),
            terms,
            new WireVersions(decoder.oldestWire(), decoder.newestWire()),
            home,
            (decoder.flags() & OBSERVER) != 0);
    return new ClaimFrame(clusterName, claim);
  }
}
