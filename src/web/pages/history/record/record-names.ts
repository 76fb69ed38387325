// Looks up names and links for the ids in the record, as far as the reader may see them.
import { lotById, materialCustodyView, transferById, findFirstRecipient, type CustodyTables } from '#custody';
import { findTitleAt, protocolStatusView, type GovernanceTables } from '#governance';
import type { Marked } from '#messages';
import { nameInSentence } from '#web/kit/clause.ts';
import { findRuleLink } from '#web/kit/rules.ts';
import { formatNonBreakingLotNumber } from '#web/pages/custody/lots/naming.ts';
import type { Visit } from '#web/visit.ts';

export class RecordNames {
  private constructor(
    private readonly visit: Visit,
    readonly governance: GovernanceTables,
    readonly custody: CustodyTables,
  ) {}

  static async of(visit: Visit): Promise<RecordNames> {
    return new RecordNames(visit, await visit.read(protocolStatusView), await visit.read(materialCustodyView));
  }

  /** The name of a person, a party or the community. */
  displayName(id: string): string {
    return this.visit.nameOf(id) ?? this.visit.words.people.somebody;
  }

  /** The link of a proposal, and its title at a log position. */
  proposalLink(id: string, position = Infinity): Marked | undefined {
    const { viewer, words } = this.visit;
    const text = findTitleAt(this.governance, viewer, id, position);
    return text === undefined ? undefined : { text: words.people.said({ text }), to: `/proposals/${id}` };
  }

  /** The link of a protocol, given its code, and its title at a log position. Also accepts the id of a barrier. */
  protocolLink(code: string, position?: number): Marked | undefined {
    const rule = findRuleLink(this.governance, code, position);
    return rule && { text: this.visit.words.people.said({ text: rule.title }), to: rule.to };
  }

  wasEnactedBefore(code: string, position: number): boolean {
    return [...this.governance.milestone.scan({ about: code })].some(({ since }) => since < position);
  }

  /** The lot's number, as printed on its label. It links to the lot if the reader may see that. */
  lot = (id: string): Marked => ({ text: formatNonBreakingLotNumber(id), to: this.lotRow(id) && `/lots/${id}` });

  /** The material's name, in the form used in the middle of a sentence. */
  material = (code: string): string => nameInSentence(this.visit.words, this.custody.material.get(code)?.name ?? code);

  firstRecipient = (lot: string) => findFirstRecipient(this.custody, this.visit.viewer, lot);
  lotRow = (id: string) => lotById(this.custody, this.visit.viewer, id);
  transferRow = (id: string) => transferById(this.custody, this.visit.viewer, id);
}
