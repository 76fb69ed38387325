// Finds the community a protocol was adopted from. An amendment need not repeat the origin, so earlier texts are
// searched too.
import type { ProtocolOrigin } from '#community';
import { protocolTextKey, type Measure, type ProtocolTextRow, type TextTables } from '#governance';

export const latestProtocolText = (
  { protocolText, protocolTexts }: TextTables,
  protocol: string,
): ProtocolTextRow | undefined => protocolText.get(protocolTextKey(protocol, protocolTexts.get(protocol)?.count ?? 0));

export const originOfMeasure = (measure: Measure): ProtocolOrigin | undefined =>
  measure.kind === 'adopt-protocol' ? measure.origin : undefined;

/** Finds where a proposal's text was adopted from. Uses the newest public revision that names an origin. */
function findProposedOrigin({ revision }: TextTables, proposal: string): ProtocolOrigin | undefined {
  return [...revision.scan({ proposal })]
    .filter(({ shown }) => shown === 'public')
    .toSorted((a, b) => b.revision - a.revision)
    .map(({ measure }) => originOfMeasure(measure))
    .find((origin) => origin !== undefined);
}

/**
 * Finds the community that a protocol was adopted from, by searching its texts from newest to oldest. Stops at a
 * repeal, because a text enacted after a repeal is a new protocol.
 */
export function findProtocolOrigin(texts: TextTables, protocol: string): ProtocolOrigin | undefined {
  let text = latestProtocolText(texts, protocol);
  while (text) {
    const origin = text.origin ?? findProposedOrigin(texts, text.proposal);
    if (origin) return origin;
    const before = texts.protocolText.get(protocolTextKey(protocol, text.revision - 1));
    text = before?.ending === 'repealed' ? undefined : before;
  }
  return undefined;
}
