// Where a protocol came from. An amendment need not repeat the origin, so it is looked for in the earlier texts too.
import type { ProtocolOrigin } from '#community';
import { protocolTextKey, type Measure, type ProtocolTextRow, type TextTables } from '#governance';

export const latestText = (
  { protocolText, protocolTexts }: TextTables,
  protocol: string,
): ProtocolTextRow | undefined => protocolText.get(protocolTextKey(protocol, protocolTexts.get(protocol)?.count ?? 0));

export const originIn = (measure: Measure): ProtocolOrigin | undefined =>
  measure.kind === 'adopt-protocol' ? measure.origin : undefined;

/** The origin that a proposal last named in public. */
function originProposed({ revision }: TextTables, proposal: string): ProtocolOrigin | undefined {
  return [...revision.scan({ proposal })]
    .filter(({ shown }) => shown === 'public')
    .toSorted((a, b) => b.revision - a.revision)
    .map(({ measure }) => originIn(measure as Measure))
    .find((origin) => origin !== undefined);
}

/** A repeal ends the search: whatever is enacted under the same code afterwards is a new protocol. */
export function originOf(texts: TextTables, protocol: string): ProtocolOrigin | undefined {
  let text = latestText(texts, protocol);
  while (text) {
    const origin = (text.origin as ProtocolOrigin | null) ?? originProposed(texts, text.proposal);
    if (origin) return origin;
    const before = texts.protocolText.get(protocolTextKey(protocol, text.revision - 1));
    text = before?.ending === 'repealed' ? undefined : before;
  }
  return undefined;
}
