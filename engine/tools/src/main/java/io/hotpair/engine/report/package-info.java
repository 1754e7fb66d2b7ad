/**
 * What commands write for machines and browsers: JSON, and pages with plots that need no network.
 */
package io.hotpair.engine.report;
