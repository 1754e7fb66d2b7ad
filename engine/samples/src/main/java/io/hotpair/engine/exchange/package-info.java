/**
 * An example venue that knows its traders. It wraps the sample order book, and runs behind the
 * SoupBinTCP gateway. Start with {@link io.hotpair.engine.exchange.ExchangeService}. The manual's
 * page {@code docs/develop/traders.md} explains it.
 */
package io.hotpair.engine.exchange;
