package io.hotpair.engine.flow;

import io.hotpair.engine.service.Sender;
import java.util.List;

/** A base class for sources that wrap another source and modify its operations. */
public abstract class SourceFilter implements OperationSource {
  /** The wrapped source. */
  protected final OperationSource source;

  /** Wraps a source. Closing this filter also closes the source. */
  protected SourceFilter(OperationSource source) {
    this.source = source;
  }

  @Override
  public Sender sender() {
    return source.sender();
  }

  @Override
  public List<Sender> senders() {
    return source.senders();
  }

  @Override
  public List<Query> queries() {
    return source.queries();
  }

  @Override
  public boolean isOrderStrict() {
    return source.isOrderStrict();
  }

  @Override
  public int longest() {
    return source.longest();
  }

  @Override
  public long skipped() {
    return source.skipped();
  }

  @Override
  public long altered() {
    return source.altered();
  }

  @Override
  public void close() {
    source.close();
  }
}
