package io.hotpair.engine.flow;

/** A base class for sources that wrap another source and modify its operations. */
public abstract class SourceFilter implements OperationSource {
  /** The wrapped source. */
  protected final OperationSource source;

  /** Wraps a source. Closing this filter also closes the source. */
  protected SourceFilter(OperationSource source) {
    this.source = source;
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
