// Turns an event into a sentence. Each feature's `event.texts.ts` has `recordSentences`, with a template per event type:
//
//   SabotageReported: '{reporter} reported [sabotage](/sabotage/{sabotage}) at {facility}.'
//
// `{name}` is a property of the event's data, or `actor`. Ids become names, and quantities and times are formatted.
// `{what}` is the amount and the material. `[text](path)` is a link. Personal text is never decrypted, so do not use
// it. `{arrival_arrived}` is the nested property `arrival.arrived`, and `{members_length}` is the length of a list.
// The key `Type property=value` overrides `Type` if the data has that value, which also gives a count its singular;
// `Type property` does so for any value. A key can have several conditions. The first key that can be filled in wins.
// `property=a|b` allows either value. A key `Type + condition` adds its sentence to whichever one won.
// `{unsignedChange}` is a booking's change without its sign. `loanStep` says what a handover meant for a loan, and
// `wentTo` who was handed a part that was split off. `isSale` marks a sale that a keeper recorded, and `{goods}` lists
// a sale's lines. `{broke}` names the rules that a breach broke. A booking that brings stolen material back has the
// cause `recovered`, and `otherOwner` is the owner if that is not the custodian. `sameTitle` marks a protocol that has
// its proposal's title, and `isNewVersion` one that had been enacted before.
import { entryCauseOf, loansView, type Booking, type LoanTables, type Price, type ForbiddingRule } from '#custody';
import { INSTANT, isUuid, quantityOf, type Quantity, type Recorded } from '#kernel';
import { lookUpDeclined, markDatives, toPlainText, type Marked, type Part, type Sentence } from '#messages';
import { describeExactAmount, formatExactQuantity } from '#web/kit/amount.tsx';
import { findRuleLink } from '#web/kit/rules.ts';
import type { Visit } from '#web/visit.ts';
import { eventTextsOf } from '#web/words/event-texts.ts';
import { caseById, casesView, type CaseTables } from '#history/cases';
import { RecordNames } from './record-names.ts';
import { loadThings, type Thing, type Things } from './things.ts';
import { isSale } from '#web/pages/custody/recorded-handovers/handover-options.ts';
import { describeGoods } from '#web/pages/custody/trade/offers.ts';
import { formatPrice } from '#web/pages/custody/trade/wording.ts';
import { nameRules } from '#web/pages/custody/breaches/wording.ts';

export type DescribeEvent = (event: Recorded) => Sentence;

type Data = Readonly<Record<string, unknown>>;
type Templates = Readonly<Record<string, string>>;

interface Lookups {
  readonly names: RecordNames;
  readonly things: Things;
  readonly cases: CaseTables;
  readonly loans: LoanTables;
  readonly namesEveryProposal: boolean;
}

const LINK_OR_SLOT = /(\[[^\]]+\]\([^)]+\)|\{\w+\})/;
const LINK = /^\[(.+)\]\((.+)\)$/;
const DAY = /^\d{4}-\d\d-\d\d$/;
const SLOT = /\{(\w+)\}/g;
/** A second person's command writes these, if somebody else proposed them. */
const CONFIRMED = ['CorrectionMade', 'SaleRecorded', 'SaleCorrected', 'SaleCancelled', 'PriceSet', 'WeightStated'];
const WITH_REASON = ['QuantityBooked', 'SaleCancelled'];
const ENDINGS = ['ProtocolEnded', 'BarrierEnded'];
const RESOLUTIONS = ['replaces', 'ends'];
const LOTS = ['lot', 'part', 'into'];

const valueAt = (data: Data, path: string): unknown =>
  path.split('_').reduce<unknown>((value, name) => (value as Data | undefined)?.[name], data);

/** The templates whose key is `prefix` and then conditions that all hold. */
function listMatchingTemplates(templates: Templates, prefix: string, data: Data): string[] {
  function holds(condition: string): boolean {
    const [name = '', wanted] = condition.split('=');
    const value = valueAt(data, name);
    return wanted === undefined ? value !== undefined : wanted.split('|').includes(String(value));
  }
  return Object.keys(templates)
    .filter((key) => key.startsWith(prefix) && key.slice(prefix.length).split(' ').every(holds))
    .flatMap((key) => templates[key] ?? []);
}

/** A change without its sign. */
const sizeOf = ({ amount, unit }: Quantity): Quantity => ({ amount: amount.replace('-', ''), unit });

const isQuantity = (value: unknown): value is Quantity =>
  typeof value === 'object' && value !== null && 'amount' in value && 'unit' in value;

const isFilled = (parts: readonly (Part | undefined)[]): parts is Sentence => parts.every((part) => part !== undefined);

class SentenceBuilder {
  private readonly data: Data;
  /** The persons and parties that the sentence has named so far. */
  private readonly named = new Set<string>();

  constructor(
    private readonly visit: Visit,
    private readonly lookups: Lookups,
    private readonly event: Recorded,
  ) {
    const data = event.data as Data;
    const loanStep = isUuid(data['transfer']) ? lookups.loans.handover.get(data['transfer'])?.step : undefined;
    const wentTo = event.type === 'LotSplit' ? lookups.names.firstRecipient(String(data['part'])) : undefined;
    const isSold = 'entered' in data && isSale(visit, lookups.names.transferRow(String(data['transfer'])));
    const cause = event.type === 'QuantityBooked' ? entryCauseOf(event.data as Booking) : data['cause'];
    const otherOwner = data['owner'] === data['custodian'] ? undefined : data['owner'];
    const ended = ENDINGS.includes(event.type) ? String(data['protocol'] ?? data['barrier']) : undefined;
    const annulled = (ended && findRuleLink(lookups.names.governance, ended, event.position)?.isAnnulled) || undefined;
    const derived = { loanStep, wentTo, isSale: isSold || undefined, cause, otherOwner, annulled };
    this.data = { ...data, actor: event.actor, ...derived, ...this.deriveForEnactment(data) };
  }

  private deriveForEnactment({ protocol, proposal }: Data): Data {
    const { type, position } = this.event;
    const { names, namesEveryProposal } = this.lookups;
    if (type !== 'ProtocolEnacted' || namesEveryProposal) return {};
    const title = names.protocolLink(String(protocol), position)?.text;
    if (title === undefined || title !== names.proposalLink(String(proposal), position)?.text) return {};
    return { sameTitle: true, isNewVersion: names.wasEnactedBefore(String(protocol), position) || undefined };
  }

  buildSentence(templates: Templates): Sentence {
    const { actor, type } = this.event;
    const { record, people } = this.visit.words;
    const { reason } = this.data;
    const [first = '', ...rest] = this.fillTemplate(templates).filter((part) => part !== '');
    const additions = listMatchingTemplates(templates, `${type} + `, this.data).map((one) => this.renderTemplate(one));
    const name = this.lookups.names.displayName(actor);
    const isSigned = !isUuid(actor) || this.named.has(actor) || name === people.somebody;
    const signed = this.isConfirmation() ? record.confirmedBy : record.enteredBy;
    return [
      this.capitaliseStandIn(first),
      ...rest,
      ...additions.flatMap((parts) => (isFilled(parts) ? [' ', ...parts] : [])),
      ...(WITH_REASON.includes(type) && typeof reason === 'string' ? [` ${people.said({ text: reason })}`] : []),
      ...(isSigned ? [] : [` ${signed({ name })}`]),
    ];
  }

  private capitaliseStandIn(part: Part): Part {
    const { record, people } = this.visit.words;
    if (part === people.somebody) return record.somebody;
    const isParty = part === people.outsider || part === people.facility;
    return isParty ? part.replace(/^./, (letter) => letter.toUpperCase()) : part;
  }

  /** Whether the event names whose entry it is, and somebody else's command wrote it. */
  private isConfirmation(): boolean {
    const { type, actor } = this.event;
    if (CONFIRMED.includes(type)) return 'proposedBy' in this.data;
    if (type === 'RunCorrected') return true;
    const keeper = type === 'BreachRecorded' ? this.data['enteredBy'] : valueAt(this.data, 'entered_by');
    return keeper !== undefined && keeper !== actor;
  }

  /** Uses the first template that can be filled in. If even the last one cannot, its gaps are marked. */
  private fillTemplate(templates: Templates): Sentence {
    const { type } = this.event;
    let parts: (Part | undefined)[] = [];
    for (const template of listMatchingTemplates(templates, `${type} `, this.data).concat(templates[type] ?? [])) {
      this.named.clear();
      parts = this.renderTemplate(template);
      if (isFilled(parts)) return parts;
    }
    return parts.map((part) => part ?? this.visit.words.record.unnamed);
  }

  private renderTemplate(template: string): (Part | undefined)[] {
    const pieces = markDatives(template).split(LINK_OR_SLOT);
    return pieces.map((piece) => this.renderPiece(piece));
  }

  /** Returns undefined if the event lacks a property that the piece needs, or the reader may not see what it names. */
  private renderPiece(piece: string): Part | undefined {
    const [, text, path] = LINK.exec(piece) ?? [];
    if (text === undefined || path === undefined)
      return piece.startsWith('{') ? lookUpDeclined(piece.slice(1, -1), (name) => this.renderPlaceholder(name)) : piece;
    const parts = this.renderTemplate(text);
    if (!isFilled(parts)) return undefined;
    const to = path.replace(SLOT, (_, name: string) => encodeURIComponent(String(valueAt(this.data, name))));
    return this.isGone(path) ? toPlainText(parts) : { text: toPlainText(parts), to };
  }

  /** Whether a link would lead to a thing that has been withdrawn since, or that the reader may not see. */
  private isGone(path: string): boolean {
    const [, kind = ''] = /\{(\w+)\}/.exec(path) ?? [];
    return this.isThing(kind) && !this.lookups.things[kind](String(this.data[kind]));
  }

  private isThing(name: string): name is keyof Things {
    return name in this.lookups.things;
  }

  private renderPlaceholder(name: string): Part | undefined {
    const { say, words } = this.visit;
    if (name === 'what') return this.describeAmount(this.data);
    if (name === 'goods')
      return describeGoods(
        this.visit,
        (this.data['lines'] as Data[]).flatMap((line) => this.describeAmount(line) ?? []),
      );
    if (name === 'broke') return nameRules(this.visit, this.data[name] as ForbiddingRule[]);
    if (name === 'price') return formatPrice(this.visit, this.data[name] as Price | undefined);
    if (name === 'unsignedChange')
      return isQuantity(this.data['change']) ? formatExactQuantity(this.visit, sizeOf(this.data['change'])) : undefined;
    const value = valueAt(this.data, name);
    if (typeof value === 'number') return say.number(value);
    if (isQuantity(value)) return formatExactQuantity(this.visit, value);
    if (Array.isArray(value)) return say.list(value.filter(isUuid).map((id) => this.nameAndRemember(id))) || undefined;
    if (typeof value !== 'string' || value === '') return undefined;
    if (/returnBy$/i.test(name)) return say.end.date(value);
    if (name === 'heldOn') return say.full(say.noonOn(value));
    if (name === 'heldAt') return say.full(value);
    if (name === 'text' || name === 'note') return value;
    const roles: Templates = words.clauses.roles;
    if (name === 'role') return roles[value];
    if (name === 'material') return this.lookups.names.material(value);
    if (name.endsWith('protocol')) return this.lookups.names.protocolLink(value, this.event.position);
    if (name === 'actor' || name === 'by' || isUuid(value)) return this.describeId(name, value);
    if (name === 'from' && DAY.test(value)) return say.dayAndYear(say.noonOn(value));
    return INSTANT.test(value) ? `${say.full(value)}, ${say.time(value)}` : value;
  }

  private describeId(name: string, id: string): Part | undefined {
    const { names, things } = this.lookups;
    if (LOTS.includes(name)) return names.lot(id);
    if (name === 'proposal') return names.proposalLink(id, this.event.position);
    if (RESOLUTIONS.includes(name)) return names.proposalLink(id);
    if (name === 'decision') return names.proposalLink(id, this.event.position) ?? this.quote(things.barrier(id));
    if (name === 'case') return this.describeDisputed(id);
    if (name === 'page') return this.quote(things.gathering(id) ?? things.incident(id), `/live/${id}`);
    if (name === 'place' || name === 'site') return things.place(id)?.name ?? this.visit.nameOf(id);
    return this.isThing(name) ? this.quote(things[name](id)) : this.nameAndRemember(id);
  }

  private quote(thing: Thing | undefined, to = thing?.path): Marked | undefined {
    return thing && { text: this.visit.words.people.said({ text: thing.name }), to };
  }

  /** The material, and the lot if there is one, that a dispute is about. */
  private describeDisputed(id: string): Marked | undefined {
    const { names, cases } = this.lookups;
    const row = caseById(cases, this.visit.viewer, id);
    if (!row) return undefined;
    const lot = row.lot && names.lot(row.lot).text;
    return {
      text: this.visit.words.record.disputed({ material: names.material(row.material), lot }),
      to: `/cases/${id}`,
    };
  }

  private nameAndRemember(id: string): string {
    this.named.add(id);
    return this.lookups.names.displayName(id);
  }

  /** Formats the amount and material. Handover events do not carry the amount, so it is that of the transfer then. */
  private describeAmount({ material, quantity, change, transfer }: Data): string | undefined {
    const { names } = this.lookups;
    if (typeof material !== 'string') return undefined;
    const today = isUuid(transfer) ? names.transferRow(transfer) : undefined;
    const row = today && (names.custody.transfer.getAt(today.key, this.event.position) ?? today);
    const amount = [quantity, change, row && quantityOf(row)].find(isQuantity);
    const stuff = names.material(material);
    return amount ? describeExactAmount(this.visit, sizeOf(amount), stuff) : stuff;
  }
}

/**
 * Returns a function that turns events into sentences. The caller must check that the reader may see them. Links keep
 * the visit's position. A case file has no links to follow, so it names a proposal even if that repeats a title.
 */
export async function createEventDescriber(visit: Visit, { namesEveryProposal = false } = {}): Promise<DescribeEvent> {
  const lookups = {
    names: await RecordNames.of(visit),
    things: await loadThings(visit),
    cases: await visit.read(casesView),
    loans: await visit.read(loansView),
    namesEveryProposal,
  };
  const templates = eventTextsOf(visit.words).recordSentences;
  const adjustLink = (part: Part): Part => {
    if (typeof part === 'string') return part;
    return part.to === undefined ? part.text : { ...part, to: visit.to(part.to) };
  };
  return (event) => new SentenceBuilder(visit, lookups, event).buildSentence(templates).map(adjustLink);
}
